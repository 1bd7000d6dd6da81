/**
 * An upsert looks for a document, and inserts one if it finds none. MongoDB does that atomically
 * only if a unique index covers the filter. Otherwise two upserts that overlap inside the server
 * can both insert. No schedule shows that race, because a statement is one step, so it is reported
 * as a remark.
 */
import type { IndexDescriptionInfo } from 'mongodb';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import { reasonOf } from '../../services/databases/mongodb-documents.ts';
import { listOf, type Message } from '../../services/databases/mongodb-messages.ts';
import { withoutRandomText } from '../secrets.ts';

type Command = Pick<Message, 'name' | 'body'>;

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

function upsertsOf({ name, body }: Command): readonly Upsert[] {
  const updates = /^findAndModify$/i.test(name) ? [body] : listOf(body.updates);
  return updates
    .filter(({ upsert }) => upsert)
    .map(({ q, query }) => ({ collection: String(body[name]), fields: fieldsOf(q ?? query) }));
}

const namespaceNotFound = 26;

async function indexesOf(
  admin: MongoAdmin,
  collection: string,
): Promise<readonly IndexDescriptionInfo[]> {
  try {
    return await (await admin.db()).collection(collection).indexes();
  } catch (error) {
    // A collection that does not exist has no indexes, and the server refuses to list them.
    if (Object(error).code === namespaceNotFound) return [];
    throw error;
  }
}

/**
 * A partial or sparse index leaves some documents out. Whether it has the inserted document depends
 * on the values of the filter and the update, which are not kept, so it counts as no protection.
 */
function remarkOn(upsert: Upsert, indexes: readonly IndexDescriptionInfo[]): string | undefined {
  const { collection, fields } = upsert;
  const matching = indexes.filter(
    ({ unique, key }) => unique && Object.keys(key).every((field) => fields.includes(field)),
  );
  if (matching.some((index) => !index.sparse && !index.partialFilterExpression)) return undefined;
  const filter = withoutRandomText(fields.join(', ')) || 'the filter';
  const risk = 'so two upserts at once may both insert';
  const problem =
    matching.length === 0
      ? `no unique index on ${filter}, ${risk}`
      : `only a partial or sparse unique index on ${filter}, ${risk} a document that it leaves out`;
  return `${collection} has ${problem}. No schedule can show that`;
}

/** An error becomes a remark, because throwing it would discard the outcome of the race. */
function remarkOnError({ collection }: Upsert, error: Error): string {
  const cause = `the indexes of ${collection} could not be listed (${reasonOf(error)})`;
  return `${cause}, so it is unknown whether two upserts at once may both insert`;
}

/** The upserts that the application has sent. */
export class Upserts {
  readonly #byText = new Map<string, readonly Upsert[]>();

  note(text: string, message: Command): void {
    const upserts = upsertsOf(message);
    if (upserts.length > 0) this.#byText.set(text, upserts);
  }

  /** A remark for each upsert among these statements that no unique index is known to protect. */
  async remarksOn(texts: readonly string[], admin: MongoAdmin): Promise<readonly string[]> {
    const upserts = texts.flatMap((text) => this.#byText.get(text) ?? []);
    const remarks = new Set<string>();
    // A bulk write may have thousands of upserts with the same fields.
    for (const upsert of new Map(upserts.map((each) => [JSON.stringify(each), each])).values()) {
      if (upsert.fields.includes('_id')) continue;
      const remark = await indexesOf(admin, upsert.collection).then(
        (indexes) => remarkOn(upsert, indexes),
        (error: Error) => remarkOnError(upsert, error),
      );
      if (remark !== undefined) remarks.add(remark);
    }
    return [...remarks];
  }
}
