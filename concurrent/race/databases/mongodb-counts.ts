/**
 * Finds other programs' writes on MongoDB, by subtracting the suite's and Lockstep's operations
 * (see mongodb-writes.ts) from the server's count for a collection. Only `top` counts the writes of
 * `$merge`, but it needs a privilege, so `$collStats` is the fallback. No count has `$out`, which
 * replaces the collection by another with a new UUID.
 */
import type { CollectionInfo } from 'mongodb';
import type { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import { manyOperations, type WriteLog } from './mongodb-writes.ts';

/** The answer of `top`, by namespace. */
type Totals = Readonly<Record<string, { readonly writeLock?: { readonly count: unknown } }>>;

interface Reading {
  /** The server's count. It is NaN if the user may not read it. */
  readonly all: number;
  readonly own: number;
  readonly uuid: string | undefined;
}

export class MongoCounts {
  readonly #admin: MongoAdmin;
  readonly #writes: WriteLog;
  readonly #last = new Map<string, Reading>();

  constructor(admin: MongoAdmin, writes: WriteLog) {
    this.#admin = admin;
    this.#writes = writes;
  }

  async begin(collections: readonly CollectionInfo[]): Promise<void> {
    const totals = await this.#totals();
    await Promise.all(collections.map((one) => this.#read(one.name, one, totals)));
  }

  end(): void {
    this.#last.clear();
  }

  /** Whether another program has written to the collection since the last call, or `begin`. */
  async hasNewSurplus(name: string, info: CollectionInfo | undefined): Promise<boolean> {
    const last = this.#last.get(name);
    const now = await this.#read(name, info, await this.#totals());
    if (last === undefined) return false;
    const own = now.own - last.own;
    const isReplaced = last.uuid !== undefined && now.uuid !== last.uuid;
    return isReplaced ? own < manyOperations : now.all - last.all > own;
  }

  async #totals(): Promise<Totals> {
    const db = await this.#admin.db('admin');
    return (await db.command({ top: 1 }).catch(() => undefined))?.totals ?? {};
  }

  async #read(name: string, info: CollectionInfo | undefined, totals: Totals): Promise<Reading> {
    const namespace = `${this.#admin.database}.${name}`;
    const reading = {
      all: Number(totals[namespace]?.writeLock?.count ?? (await this.#plainWrites(name))),
      own: this.#writes.operationsIn(namespace),
      uuid: JSON.stringify(info?.info?.uuid),
    };
    this.#last.set(name, reading);
    return reading;
  }

  async #plainWrites(name: string): Promise<unknown> {
    const collection = (await this.#admin.db()).collection(name);
    const cursor = collection.aggregate([{ $collStats: { latencyStats: {} } }]);
    const [stats] = await cursor.toArray().catch(() => []);
    return stats?.latencyStats?.writes?.ops;
  }
}
