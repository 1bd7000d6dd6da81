/** Saves the documents of a MongoDB database as their bytes, and puts them back. Indexes stay. */
import type { CollectionInfo } from 'mongodb';
import type { Tables } from '../../oracles/generated.ts';
import { decode } from './bson.ts';
import type { MongoAdmin } from './mongodb-admin.ts';
import { Refusal, savedRowsMax, tooManyRows } from './server.ts';

export interface SavedDocuments {
  readonly tables: Tables;
  readonly documents: ReadonlyMap<string, readonly Buffer[]>;
}

/** The collection that marks a test's database. */
export const markName = 'lockstep_disposable';
/** A command has at most 16 MiB, which one document may fill. */
const insertBytesMax = 1 << 20;

/** Without views, and without the collections of the system and of Lockstep. */
export async function collectionsOf(admin: MongoAdmin): Promise<readonly CollectionInfo[]> {
  const all = await (await admin.db()).listCollections({}, { nameOnly: false }).toArray();
  return all
    .filter(({ name, type }) => type !== 'view' && name !== markName && !name.startsWith('system.'))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

async function read(admin: MongoAdmin, name: string, limit: number): Promise<readonly Buffer[]> {
  const cursor = (await admin.db()).collection(name).find({}, { raw: true, limit });
  const documents: Buffer[] = [];
  // A driver may reuse the memory of raw documents.
  for (let one = await cursor.next(); one !== null; one = await cursor.next())
    documents.push(Buffer.from(one as unknown as Uint8Array));
  return documents;
}

export async function saveDocuments(admin: MongoAdmin): Promise<SavedDocuments> {
  const documents = new Map<string, readonly Buffer[]>();
  let left = savedRowsMax;
  for (const { name } of await collectionsOf(admin)) {
    documents.set(name, await read(admin, name, left + 1));
    left -= documents.get(name)!.length;
    if (left < 0) throw tooManyRows();
  }
  const tables = Object.fromEntries([...documents].map(([name, all]) => [name, all.map(decode)]));
  return { tables, documents };
}

async function write(admin: MongoAdmin, command: object): Promise<void> {
  const { writeErrors } = await (await admin.db()).command(command);
  if (writeErrors?.length > 0) throw new Error(writeErrors[0].errmsg);
}

/** A validator may be newer than a document. */
const bypassOf = (collection: CollectionInfo | undefined): object =>
  collection?.options?.validator ? { bypassDocumentValidation: true } : {};

/** Throws a Refusal if the user could not restore every collection. */
export async function rehearseDocuments(admin: MongoAdmin): Promise<void> {
  const none = { _id: { $in: [] } };
  for (const collection of await collectionsOf(admin)) {
    const { name, type } = collection;
    try {
      if (type === 'timeseries') throw new Error('it is a time series');
      await write(admin, { delete: name, deletes: [{ q: none, limit: 0 }] });
      const updates = [{ q: none, u: {} }];
      await write(admin, { update: name, updates, ...bypassOf(collection) });
    } catch (error) {
      throw new Refusal(
        `The documents of ${name} could not be put back: ${Object(error).message}.`,
        'database-setup',
      );
    }
  }
}

/**
 * A collection that has changed is written anew, because a query without a sort returns its
 * documents in that order.
 */
export async function restoreDocuments(admin: MongoAdmin, saved: SavedDocuments): Promise<void> {
  const collections = new Map((await collectionsOf(admin)).map((one) => [one.name, one]));
  for (const name of new Set([...collections.keys(), ...saved.documents.keys()])) {
    const wanted = saved.documents.get(name) ?? [];
    const now = await read(admin, name, wanted.length + 1);
    if (now.length === wanted.length && now.every((one, at) => one.equals(wanted[at]!))) continue;
    const batches: unknown[][] = [];
    let room = 0;
    for (const bytes of wanted) {
      room -= bytes.length;
      if (room < 0) batches.push([]);
      if (room < 0) room = insertBytesMax - bytes.length;
      batches.at(-1)!.push(admin.exact(bytes));
    }
    await write(admin, { delete: name, deletes: [{ q: {}, limit: 0 }] });
    for (const documents of batches)
      await write(admin, { insert: name, documents, ...bypassOf(collections.get(name)) });
  }
}
