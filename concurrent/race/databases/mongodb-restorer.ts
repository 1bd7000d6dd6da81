/**
 * Puts the documents of a MongoDB database back during one race, and proves the last restore. A
 * document that has changed although no repetition can have changed it is *foreign*: it belongs to
 * another program, and no restore touches it again.
 */
import type { CollectionInfo } from 'mongodb';
import { decode, elementOf } from '../../services/databases/bson.ts';
import { type Checksums, differing, requireSame } from '../../services/databases/checksums.ts';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
  areSame,
  bypassOf,
  collectionsOf,
  insert,
  notPutBack,
  otherBytes,
  type Reader,
  read,
  type SavedDocuments,
  scratchName,
  write,
} from '../../services/databases/mongodb-documents.ts';
import type { Refusal } from '../../services/databases/server.ts';
import { keyOf, mayMatch, type WriteLog, type Written } from './mongodb-writes.ts';

type Documents = readonly Buffer[];

const idsPerDelete = 1000;
/** The limit with which `read` returns all documents. */
const noLimit = 0;

/** A document with only the `_id` of this one. */
function idDocumentOf(document: Buffer): Buffer {
  const element = elementOf(document, '_id')?.bytes ?? Buffer.of();
  const bytes = Buffer.concat([Buffer.alloc(4), element, Buffer.of(0)]);
  bytes.writeInt32LE(bytes.length);
  return bytes;
}

const keyOfDocument = (document: Buffer): string => keyOf(decode(idDocumentOf(document))._id);

/** The keys of the documents that differ between two contents, other than by `written`. */
function foreignKeys(last: Documents, found: Documents, written: Written | undefined): string[] {
  const rest = new Map(last.map((document) => [keyOfDocument(document), document]));
  const keys: string[] = [];
  // The first command that changes a document finds it as it was.
  const mayHaveChanged = (old: Buffer): boolean => {
    const document = decode(old);
    return (
      !!written && (written.mayChange || written.filters.some((one) => mayMatch(one, document)))
    );
  };
  for (const document of found) {
    const key = keyOfDocument(document);
    const old = rest.get(key);
    rest.delete(key);
    const isOwn = old
      ? old.equals(document) || mayHaveChanged(old)
      : written?.mayInsertAny || written?.inserted.has(key);
    if (!isOwn) keys.push(key);
  }
  return [...keys, ...[...rest].flatMap(([key, old]) => (mayHaveChanged(old) ? [] : [key]))];
}

/**
 * A checksum of the options, the indexes and the documents of all that the server lists, including
 * views. Some servers, such as a router, have no `dbHash`. There only the restore compares bytes.
 */
async function checksumsOf(admin: MongoAdmin): Promise<ReadonlyMap<string, Checksums>> {
  const db = await admin.db();
  const all = await db.listCollections({}, { nameOnly: false }).toArray();
  const hashes = await db.command({ dbHash: 1 }).catch(() => undefined);
  const checksums = new Map<string, Checksums>();
  for (const { name, type, options } of all) {
    if (name === scratchName || name.startsWith('system.')) continue;
    const indexes = type === 'view' ? [] : await db.collection(name).indexes();
    const definition = JSON.stringify([indexes.map((one) => JSON.stringify(one)).sort(), options]);
    const documents = String(hashes?.collections[name]);
    checksums.set(
      name,
      new Map([
        [`the documents of ${name}`, documents],
        [`the indexes or options of ${name}`, definition],
      ]),
    );
  }
  return checksums;
}

export class MongoRestorer {
  readonly #admin: MongoAdmin;
  readonly #writes: WriteLog;
  /** The documents of each collection at the race's start, or after its last restore. */
  #last = new Map<string, Documents>();
  /** The keys of the foreign documents, for each collection that has any. */
  readonly #foreign = new Map<string, Set<string>>();
  #checksums: ReadonlyMap<string, Checksums> = new Map();

  constructor(admin: MongoAdmin, writes: WriteLog) {
    this.#admin = admin;
    this.#writes = writes;
  }

  /** The first collection in which a foreign document was found. */
  get changedByOthers(): string | undefined {
    return [...this.#foreign.keys()][0];
  }

  /** Begins a race. The state must be the current one. */
  async begin({ documents }: SavedDocuments): Promise<void> {
    this.#last = new Map(documents);
    for (const name of documents.keys()) this.#writes.clear(this.#namespaceOf(name));
    this.#checksums = await checksumsOf(this.#admin);
  }

  end(): void {
    this.#last.clear();
    this.#foreign.clear();
  }

  /** One failure does not keep the other collections from being restored. */
  async restore({ documents }: SavedDocuments, reader: Reader): Promise<void> {
    const collections = new Map((await collectionsOf(this.#admin)).map((one) => [one.name, one]));
    const failures: Refusal[] = [];
    for (const name of new Set([...collections.keys(), ...documents.keys()]))
      try {
        const contents = [await reader(name, noLimit), documents.get(name) ?? []] as const;
        await this.#restoreCollection(name, contents, collections.get(name));
      } catch (error) {
        failures.push(notPutBack(name, error as Error));
      }
    if (failures.length > 0) throw failures[0];
  }

  /** An insert creates its collection, which a restore only empties. */
  async dropNewCollections({ documents }: SavedDocuments): Promise<void> {
    for (const { name } of await collectionsOf(this.#admin)) {
      const isOwn = this.#writes.wasEverWritten(this.#namespaceOf(name));
      if (documents.has(name) || !isOwn || (await read(this.#admin, name, 1)).length > 0) continue;
      await (await this.#admin.db()).command({ drop: name });
    }
  }

  /** Throws unless all that no other program has changed is as it was at `begin`. */
  async verify(): Promise<void> {
    const now = await checksumsOf(this.#admin);
    // Another program may have written since the last restore has looked.
    for (const collection of await collectionsOf(this.#admin)) {
      const { name } = collection;
      const isSame =
        differing(this.#checksums.get(name) ?? new Map(), now.get(name) ?? new Map()).length === 0;
      if (!isSame) this.#noteForeign(name, await read(this.#admin, name, noLimit), collection);
    }
    const ownOf = (all: ReadonlyMap<string, Checksums>): Checksums =>
      new Map([...all].flatMap(([name, own]) => (this.#foreign.has(name) ? [] : [...own])));
    requireSame(ownOf(this.#checksums), ownOf(now));
  }

  #namespaceOf(name: string): string {
    return `${this.#admin.database}.${name}`;
  }

  #noteForeign(name: string, found: Documents, info: CollectionInfo | undefined): void {
    const last = this.#last.get(name) ?? [];
    if (areSame(found, last)) return;
    const written = this.#writes.recentIn(this.#namespaceOf(name));
    // An insert into a capped collection may delete its oldest documents.
    if (written && info?.options?.capped) written.mayChange = true;
    if (written?.filters.length && info?.options?.collation) written.mayChange = true;
    for (const key of foreignKeys(last, found, written))
      this.#foreign.set(name, (this.#foreign.get(name) ?? new Set<string>()).add(key));
  }

  /**
   * Rewrites the documents from the first difference on, because a query without a sort returns
   * them in the order of their insertion.
   */
  async #restoreCollection(
    name: string,
    [all, saved]: readonly [found: Documents, saved: Documents],
    info: CollectionInfo | undefined,
  ): Promise<void> {
    const namespace = this.#namespaceOf(name);
    this.#noteForeign(name, all, info);
    if (!this.#writes.wasEverWritten(namespace)) return;
    const foreign = this.#foreign.get(name);
    const withoutForeign = (documents: Documents): Documents =>
      foreign ? documents.filter((one) => !foreign.has(keyOfDocument(one))) : documents;
    const found = withoutForeign(all);
    const wanted = withoutForeign(saved);
    if (!areSame(found, wanted)) {
      // If this restore fails halfway, the next one must not take its changes for foreign ones.
      this.#writes.noteCommand({
        name: 'update',
        body: { update: name, $db: this.#admin.database },
      });
      const { inserted } = this.#writes.recentIn(namespace)!;
      let from = 0;
      while (from < found.length && wanted[from]?.equals(found[from]!)) from++;
      for (const document of wanted.slice(from)) inserted.add(keyOfDocument(document));
      await this.#delete(name, found.slice(from));
      await insert(this.#admin, name, wanted.slice(from), bypassOf(info));
      const keys = new Set([...found, ...wanted].map(keyOfDocument));
      const now = await read(this.#admin, name, noLimit);
      const own = now.filter((document) => keys.has(keyOfDocument(document)));
      if (!areSame(own, wanted)) throw otherBytes();
    }
    this.#last.set(name, wanted);
    this.#writes.clear(namespace);
  }

  /** Deletes by `_id`, so that a document which another program has just inserted stays. */
  async #delete(name: string, documents: Documents): Promise<void> {
    const ids = documents.map((one) => this.#admin.exact(idDocumentOf(one)).get('_id'));
    for (let at = 0; at < ids.length; at += idsPerDelete) {
      const q = { _id: { $in: ids.slice(at, at + idsPerDelete) } };
      await write(this.#admin, { delete: name, deletes: [{ q, limit: 0 }] });
    }
  }
}
