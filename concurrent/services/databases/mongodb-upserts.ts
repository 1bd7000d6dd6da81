/**
 * An upsert looks for a document, and inserts one if it finds none. MongoDB does that atomically
 * only if a unique index covers the filter and the new document. Otherwise two upserts that overlap
 * inside the server can both insert.
 */
import type { IndexDescriptionInfo } from 'mongodb';
import type { Document } from './bson.ts';
import type { MongoAdmin } from './mongodb-admin.ts';
import { listOf, type Message } from './mongodb-messages.ts';

export interface Upsert {
  readonly collection: string;
  readonly filter: Document;
  /** If it has inserted a document: the server's reply, and the upsert's place in its command. */
  readonly insertion?: { readonly reply: Buffer; readonly at: number };
}

export function upsertsOf(
  { name, body }: Pick<Message, 'name' | 'body'>,
  reply?: Message,
): readonly Upsert[] {
  const updates = body.upsert ? [{ q: body.query, upsert: true }] : listOf(body.updates);
  return updates.flatMap(({ q, upsert }, at) => {
    if (!upsert) return [];
    const hasInserted =
      'upserted' in Object(reply?.body.lastErrorObject) ||
      listOf(reply?.body.upserted).some(({ index }) => index === at);
    const insertion = hasInserted && { insertion: { reply: Buffer.from(reply!.document), at } };
    return { collection: String(body[name]), filter: Object(q), ...insertion };
  });
}

/** The fields that a filter sets equal to a value, which an upsert copies into its document. */
export function fixedFields(filter: Document): readonly string[] {
  return Object.entries(filter).flatMap(([name, value]) => {
    if (name === '$and') return listOf(value).flatMap(fixedFields);
    const [first = ''] = typeof value === 'object' ? Object.keys(value ?? {}) : [];
    return first === '$eq' || !first.startsWith('$') ? [name] : [];
  });
}

/**
 * The condition of each unique index that covers the filter, or undefined for one that is not
 * partial. A sparse index has the new document, because the filter gives it the index's fields.
 */
export function conditionsOf(
  filter: Document,
  indexes: readonly IndexDescriptionInfo[],
): readonly unknown[] {
  const fields = fixedFields(filter);
  return indexes
    .filter(({ unique, key }) => unique && Object.keys(key).every((one) => fields.includes(one)))
    .map(({ partialFilterExpression }) => partialFilterExpression);
}

/** Whether the inserted document meets none of the conditions. */
export async function meetsNone(
  admin: MongoAdmin,
  { collection, insertion }: Upsert,
  conditions: readonly unknown[],
): Promise<boolean> {
  type Fields = ReadonlyMap<string, unknown>;
  const reply = admin.exact(insertion!.reply);
  const id =
    (reply.get('lastErrorObject') as Fields | undefined)?.get('upserted') ??
    (reply.get('upserted') as Fields[])
      .find((one) => Number(one.get('index')) === insertion!.at)
      ?.get('_id');
  const outside: Document = { _id: id, $nor: conditions };
  return (await (await admin.db()).collection(collection).countDocuments(outside)) > 0;
}
