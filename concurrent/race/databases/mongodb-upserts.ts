/**
 * An upsert looks for a document, and inserts one if it finds none. MongoDB does that atomically
 * only if a unique index covers the filter. Otherwise two upserts that overlap inside the server
 * can both insert. No schedule shows that race, because a statement is one step, so the indexes
 * decide.
 */
import type { IndexDescriptionInfo } from 'mongodb';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import { reasonOf } from '../../services/databases/mongodb-documents.ts';
import { listOf, type Message } from '../../services/databases/mongodb-messages.ts';
import { withoutRandomText } from '../secrets.ts';
import type { RaceInServer } from './adapter.ts';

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
 * on the values of the filter and the update, which are not kept, so it may be no protection.
 */
function raceOf(
  upsert: Upsert,
  indexes: readonly IndexDescriptionInfo[],
): RaceInServer | undefined {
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
  const text = `${collection} has ${problem}. No schedule can show that`;
  return matching.length === 0
    ? { text: `${text}. Add the index, or use --accept`, isUnprotected: true }
    : { text, isUnprotected: false };
}

/** An error becomes a doubt, because throwing it would discard the outcome of the race. */
function doubtFrom({ collection }: Upsert, error: Error): RaceInServer {
  const cause = `the indexes of ${collection} could not be listed (${reasonOf(error)})`;
  const text = `${cause}, so it is unknown whether two upserts at once may both insert`;
  return { text, isUnprotected: true };
}

/** The upserts that the application has sent. */
export class Upserts {
  readonly #byText = new Map<string, readonly Upsert[]>();

  note(text: string, message: Command): void {
    const upserts = upsertsOf(message);
    if (upserts.length > 0) this.#byText.set(text, upserts);
  }

  /** A race for each upsert among these statements that no unique index is known to protect. */
  async racesOf(texts: readonly string[], admin: MongoAdmin): Promise<readonly RaceInServer[]> {
    const upserts = texts.flatMap((text) => this.#byText.get(text) ?? []);
    const races: RaceInServer[] = [];
    // A bulk write may have thousands of upserts with the same fields.
    for (const upsert of new Map(upserts.map((each) => [JSON.stringify(each), each])).values()) {
      if (upsert.fields.includes('_id')) continue;
      const race = await indexesOf(admin, upsert.collection).then(
        (indexes) => raceOf(upsert, indexes),
        (error: Error) => doubtFrom(upsert, error),
      );
      if (race !== undefined) races.push(race);
    }
    return races;
  }
}
