/** Saves the documents of a MongoDB database as their bytes, and inserts them again. */
import type { CollectionInfo } from 'mongodb';
import type { Tables } from '../../oracles/generated.ts';
import { decode } from './bson.ts';
import { mongoErrorText } from './error-text.ts';
import type { MongoAdmin } from './mongodb-admin.ts';
import { Refusal, savedRowsMax, scratchName, tooManyRows } from './server.ts';

export interface SavedDocuments {
  readonly tables: Tables;
  readonly documents: ReadonlyMap<string, readonly Buffer[]>;
  /** The identity and the options of each collection. */
  readonly definitions: ReadonlyMap<string, string>;
}

/** The collection that marks a test's database. */
export const markName = 'lockstep_disposable';
/** A command has at most 16 MiB, which one document may fill. */
const insertBytesMax = 1 << 20;

/** Without views, and without the collections of the system and of Lockstep. */
export async function collectionsOf(admin: MongoAdmin): Promise<readonly CollectionInfo[]> {
  const all = await (await admin.db()).listCollections({}, { nameOnly: false }).toArray();
  return all
    .filter(({ name, type }) => type !== 'view' && !name.startsWith('system.'))
    .filter(({ name }) => name !== markName && name !== scratchName)
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

export async function read(
  admin: MongoAdmin,
  name: string,
  limit: number,
): Promise<readonly Buffer[]> {
  const cursor = (await admin.db()).collection(name).find({}, { raw: true, limit });
  const documents: Buffer[] = [];
  // A driver may reuse the memory of raw documents.
  for (let one = await cursor.next(); one !== null; one = await cursor.next())
    documents.push(Buffer.from(one as unknown as Uint8Array));
  return documents;
}

/**
 * Sorts the fields at every depth. The server stores the fields of an upsert's filter in any order,
 * and adds other fields in the order of the updates, so their order must not count as a difference.
 */
function withSortedFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedFields);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).sort(([first], [second]) => (first < second ? -1 : 1));
  return Object.fromEntries(fields.map(([name, part]) => [name, withSortedFields(part)]));
}

/** A document as it is compared. `_id` stays first, because the first column counts as the key. */
function rowOf(bytes: Buffer): object {
  const document = decode(bytes);
  return { _id: document._id, ...(withSortedFields(document) as object) };
}

/** Reads at most `limit` documents of a collection, or all of them if that is 0. */
export type Reader = (name: string, limit: number) => Promise<readonly Buffer[]>;

/** The rows of each list of documents. A reader may return the same list again. */
const rowsByDocuments = new WeakMap<readonly Buffer[], readonly object[]>();

function rowsOf(documents: readonly Buffer[]): readonly object[] {
  if (!rowsByDocuments.has(documents)) rowsByDocuments.set(documents, documents.map(rowOf));
  return rowsByDocuments.get(documents)!;
}

export async function saveDocuments(
  admin: MongoAdmin,
  reader: Reader = (name, limit) => read(admin, name, limit),
): Promise<SavedDocuments> {
  const documents = new Map<string, readonly Buffer[]>();
  let left = savedRowsMax;
  const definitions = new Map<string, string>();
  for (const { name, options, info } of await collectionsOf(admin)) {
    definitions.set(name, JSON.stringify([info?.uuid, options]));
    documents.set(name, await reader(name, left + 1));
    left -= documents.get(name)!.length;
    if (left < 0) throw tooManyRows();
  }
  const tables = Object.fromEntries([...documents].map(([name, all]) => [name, rowsOf(all)]));
  return { tables, documents, definitions };
}

export async function write(admin: MongoAdmin, command: object): Promise<void> {
  const { writeErrors } = await (await admin.db()).command(command);
  if (writeErrors?.length > 0) throw new Error(writeErrors[0].errmsg);
}

/** A validator may be newer than a document. */
export const bypassOf = (collection: CollectionInfo | undefined): object =>
  collection?.options?.validator ? { bypassDocumentValidation: true } : {};

export const areSame = (first: readonly Buffer[], second: readonly Buffer[]): boolean =>
  first === second ||
  (first.length === second.length && first.every((one, at) => one.equals(second[at]!)));

/** Divides the documents into lists that each fit into a command, and have at most `countMax`. */
export function batchesOf(
  documents: readonly Buffer[],
  countMax = Infinity,
): readonly (readonly Buffer[])[] {
  const batches: Buffer[][] = [];
  let room = 0;
  for (const bytes of documents) {
    room -= bytes.length;
    if (room < 0 || batches.at(-1)!.length === countMax) {
      batches.push([]);
      room = insertBytesMax - bytes.length;
    }
    batches.at(-1)!.push(bytes);
  }
  return batches;
}

/** Inserts the documents in their order, with these further fields in each command. */
export async function insert(
  admin: MongoAdmin,
  name: string,
  wanted: readonly Buffer[],
  options: object = {},
): Promise<void> {
  for (const batch of batchesOf(wanted)) {
    const documents = batch.map((bytes) => admin.exact(bytes));
    await write(admin, { insert: name, documents, ...options });
  }
}

export const otherBytes = (): Refusal =>
  new Refusal('a document has other bytes after it is inserted again');

/** Throws unless the server returns the same bytes from the scratch collection. */
async function fillScratch(admin: MongoAdmin, wanted: readonly Buffer[]): Promise<void> {
  await write(admin, { delete: scratchName, deletes: [{ q: {}, limit: 0 }] });
  await insert(admin, scratchName, wanted);
  if (!areSame(await read(admin, scratchName, wanted.length + 1), wanted)) throw otherBytes();
}

export const reasonOf = (error: Error): string =>
  error instanceof Refusal ? error.message : `MongoDB says: ${mongoErrorText(error)}`;

export const notPutBack = (name: string, error: Error): Refusal =>
  new Refusal(
    `the documents of ${name} could not be put back: ${reasonOf(error)}`,
    'database-setup',
  );

async function requirePrivileges(admin: MongoAdmin, collection: CollectionInfo): Promise<void> {
  const { name, type } = collection;
  const none = { _id: { $in: [] } };
  if (type === 'timeseries') throw new Refusal('it is a time series');
  await write(admin, { delete: name, deletes: [{ q: none, limit: 0 }] });
  await write(admin, { update: name, updates: [{ q: none, u: {} }], ...bypassOf(collection) });
}

/**
 * Throws a Refusal unless the documents of every collection can be inserted into a scratch
 * collection unchanged. `rehearsed` keeps the contents that have passed.
 */
export async function rehearseDocuments(
  admin: MongoAdmin,
  saved: SavedDocuments,
  rehearsed: WeakSet<readonly Buffer[]>,
): Promise<void> {
  try {
    for (const collection of await collectionsOf(admin)) {
      const documents = saved.documents.get(collection.name) ?? [];
      try {
        await requirePrivileges(admin, collection);
        if (documents.length > 0 && !rehearsed.has(documents)) await fillScratch(admin, documents);
        rehearsed.add(documents);
      } catch (error) {
        throw notPutBack(collection.name, error as Error);
      }
    }
  } finally {
    // An older server refuses to drop a collection that does not exist.
    await (await admin.db()).command({ drop: scratchName }).catch(() => {});
  }
}
