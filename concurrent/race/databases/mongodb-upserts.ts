/**
 * An upsert looks for a document, and inserts one if it finds none. MongoDB does that atomically
 * only if a unique index covers the filter. Otherwise two upserts that overlap inside the server
 * can both insert. No schedule shows that race, because a statement is one step, so it is reported
 * as a remark.
 */
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import { listOf, type Message } from '../../services/databases/mongodb-messages.ts';
import { withoutRandomText } from '../secrets.ts';

interface Upsert {
  readonly collection: string;
  /** The fields that the filter names. */
  readonly fields: readonly string[];
}

function fieldsOf(filter: unknown): readonly string[] {
  return Object.entries(Object(filter)).flatMap(([name, value]) => {
    if (name === '$and') return listOf(value).flatMap(fieldsOf);
    return name.startsWith('$') ? [] : [name];
  });
}

function upsertsOf({ name, body }: Message): readonly Upsert[] {
  const updates = /^findAndModify$/i.test(name) ? [body] : listOf(body.updates);
  return updates
    .filter(({ upsert }) => upsert)
    .map(({ q, query }) => ({ collection: String(body[name]), fields: fieldsOf(q ?? query) }));
}

async function hasUniqueIndex(admin: MongoAdmin, { collection, fields }: Upsert): Promise<boolean> {
  if (fields.includes('_id')) return true;
  // A collection that does not exist has no indexes, and the server refuses to list them.
  const indexes = await (await admin.db())
    .collection(collection)
    .indexes()
    .catch(() => []);
  return indexes.some(
    ({ unique, key }) => unique && Object.keys(key).every((field) => fields.includes(field)),
  );
}

function remarkOn({ collection, fields }: Upsert): string {
  const filter = withoutRandomText(fields.join(', ')) || 'the filter';
  return `${collection} has no unique index on ${filter}, so two upserts at once may both insert. No schedule can show that`;
}

/** The upserts that the application has sent. */
export class Upserts {
  readonly #byText = new Map<string, readonly Upsert[]>();

  note(text: string, message: Message): void {
    const upserts = upsertsOf(message);
    if (upserts.length > 0) this.#byText.set(text, upserts);
  }

  /** A remark for each upsert among these statements that no unique index protects. */
  async remarksOn(texts: readonly string[], admin: MongoAdmin): Promise<readonly string[]> {
    const upserts = texts.flatMap((text) => this.#byText.get(text) ?? []);
    const remarks: string[] = [];
    // A bulk write may have thousands of upserts with the same fields.
    for (const [remark, upsert] of new Map(upserts.map((upsert) => [remarkOn(upsert), upsert])))
      if (!(await hasUniqueIndex(admin, upsert))) remarks.push(remark);
    return remarks;
  }
}
