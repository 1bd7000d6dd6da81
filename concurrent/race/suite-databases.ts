/**
 * Decides which of the suite's databases may be raced. That decision is the database's *admission*.
 * The guard (guard.ts) checks a database before the suite's first statement reaches it, and so sees
 * the database as it was before the run. Only a database that the suite has been seen to create is
 * exempt from that check.
 */
import { MongoAdmin } from '../services/databases/mongodb-admin.ts';
import { Refusal } from '../services/databases/server.ts';
import { type Address, showAddress } from '../services/network.ts';
import type { Adapter } from './databases/adapter.ts';
import { adapterFor } from './databases/adapters.ts';
import { noteLeftovers, requireOwnDatabase } from './guard.ts';
import type { Held, Link } from './link.ts';
import { serverKey } from './protocol.ts';
import type { Endpoint } from './proxy.ts';
import { withoutUrlPassword } from './secrets.ts';
import { mentions } from './write.ts';

/** Either the adapter with which a database is raced, or the reason why it may not be raced. */
export type Admission =
  | { readonly adapter: Adapter; readonly refusal?: undefined }
  | { readonly adapter?: undefined; readonly refusal: string };

interface Creation {
  readonly key: string;
  /** The CREATE DATABASE, which the server may yet refuse. */
  readonly held: Held;
}

const creationPattern = /(?:^|; ?)create (?:database|schema) (?:if not exists )?("[^"]+"|[^\s;]+)/i;
/** The statements that drop or rename a database. In PostgreSQL, a schema is not a database. */
const removals = {
  postgres: /\b(drop database|alter database .* rename to)\b/i,
  others: /\b(drop|replace) (database|schema)\b/i,
};

const keyOf = (address: Address, database: string): string => `${serverKey(address)} ${database}`;

/**
 * The URL with another database. pg decodes the path as a URI, and other drivers as a component.
 */
function withDatabase(url: string, database: string): string {
  const path = url.startsWith('postgres') ? encodeURI(database) : encodeURIComponent(database);
  return url.replace(/(\/\/[^/?]*)[^?]*/, (_, server) => `${server}/${path}`);
}

/** The name of the database that an SQL statement creates, if it creates one. */
function createdBy({ statement: { text = '' }, link }: Held): string | undefined {
  const [words, name] = creationPattern.exec(text) ?? [];
  if (name === undefined || link.adapter.name !== 'PostgreSQL') return name;
  if (!/create database/i.test(words!)) return undefined;
  return name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase();
}

/** Whether the database does not exist. On MongoDB, it exists as long as it has a collection. */
async function isAbsent(url: string): Promise<boolean> {
  if (!url.startsWith('mongodb')) {
    const server = await adapterFor(url).server();
    await server?.usage().finally(() => server.close());
    return server === undefined;
  }
  const admin = new MongoAdmin(url);
  const collections = admin.db().then((db) => db.listCollections().toArray());
  return (await collections.finally(() => admin.close())).length === 0;
}

/** The admission of a database that is neither the named one nor created by the suite. */
const refusedAsUnnamed = (database: string): Admission => ({
  refusal: `it writes to the database ${database}`,
});

/** The admission of a database whose check has thrown this error. */
function refusedFor(error: NodeJS.ErrnoException, { name, address }: Adapter): Admission {
  const { message, code } = error;
  if (error instanceof Refusal) return { refusal: message };
  const cause = withoutUrlPassword(`${message || code}`);
  return { refusal: `cannot use ${name} at ${showAddress(address)}: ${cause}` };
}

export class SuiteDatabases {
  /** The database that the user has named. It has passed the guard before the suite started. */
  readonly named: Endpoint | undefined;
  readonly #isDisposable: boolean;
  /** Whether databases other than the named one may be raced. */
  readonly #follows: boolean;
  /** The decisions that have been made, by `keyOf`. */
  readonly #admissions = new Map<string, Admission>();
  /** The decisions that are being made, by `keyOf`. */
  readonly #pending = new Map<string, Promise<void>>();
  /** The suite's attempts to create a database that did not exist just before the attempt. */
  #creations: Creation[] = [];

  /**
   * Without `named`, every database that passes the guard is raced. With it, `follows` adds only
   * the databases that the suite creates.
   */
  constructor(named: Endpoint | undefined, options: { follows: boolean; isDisposable: boolean }) {
    this.named = named;
    this.#follows = options.follows;
    this.#isDisposable = options.isDisposable;
  }

  /**
   * Updates the admissions for a statement that is about to be forwarded. Returns a promise if the
   * statement must wait, because a server has to be asked first.
   */
  prepare(held: Held): Promise<unknown> | undefined {
    if (!this.#follows) return undefined;
    const { link, statement } = held;
    const removal = link.adapter.name === 'PostgreSQL' ? removals.postgres : removals.others;
    // The connection's own database is guarded again at its next statement.
    const isRemoval = removal.test(statement.text!);
    if (isRemoval) this.#forgetMentioned(held);
    const created = createdBy(held);
    const waits = [
      !isRemoval && statement.database && this.#admit(link, statement.database),
      created && this.#noteCreation(held, created),
    ].filter(Boolean);
    return waits.length > 0 ? Promise.all(waits) : undefined;
  }

  /** The admission of a prepared statement's database. Undefined if the statement uses none. */
  admissionOf({ link, statement: { database } }: Held): Admission | undefined {
    const { address } = link.adapter;
    const named = this.named?.adapter;
    if (named && this.#isNamed(address, database ?? named.database)) return { adapter: named };
    if (database === undefined) return undefined;
    return this.#admissions.get(keyOf(address, database)) ?? refusedAsUnnamed(database);
  }

  /** Ends the run. A disposable database has not passed the guard, so its rows may be anybody's. */
  async leave(): Promise<void> {
    if (this.#isDisposable) return;
    for (const admitted of [this.named, ...this.#admissions.values()])
      if (admitted?.adapter !== undefined) await noteLeftovers(admitted.adapter);
  }

  #isNamed(address: Address, database: string): boolean {
    const named = this.named?.adapter;
    return !!named && keyOf(named.address, named.database) === keyOf(address, database);
  }

  /** Starts to decide the admission, unless that is known. Returns the decision to wait for. */
  #admit(link: Link, database: string): Promise<void> | undefined {
    const { address } = link.adapter;
    const key = keyOf(address, database);
    if (this.#isNamed(address, database) || this.#admissions.has(key)) return undefined;
    if (!this.#pending.has(key)) {
      const decision = this.#decide(key, withDatabase(link.url, database), database)
        .catch((error) => refusedFor(error, link.adapter))
        .then((admission) => {
          this.#pending.delete(key);
          if (admission !== undefined) this.#admissions.set(key, admission);
        });
      this.#pending.set(key, decision);
    }
    return this.#pending.get(key);
  }

  /**
   * Decides an admission. A database that does not exist gets none yet, because anybody may create
   * it later.
   */
  async #decide(key: string, url: string, database: string): Promise<Admission | undefined> {
    const adapter = adapterFor(url);
    const hasSucceeded = ({ result }: Held): boolean => result?.startsWith('error') === false;
    const isCreatedBySuite = this.#creations.some(
      (creation) => creation.key === key && hasSucceeded(creation.held),
    );
    if (isCreatedBySuite) return { adapter };
    if (this.named !== undefined) {
      // MongoDB has no statement that creates a database. The first write does so.
      const isNewOnMongo = adapter.name === 'MongoDB' && (await isAbsent(url));
      return isNewOnMongo ? { adapter } : refusedAsUnnamed(database);
    }
    const exists = await requireOwnDatabase(adapter, this.#isDisposable);
    return exists ? { adapter } : undefined;
  }

  /**
   * Records a CREATE DATABASE if the database is absent. The statement's success alone proves
   * nothing, because `IF NOT EXISTS` succeeds on anybody's database.
   */
  async #noteCreation(held: Held, database: string): Promise<void> {
    const key = keyOf(held.link.adapter.address, database);
    if (!(await isAbsent(withDatabase(held.link.url, database)).catch(() => false))) return;
    this.#admissions.delete(key);
    this.#creations.push({ key, held });
  }

  /** Forgets the databases that a DROP or a RENAME names, since each name may get other data. */
  #forgetMentioned({ link, statement }: Held): void {
    const prefix = keyOf(link.adapter.address, '');
    const isMentioned = (key: string): boolean =>
      key.startsWith(prefix) && mentions(statement.text!, key.slice(prefix.length));
    for (const key of this.#admissions.keys()) if (isMentioned(key)) this.#admissions.delete(key);
    this.#creations = this.#creations.filter(({ key }) => !isMentioned(key));
  }
}
