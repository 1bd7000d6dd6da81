/**
 * The databases that the suite uses, and whether each may be raced. A database is guarded before
 * the suite's first statement reaches it, so the guard sees it as it was before the run. Only a
 * database that the suite has been seen to create is exempt.
 */
import { MongoAdmin } from '../services/databases/mongodb-admin.ts';
import { Refusal } from '../services/databases/server.ts';
import { type Address, showAddress } from '../services/network.ts';
import type { Adapter } from './databases/adapter.ts';
import { adapterFor } from './databases/adapters.ts';
import { requireOwnDatabase } from './guard.ts';
import type { Held, Link } from './link.ts';
import { serverKey } from './protocol.ts';
import type { Endpoint } from './proxy.ts';
import { withoutUrlPassword } from './secrets.ts';
import { mentions } from './write.ts';

/** A database may be raced if it has an adapter. */
export type Admission =
  | { readonly adapter: Adapter; readonly refusal?: undefined }
  | { readonly adapter?: undefined; readonly refusal: string };

interface Creation {
  readonly key: string;
  /** The CREATE DATABASE, which the server may yet refuse. */
  readonly held: Held;
}

const creation = /(?:^|; ?)create (?:database|schema) (?:if not exists )?("[^"]+"|[^\s;]+)/i;
/** In PostgreSQL, a schema is no database. */
const removals = {
  postgres: /\b(drop database|alter database .* rename to)\b/i,
  others: /\b(drop|replace) (database|schema)\b/i,
};

const keyOf = (address: Address, database: string): string => `${serverKey(address)} ${database}`;

/** pg decodes the path as a URI, and the other drivers decode it as a component. */
function withDatabase(url: string, database: string): string {
  const path = url.startsWith('postgres') ? encodeURI(database) : encodeURIComponent(database);
  return url.replace(/(\/\/[^/?]*)[^?]*/, (_, server) => `${server}/${path}`);
}

/** The database that a statement of SQL creates. */
function createdBy({ statement: { text = '' }, link }: Held): string | undefined {
  const [words, name] = creation.exec(text) ?? [];
  if (name === undefined || link.adapter.name !== 'PostgreSQL') return name;
  if (!/create database/i.test(words!)) return undefined;
  return name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase();
}

/** A database of MongoDB exists as long as it has a collection. */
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

export class SuiteDatabases {
  /** The database that the user has named. It has passed the guard before the suite started. */
  readonly named: Endpoint | undefined;
  readonly #isDisposable: boolean;
  readonly #follows: boolean;
  readonly #admissions = new Map<string, Admission>();
  readonly #pending = new Map<string, Promise<void>>();
  /** Each of these names was free just before its statement was forwarded. */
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

  /** Returns a promise if the statement must wait, because a server has to be asked first. */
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

  /** For a statement that has been prepared. Undefined if it uses no database. */
  admissionOf({ link, statement: { database } }: Held): Admission | undefined {
    const { address } = link.adapter;
    const named = this.named?.adapter;
    if (named && this.#isNamed(address, database ?? named.database)) return { adapter: named };
    if (database === undefined) return undefined;
    return this.#admissions.get(keyOf(address, database)) ?? this.#outsider(database);
  }

  #isNamed(address: Address, database: string): boolean {
    const named = this.named?.adapter;
    return !!named && keyOf(named.address, named.database) === keyOf(address, database);
  }

  #outsider(database: string): Admission {
    return { refusal: `it writes to the database ${database}` };
  }

  #admit(link: Link, database: string): Promise<void> | undefined {
    const { address } = link.adapter;
    const key = keyOf(address, database);
    if (this.#isNamed(address, database) || this.#admissions.has(key)) return undefined;
    if (!this.#pending.has(key)) {
      const decision = this.#decide(key, withDatabase(link.url, database), database)
        .catch((error): Admission => {
          const where = `${link.adapter.name} at ${showAddress(address)}`;
          const { message, code } = error;
          return {
            refusal:
              error instanceof Refusal
                ? message
                : `cannot use ${where}: ${withoutUrlPassword(`${message || code}`)}`,
          };
        })
        .then((admission) => {
          this.#pending.delete(key);
          if (admission !== undefined) this.#admissions.set(key, admission);
        });
      this.#pending.set(key, decision);
    }
    return this.#pending.get(key);
  }

  /** Undefined for a database that does not exist, because anybody may create it later. */
  async #decide(key: string, url: string, database: string): Promise<Admission | undefined> {
    const adapter = adapterFor(url);
    const hasSucceeded = ({ result }: Held): boolean => result?.startsWith('error') === false;
    if (this.#creations.some((made) => made.key === key && hasSucceeded(made.held)))
      return { adapter };
    if (this.named !== undefined)
      return adapter.name === 'MongoDB' && (await isAbsent(url))
        ? { adapter }
        : this.#outsider(database);
    return (await requireOwnDatabase(adapter, this.#isDisposable)) ? { adapter } : undefined;
  }

  /** `IF NOT EXISTS` succeeds on anybody's database, so the answer alone proves nothing. */
  async #noteCreation(held: Held, database: string): Promise<void> {
    const key = keyOf(held.link.adapter.address, database);
    if (!(await isAbsent(withDatabase(held.link.url, database)).catch(() => false))) return;
    this.#admissions.delete(key);
    this.#creations.push({ key, held });
  }

  /** After a DROP or a RENAME, the name may stand for other data. */
  #forgetMentioned({ link, statement }: Held): void {
    const prefix = keyOf(link.adapter.address, '');
    const isMentioned = (key: string): boolean =>
      key.startsWith(prefix) && mentions(statement.text!, key.slice(prefix.length));
    for (const key of this.#admissions.keys()) if (isMentioned(key)) this.#admissions.delete(key);
    this.#creations = this.#creations.filter(({ key }) => !isMentioned(key));
  }
}
