/** Keeps the documents that were read last, so that a collection is read only if it has changed. */
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
  areSame,
  collectionsOf,
  type Reader,
  read,
} from '../../services/databases/mongodb-documents.ts';
import { savedRowsMax, tooManyRows } from '../../services/databases/server.ts';
import { isSmallEnough, requireSmallEnough } from '../../services/databases/size-limit.ts';

/** `dbHash` waits for the open transactions of other programs. */
const hashMillisMax = 2000;

interface Content {
  readonly hash: string | undefined;
  readonly documents: readonly Buffer[];
}

export class MongoContents {
  readonly #admin: MongoAdmin;
  /** The sessions of the suite that have an open transaction. */
  readonly #transactions: ReadonlySet<string>;
  readonly #known = new Map<string, Content>();

  constructor(admin: MongoAdmin, transactions: ReadonlySet<string>) {
    this.#admin = admin;
    this.#transactions = transactions;
  }

  /**
   * Returns a reader for this moment. Without the server's hashes it reads every collection, but
   * still returns the earlier array if the documents are the same.
   */
  async reader(): Promise<Reader> {
    const hashes = await this.#hashes();
    for (const name of this.#known.keys())
      if (hashes !== undefined && !Object.hasOwn(hashes, name)) this.#known.delete(name);
    return async (name, limit) => {
      const known = this.#known.get(name);
      const hash = hashes?.[name];
      if (known !== undefined && hash !== undefined && hash === known.hash) return known.documents;
      const found = await read(this.#admin, name, limit);
      // A list that the limit has cut is not the collection's content.
      if (limit > 0 && found.length === limit) return found;
      const documents = known && areSame(found, known.documents) ? known.documents : found;
      this.#known.set(name, { hash, documents });
      return documents;
    };
  }

  /** Throws a Refusal if the documents are too many or too large to be saved. It reads none. */
  async requireSmallEnough(): Promise<void> {
    const db = await this.#admin.db();
    const stats = await db.command({ dbStats: 1 }).catch(() => undefined);
    const { dataSize = 0, objects = 0 } = stats ?? {};
    if (isSmallEnough(Number(dataSize)) && Number(objects) <= savedRowsMax) return;
    // Those totals include the collections that are not saved.
    const sizes = new Map<string, number>();
    let documents = 0;
    for (const { name } of await collectionsOf(this.#admin)) {
      const { size, count = 0 } = await db.command({ collStats: name });
      sizes.set(name, Number(size));
      documents += Number(count);
    }
    if (documents > savedRowsMax) throw tooManyRows();
    requireSmallEnough(sizes);
  }

  async #hashes(): Promise<Readonly<Record<string, string>> | undefined> {
    if (this.#transactions.size > 0) return undefined;
    const db = await this.#admin.db();
    const reply = await db.command({ dbHash: 1, maxTimeMS: hashMillisMax }).catch(() => undefined);
    return reply?.collections;
  }
}
