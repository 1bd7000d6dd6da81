/**
 * Puts the documents of a MongoDB database back during one race, and proves the last restore. A
 * document that has changed although no repetition can have changed it is *foreign*: it belongs to
 * another program, and no restore touches it again. If the server has counted more writes to a
 * collection than Lockstep knows of, all its changed documents are foreign, except those that a
 * repetition has inserted.
 */
import type { CollectionInfo } from 'mongodb';
import { decode, elementOf } from '../../services/databases/bson.ts';
import { type Checksums, differing, requireSame } from '../../services/databases/checksums.ts';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
  areSame,
  batchesOf,
  bypassOf,
  collectionsOf,
  notPutBack,
  otherBytes,
  type Reader,
  read,
  type SavedDocuments,
  write,
} from '../../services/databases/mongodb-documents.ts';
import { type Refusal, scratchName } from '../../services/databases/server.ts';
import { MongoCounts } from './mongodb-counts.ts';
import { keyOf, mayMatch, type WriteLog, type Written } from './mongodb-writes.ts';

type Documents = readonly Buffer[];

/** The server compares each document of a conditional delete with all others. */
const documentsPerDelete = 200;
/** More documents are deleted and inserted again, which is much faster than replacing each. */
const replacementsMax = 200;
const attemptsMax = 4;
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

const byKey = (documents: Documents): Map<string, Buffer> =>
  new Map(documents.map((document) => [keyOfDocument(document), document]));

/** The writes of one attempt to restore a collection, in this order. */
interface Plan {
  readonly deleted: Documents;
  readonly replaced: readonly (readonly [old: Buffer, wanted: Buffer])[];
  readonly inserted: Documents;
}

/** Touches only the documents that differ, so that the others are never missing for a moment. */
function planInPlace(found: Documents, wanted: Documents): Plan {
  const old = byKey(found);
  const next = byKey(wanted);
  return {
    deleted: [...old].flatMap(([key, document]) => (next.has(key) ? [] : [document])),
    replaced: [...next].flatMap(([key, document]) =>
      old.get(key)?.equals(document) === false ? [[old.get(key)!, document] as const] : [],
    ),
    inserted: [...next].flatMap(([key, document]) => (old.has(key) ? [] : [document])),
  };
}

/**
 * Rewrites the documents from the first difference on, because a query without a sort returns them
 * in the order of their insertion.
 */
function planInOrder(found: Documents, wanted: Documents): Plan {
  let from = 0;
  while (from < found.length && wanted[from]?.equals(found[from]!)) from++;
  return { deleted: found.slice(from), replaced: [], inserted: wanted.slice(from) };
}

/** The keys of the documents that differ between two contents, other than by `written`. */
function foreignKeys(last: Documents, found: Documents, written: Written | undefined): string[] {
  const rest = byKey(last);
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

/** The keys of the documents that have changed during an attempt, other than by its plan. */
function unplannedKeys(
  contents: readonly [before: Documents, after: Documents],
  wanted: Documents,
  plan: Plan,
): readonly string[] {
  const [before, after, target, deleted] = [...contents, wanted, plan.deleted].map(byKey);
  return [...new Set([...before!.keys(), ...after!.keys()])].filter((key) => {
    const now = after!.get(key);
    if (now === undefined) return !deleted!.has(key);
    return !before!.get(key)?.equals(now) && !target!.get(key)?.equals(now);
  });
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
  readonly #counts: MongoCounts;
  /** The documents of each collection at the race's start, or after its last restore. */
  #last = new Map<string, Documents>();
  /** The keys of the foreign documents, for each collection that another program has written to. */
  readonly #foreign = new Map<string, Set<string>>();
  #checksums: ReadonlyMap<string, Checksums> = new Map();

  constructor(admin: MongoAdmin, writes: WriteLog) {
    this.#admin = admin;
    this.#writes = writes;
    this.#counts = new MongoCounts(admin, writes);
  }

  /** The first collection to which another program has written. */
  get changedByOthers(): string | undefined {
    return [...this.#foreign.keys()][0];
  }

  /** Begins a race. The state must be the current one. */
  async begin({ documents }: SavedDocuments): Promise<void> {
    this.#last = new Map(documents);
    for (const name of documents.keys()) this.#writes.clear(this.#namespaceOf(name));
    this.#checksums = await checksumsOf(this.#admin);
    await this.#counts.begin(await collectionsOf(this.#admin));
  }

  end(): void {
    this.#last.clear();
    this.#foreign.clear();
    this.#counts.end();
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
      const isOwn = this.#writes.operationsIn(this.#namespaceOf(name)) > 0;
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
      if (!isSame) await this.#compare(name, await read(this.#admin, name, noLimit), collection);
      else if (this.#writes.operationsIn(this.#namespaceOf(name)) > 0)
        await this.#hasNewSurplus(name, collection);
    }
    const ownOf = (all: ReadonlyMap<string, Checksums>): Checksums =>
      new Map([...all].flatMap(([name, own]) => (this.#foreign.has(name) ? [] : [...own])));
    requireSame(ownOf(this.#checksums), ownOf(now));
  }

  #namespaceOf(name: string): string {
    return `${this.#admin.database}.${name}`;
  }

  #noteForeign(name: string, keys: readonly string[]): void {
    this.#foreign.set(name, new Set([...(this.#foreign.get(name) ?? []), ...keys]));
  }

  /** Whether another program has written since the last call. That is noted. */
  async #hasNewSurplus(name: string, info: CollectionInfo | undefined): Promise<boolean> {
    const isNew = await this.#counts.hasNewSurplus(name, info);
    if (isNew) this.#noteForeign(name, []);
    return isNew;
  }

  /** Notes the foreign documents among those that have changed since the last restore. */
  async #compare(name: string, found: Documents, info: CollectionInfo | undefined): Promise<void> {
    const last = this.#last.get(name) ?? [];
    const written = this.#writes.recentIn(this.#namespaceOf(name));
    // An insert into a capped collection may delete its oldest documents.
    if (written && info?.options?.capped) written.mayChange = true;
    if (written?.filters.length && info?.options?.collation) written.mayChange = true;
    if (written && (await this.#hasNewSurplus(name, info)))
      Object.assign(written, { filters: [], mayChange: false, mayInsertAny: false });
    const keys = areSame(found, last) ? [] : foreignKeys(last, found, written);
    if (keys.length > 0) this.#noteForeign(name, keys);
  }

  /**
   * An attempt may fail, as when a replacement violates a unique index for a moment. So there are
   * several, and the last one has no conditions, which a server may not be able to evaluate.
   */
  async #restoreCollection(
    name: string,
    [all, saved]: readonly [found: Documents, saved: Documents],
    info: CollectionInfo | undefined,
  ): Promise<void> {
    const namespace = this.#namespaceOf(name);
    await this.#compare(name, all, info);
    if (this.#writes.operationsIn(namespace) === 0) return;
    const own = (documents: Documents): Documents => {
      const foreign = this.#foreign.get(name);
      return foreign ? documents.filter((one) => !foreign.has(keyOfDocument(one))) : documents;
    };
    let found = own(all);
    let wanted = own(saved);
    for (let attempt = 1; !areSame(found, wanted); attempt++) {
      if (attempt > attemptsMax) throw otherBytes();
      const inPlace = planInPlace(found, wanted);
      const isShared = this.#foreign.has(name);
      // The order is not worth moving documents that another program may be using.
      if (isShared && Object.values(inPlace).every(({ length }) => length === 0)) break;
      const fits = !info?.options?.capped && inPlace.replaced.length <= replacementsMax;
      const plan = attempt === 1 && fits ? inPlace : planInOrder(found, wanted);
      const execution = this.#execute(name, plan, { info, isConditional: attempt < attemptsMax });
      await (attempt < attemptsMax ? execution.catch(() => {}) : execution);
      const now = await read(this.#admin, name, noLimit);
      const keys = areSame(own(now), wanted) ? [] : unplannedKeys([found, own(now)], wanted, plan);
      if (keys.length > 0) this.#noteForeign(name, keys);
      found = own(now);
      wanted = own(saved);
    }
    this.#last.set(name, wanted);
    this.#writes.clear(namespace);
  }

  /** A conditional write leaves a document alone if it has changed since it was read. */
  async #execute(
    name: string,
    { deleted, replaced, inserted }: Plan,
    { info, isConditional }: { info: CollectionInfo | undefined; isConditional: boolean },
  ): Promise<void> {
    const exact = (document: Buffer): Map<string, unknown> => this.#admin.exact(document);
    const filterOf = (documents: Documents): object => ({
      _id: { $in: documents.map((one) => exact(idDocumentOf(one)).get('_id')) },
      ...(isConditional && { $expr: { $in: ['$$ROOT', { $literal: documents.map(exact) }] } }),
    });
    const send = (command: string, fields: object): Promise<void> => {
      const body = { [command]: name, ...fields };
      // A later comparison must not take this write for another program's.
      this.#writes.noteCommand({ name: command, body: { ...body, $db: this.#admin.database } });
      return write(this.#admin, body);
    };
    for (const batch of batchesOf(deleted, documentsPerDelete))
      await send('delete', { deletes: [{ q: filterOf(batch), limit: 0 }] });
    const updates = replaced.map(([old, wanted]) => ({ q: filterOf([old]), u: exact(wanted) }));
    if (updates.length > 0) await send('update', { updates, ...bypassOf(info) });
    for (const batch of batchesOf(inserted))
      await send('insert', { documents: batch.map(exact), ...bypassOf(info) });
  }
}
