/**
 * Lockstep's own connection to MongoDB. It works with the application's driver, from version 3.6
 * on.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Db, MongoClient } from 'mongodb';
import type { Address } from '../network.ts';
import { arrayType, documentType, elementsOf } from './bson.ts';
import { driverModules } from './drivers.ts';

interface Operation {
  readonly connectionId?: number;
  readonly client?: string;
  readonly waitingForLock?: boolean;
  readonly writeConflicts?: number;
  readonly ns?: string;
  readonly cursor?: {
    readonly tailable?: boolean;
    readonly originatingCommand?: { readonly term?: unknown };
  };
  readonly clientMetadata?: { readonly driver?: { readonly name?: string } };
}

const connectMillis = 5000;
/** The server waits at most 100 ms before it retries a write. */
const retryMillisMax = 500;
const pollMillis = 2;
const exactValues = { promoteValues: false, promoteLongs: false, bsonRegExp: true };

export class MongoAdmin {
  readonly address: Address;
  readonly database: string;
  readonly #url: string;
  #client: Promise<MongoClient> | undefined;
  readonly #require = driverModules('mongodb', 'MongoDB');
  #seesAllUsers = true;

  constructor(url: string) {
    const [, hosts = '', database = ''] =
      /^[^:]*:\/\/(?:[^/]*@)?([^/?]*)\/?([^?]*)/.exec(url) ?? [];
    const [, host = '', port = 27_017] = /^\[?(.*?)]?(?::(\d+))?$/.exec(hosts)!;
    this.address = /^%2f/i.test(host)
      ? { host: 'localhost', port: decodeURIComponent(host) }
      : { host, port: `tcp ${port}` };
    this.database = decodeURIComponent(database) || 'test';
    this.#url = url;
  }

  async db(name = this.database): Promise<Db> {
    this.#client ??= this.#connect();
    return (await this.#client).db(name);
  }

  /**
   * A document that the driver writes as these same bytes. A Map keeps the order of fields such as
   * `1`.
   */
  exact(document: Buffer): Map<string, unknown> {
    const bson = this.#require('bson');
    const reader = bson.deserialize ? bson : new bson();
    const fields = new Map<string, unknown>();
    for (const { name, type, value } of elementsOf(document)) {
      if (type === documentType) fields.set(name, this.exact(value));
      else if (type === arrayType) fields.set(name, [...this.exact(value).values()]);
      else {
        const alone = Buffer.concat(
          [Buffer.from([0, 0, 0, 0, type, 0x76, 0]), value],
          value.length + 8,
        );
        alone.writeInt32LE(alone.length);
        fields.set(name, reader.deserialize(alone, exactValues).v);
      }
    }
    return fields;
  }

  /** A connection belongs to no database, so these are the ports of all clients of the server. */
  async clientPorts(): Promise<readonly number[]> {
    const isInternal = /^(NetworkInterface|MongoDB Internal)/;
    return (await this.#operations({ idleConnections: true }))
      .filter((one) => one.client && !isInternal.test(one.clientMetadata?.driver?.name ?? ''))
      .map(({ client }) => Number(/:(\d+)$/.exec(client!)?.[1] ?? 0));
  }

  /** The namespaces of the open cursors that wait for changes, less those of the replica set. */
  async tailedNamespaces(): Promise<readonly string[]> {
    return (await this.#operations({ idleCursors: true }))
      .filter(({ cursor }) => cursor?.tailable && cursor.originatingCommand?.term === undefined)
      .map(({ ns = '' }) => ns);
  }

  /**
   * Whether each connection waits. A write to a document of an open transaction has no lock to wait
   * for: the server retries it. It waits only if an attempt that began after this call has failed.
   */
  async areWaiting(ids: readonly number[]): Promise<boolean> {
    const read = async (): Promise<readonly (Operation | undefined)[]> => {
      const all = await this.#operations({});
      return ids.map((id) => all.find(({ connectionId }) => Number(connectionId) === id));
    };
    const conflicts = (one: Operation | undefined): number => Number(one?.writeConflicts ?? 0);
    const first = await read();
    let last = first;
    for (let left = retryMillisMax; left > 0; left -= pollMillis) {
      if (!last.every((one) => one?.waitingForLock || conflicts(one) > 0)) return false;
      await sleep(pollMillis);
      last = await read();
      if (last.every((one, at) => one?.waitingForLock || conflicts(one) > conflicts(first[at]) + 1))
        return true;
    }
    return false;
  }

  /** The next command connects again. */
  async close(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    await client?.then((one) => one.close()).catch(() => {});
  }

  async #connect(): Promise<MongoClient> {
    const driver: typeof import('mongodb') = this.#require('mongodb');
    const isVersion3 = 'Mongos' in driver;
    // Drivers before 3.6 print a warning for `directConnection`, which they do not know.
    const isBefore36 =
      isVersion3 && /^3\.[0-5]\./.test(this.#require('mongodb/package.json').version);
    return driver.MongoClient.connect(this.#url, {
      ...(!isBefore36 && { directConnection: true }),
      serverSelectionTimeoutMS: connectMillis,
      ...(isVersion3 && { useUnifiedTopology: true, useNewUrlParser: true }),
    });
  }

  /** Without the privilege `inprog`, those of the URL's user. */
  async #operations(options: object): Promise<readonly Operation[]> {
    const admin = await this.db('admin');
    const pipeline = [{ $currentOp: { ...options, allUsers: this.#seesAllUsers } }];
    try {
      return await admin.aggregate<Operation>(pipeline).toArray();
    } catch (error) {
      if (!this.#seesAllUsers) throw error;
      this.#seesAllUsers = false;
      return this.#operations(options);
    }
  }
}
