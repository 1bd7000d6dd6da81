/**
 * Finds the upserts that may both insert if they overlap inside the server. No schedule shows that
 * race, because a statement is one step, so the indexes decide.
 */
import type { IndexDescriptionInfo } from 'mongodb';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import { reasonOf } from '../../services/databases/mongodb-documents.ts';
import type { Message } from '../../services/databases/mongodb-messages.ts';
import {
  conditionsOf,
  fixedFields,
  meetsNone,
  type Upsert,
  upsertsOf,
} from '../../services/databases/mongodb-upserts.ts';
import { withoutRandomText } from '../secrets.ts';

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

async function raceOf(upsert: Upsert, admin: MongoAdmin): Promise<string | undefined> {
  const { collection, filter, insertion } = upsert;
  const conditions = conditionsOf(filter, await indexesOf(admin, collection));
  const isIndexed = conditions.length > 0;
  const mayBeLeftOut = insertion !== undefined && conditions.every(Boolean);
  if (isIndexed && !(mayBeLeftOut && (await meetsNone(admin, upsert, conditions))))
    return undefined;
  const fields = withoutRandomText(fixedFields(filter).join(', ')) || 'the filter';
  const problem = isIndexed
    ? `a partial unique index on ${fields} that leaves the new document out`
    : `no unique index on ${fields}`;
  return `${collection} has ${problem}, so two upserts at once may both insert. No schedule can show that. Add an index that covers it, or use --accept`;
}

/** An error becomes a doubt, because throwing it would discard the outcome of the race. */
function doubtFrom({ collection }: Upsert, error: Error): string {
  const cause = `the indexes of ${collection} could not be listed (${reasonOf(error)})`;
  return `${cause}, so it is unknown whether two upserts at once may both insert`;
}

/** The upserts that the application has sent. */
export class Upserts {
  /** For each statement: an upsert for each set of fields, if possible the last that inserted. */
  readonly #byText = new Map<string, Map<string, Upsert>>();

  /** Must be called when the command is sent, and again with its reply if it has one. */
  note(text: string, command: Pick<Message, 'name' | 'body'>, reply?: Message): void {
    for (const upsert of upsertsOf(command, reply)) {
      const fields = fixedFields(upsert.filter);
      const known = this.#byText.get(text) ?? new Map<string, Upsert>();
      this.#byText.set(text, known);
      const key = JSON.stringify([upsert.collection, fields]);
      if (!fields.includes('_id') && (upsert.insertion || !known.has(key))) known.set(key, upsert);
    }
  }

  /**
   * A sentence for each upsert among these statements that no unique index protects. The documents
   * must be as the last run of these statements has left them.
   */
  async racesOf(texts: readonly string[], admin: MongoAdmin): Promise<readonly string[]> {
    const upserts = texts.flatMap((text) => [...(this.#byText.get(text)?.values() ?? [])]);
    const races = upserts.map((one) => raceOf(one, admin).catch((error) => doubtFrom(one, error)));
    return (await Promise.all(races)).filter((race) => race !== undefined);
  }
}
