/** The adapter for MongoDB. */
import { openMongo } from '../../services/databases/mongodb.ts';
import { MongoAdmin } from '../../services/databases/mongodb-admin.ts';
import {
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

class MongoWire implements Wire {
  id = 0;
  isOpaque = false;
  result = '';
  /** The sessions that have an open transaction, which may use any connection. */
  readonly #transactions: Set<string>;
  readonly #messages = new WeakMap<Statement, Message>();
  readonly #owed = new Set<number>();
  /** The open cursors that wait for changes. */
  readonly #tailing: Set<unknown>;
  readonly #opensTail = new Set<number>();
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  #session = '';

  constructor(transactions: Set<string>, tailing: Set<unknown>) {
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
      return statement;
    });
  }

  sent(statement: Statement): void {
    const message = this.#messages.get(statement)!;
    const { id, body, hasMoreToCome } = message;
    if (!hasMoreToCome && !this.#waitsOnPurpose(message)) this.#owed.add(id);
    if (body.tailable || listOf(body.pipeline)[0]?.$changeStream) this.#opensTail.add(id);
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
      if (this.#opensTail.delete(reply.responseTo)) this.#tailing.add(Object(cursor).id);
      if (!this.#owed.delete(reply.responseTo)) continue;
      // The message of an error may quote a value.
      const { error, count } = outcomeOf(reply);
      this.result = error
        ? `error: ${error.code === 11_000 ? 'DuplicateKey' : error.code}`
        : counted(count);
    }
    return bytes;
  }

  /** A driver's monitor, or a change stream. */
  #waitsOnPurpose({ name, body }: Message): boolean {
    return 'maxAwaitTimeMS' in body || (name === 'getMore' && this.#tailing.has(body.getMore));
  }
}

export function mongoAdapter(url: string): Adapter<SavedDocuments> {
  const admin = new MongoAdmin(url);
  const transactions = new Set<string>();
  const tailing = new Set<unknown>();
  const refuse = (error: Error): Promise<never> =>
    Promise.reject(
      error instanceof Refusal
        ? error
        : new Refusal(`MongoDB says: ${error.message.replace(/ dup key: .*/s, '')}`),
    );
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
    rehearse: () => rehearseDocuments(admin).catch(refuse),
    restore: (state) => restoreDocuments(admin, state).catch(refuse),
    release: () => admin.close(),
  };
}
