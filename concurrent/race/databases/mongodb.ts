/** The adapter for MongoDB. */

import { type Checksums, lasting, requireSame } from '../../services/databases/checksums.ts';
import { openMongo } from '../../services/databases/mongodb.ts';
import { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
  checksumsOf,
  dropNewCollections,
  reasonOf,
  rehearseDocuments,
  restoreDocuments,
  type SavedDocuments,
  saveDocuments,
} from '../../services/databases/mongodb-documents.ts';
import {
  databasesOf,
  endsTransaction,
  isChore,
  listOf,
  type Message,
  messagesOf,
} from '../../services/databases/mongodb-messages.ts';
import { counted, described, outcomeOf } from '../../services/databases/mongodb-text.ts';
import { Backlog, Refusal } from '../../services/databases/server.ts';
import type { Adapter, Statement, Wire } from './adapter.ts';

const onlyReads =
  /^(find|getMore|count|distinct|aggregate|killCursors|list\w+|(coll|db)Stats|explain)$/;

function mayWrite({ name, body }: Message): boolean {
  const { $out, $merge } = listOf(body.pipeline).at(-1) ?? {};
  return !onlyReads.test(name) || ($out ?? $merge) !== undefined;
}

/** The open cursors that wait for changes, with the connection that has used each last. */
type Tails = Map<unknown, { readonly namespace: string; wire: Wire }>;

/** The databases that each statement names. */
const named = new WeakMap<Statement, readonly string[]>();

/** A stream of `admin` has the changes of all databases, and so has the log in `local`. */
function streamAmong(namespaces: readonly string[], database: string): string | undefined {
  const found = namespaces.find((one) => [database, 'admin', 'local'].includes(one.split('.')[0]!));
  return found && `a change stream or tailable cursor on ${found.replace(/\.\$cmd.*/, '')}`;
}

class MongoWire implements Wire {
  id = 0;
  isOpaque = false;
  result = '';
  /** The sessions that have an open transaction, which may use any connection. */
  readonly #transactions: Set<string>;
  readonly #messages = new WeakMap<Statement, Message>();
  readonly #owed = new Set<number>();
  readonly #tailing: Tails;
  /** The messages that open or continue such a cursor, with its id if that is known. */
  readonly #usesTail = new Map<number, unknown>();
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  #session = '';

  constructor(transactions: Set<string>, tailing: Tails) {
    this.#transactions = transactions;
    this.#tailing = tailing;
  }

  get isBusy(): boolean {
    return this.#owed.size > 0;
  }

  get isInTransaction(): boolean {
    return this.#transactions.has(this.#session);
  }

  split(bytes: Buffer): readonly Statement[] {
    this.#fromClient.add(bytes);
    return [...messagesOf(this.#fromClient)].map((message) => {
      this.isOpaque ||= message.opacity !== undefined;
      const isStatement = !this.isOpaque && !isChore(message) && !this.#waitsOnPurpose(message);
      const statement: Statement = {
        bytes: message.bytes,
        text: isStatement ? described(message, () => '?') : undefined,
        mayWrite: isStatement && mayWrite(message),
        database: isStatement ? databasesOf(message).findLast((name) => name !== '*') : undefined,
      };
      this.#messages.set(statement, message);
      if (statement.mayWrite) named.set(statement, databasesOf(message));
      return statement;
    });
  }

  sent(statement: Statement): void {
    const message = this.#messages.get(statement)!;
    const { id, body, hasMoreToCome } = message;
    if (!hasMoreToCome && !this.#waitsOnPurpose(message)) this.#owed.add(id);
    this.#followTail(message);
    this.#session = JSON.stringify(body.lsid) ?? '';
    if (body.autocommit === false && !endsTransaction(message))
      this.#transactions.add(this.#session);
    else this.#transactions.delete(this.#session);
    this.result = '';
  }

  received(bytes: Buffer): Buffer {
    this.#fromServer.add(bytes);
    for (const reply of messagesOf(this.#fromServer)) {
      const { connectionId, cursor } = reply.body;
      if (typeof connectionId === 'number') this.id = connectionId;
      if (this.#usesTail.has(reply.responseTo)) this.#noteTail(reply.responseTo, Object(cursor));
      if (!this.#owed.delete(reply.responseTo)) continue;
      // The message of an error may quote a value.
      const { error, count } = outcomeOf(reply);
      this.result = error
        ? `error: ${error.code === 11_000 ? 'DuplicateKey' : error.code}`
        : counted(count);
    }
    return bytes;
  }

  changeStream(database: string): string | undefined {
    const tails = [...this.#tailing.values()].filter(({ wire }) => wire === this);
    return streamAmong(
      tails.map(({ namespace }) => namespace),
      database,
    );
  }

  #followTail({ id, name, body }: Message): void {
    const continued = this.#tailing.get(body.getMore);
    if (continued !== undefined) continued.wire = this;
    if (continued || body.tailable || listOf(body.pipeline)[0]?.$changeStream)
      this.#usesTail.set(id, body.getMore);
    if (name === 'killCursors')
      for (const cursor of [body.cursors].flat()) this.#tailing.delete(cursor);
  }

  /** A cursor has ended if the answer is an error, or gives it the id 0. */
  #noteTail(messageId: number, { id, ns }: { id?: unknown; ns?: string }): void {
    const known = this.#usesTail.get(messageId);
    this.#usesTail.delete(messageId);
    if (!id) this.#tailing.delete(known);
    else if (known === undefined) this.#tailing.set(id, { namespace: String(ns), wire: this });
  }

  /** A driver's monitor, or a change stream. */
  #waitsOnPurpose({ name, body }: Message): boolean {
    return 'maxAwaitTimeMS' in body || (name === 'getMore' && this.#tailing.has(body.getMore));
  }
}

export function mongoAdapter(url: string): Adapter<SavedDocuments> {
  const admin = new MongoAdmin(url);
  const transactions = new Set<string>();
  const tailing: Tails = new Map();
  const rehearsed = new Set<string>();
  const checksums = new WeakMap<SavedDocuments, Checksums>();
  const refuse = (error: Error): Promise<never> => Promise.reject(new Refusal(reasonOf(error)));
  return {
    name: 'MongoDB',
    address: admin.address,
    database: admin.database,
    wire: () => new MongoWire(transactions, tailing),
    server: async () => openMongo(url, true),
    // A connection belongs to no database.
    clientPorts: async () => [],
    areWaiting: (ids) => admin.areWaiting(ids),
    save: () => saveDocuments(admin).catch(refuse),
    namedDatabases: (statement) => named.get(statement)?.filter((name) => name !== '*') ?? [],
    lastingEffect(before, { definitions }) {
      const [name] =
        [...before.definitions].find(([key, old]) => definitions.get(key) !== old) ?? [];
      return lasting(name && `the definition of ${name}`);
    },
    // A server before version 4.2 does not list cursors. The wires still know those of the service.
    changeStream: async () =>
      streamAmong(await admin.tailedNamespaces().catch(() => []), admin.database),
    async rehearse(state) {
      await rehearseDocuments(admin, state, rehearsed).catch(refuse);
      checksums.set(state, await checksumsOf(admin).catch(refuse));
    },
    restore: (state) => restoreDocuments(admin, state).catch(refuse),
    reorder: (state) => dropNewCollections(admin, state),
    verify: async (state) =>
      requireSame(checksums.get(state)!, await checksumsOf(admin).catch(refuse)),
    release: () => admin.close(),
  };
}
