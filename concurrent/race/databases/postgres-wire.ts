/** A connection to PostgreSQL as the proxy sees it. It can withhold notifications. */
import { postgresErrorText } from '../../services/databases/error-text.ts';
import { mayWrite } from '../../services/databases/postgres-commit.ts';
import { messagesOf, startupOf, sync, typeOf } from '../../services/databases/postgres-messages.ts';
import {
  asksForEncryption,
  type Batch,
  errorOf,
  noEncryption,
  PostgresProtocol,
  rowCountOf,
  server,
} from '../../services/databases/postgres-protocol.ts';
import { Backlog } from '../../services/databases/server.ts';
import { statementsOf, type Token, unquoted } from '../../services/databases/sql-text.ts';
import type { Statement, Wire } from './adapter.ts';

/** The text of a statement, with `?` for each literal. A placeholder such as `$1` stays. */
function withoutValues(tokens: readonly Token[]): string {
  return tokens
    .map(({ text, start }, at) => {
      const before = tokens[at - 1];
      const isValue = unquoted(text) !== undefined || (/^\d/.test(text) && before?.text !== '$');
      return `${before && before.end < start ? ' ' : ''}${isValue ? '?' : text}`;
    })
    .join('');
}

export class PostgresWire implements Wire {
  isOpaque = false;
  result = '';
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  readonly #protocol = new PostgresProtocol();
  readonly #batches = new WeakMap<Statement, Batch>();
  #database: string | undefined;
  #asksForEncryption = false;
  /** Whether notifications are withheld now, and from the next ReadyForQuery on. */
  #isMuted = false;
  #willBeMuted = false;
  /** The next ReadyForQuery answers a Sync of Lockstep's own. */
  #awaitsOwnReady = false;

  get id(): number {
    return this.#protocol.id;
  }

  get isInTransaction(): boolean {
    return this.#protocol.status !== 'idle';
  }

  get isBusy(): boolean {
    return !this.isOpaque && this.#protocol.isBusy;
  }

  split(bytes: Buffer): readonly Statement[] {
    this.#fromClient.add(bytes);
    return this.#protocol.split(this.#fromClient).map((batch) => this.#statementOf(batch));
  }

  sent(statement: Statement): void {
    const { messages } = this.#batches.get(statement)!;
    this.#asksForEncryption = asksForEncryption(messages[0]!);
    this.#protocol.sent(messages);
    if (statement.text !== undefined) this.result = '';
  }

  /**
   * Returns a Sync if the connection is at rest, because the server sends all pending notifications
   * before it answers that. Otherwise muting begins at once, and ends at the next ReadyForQuery
   * outside a transaction.
   */
  setMuted(database: string, isMuted: boolean): Buffer | undefined {
    if (database !== this.#database || isMuted === this.#willBeMuted) return undefined;
    this.#willBeMuted = isMuted;
    const isAtRest = this.#protocol.isReady && !this.isInTransaction;
    if (this.isOpaque || !isAtRest) {
      this.#isMuted ||= isMuted;
      return undefined;
    }
    this.#awaitsOwnReady = true;
    this.#protocol.sent([sync]);
    return sync;
  }

  received(bytes: Buffer): Buffer {
    if (this.#asksForEncryption) {
      this.#asksForEncryption = false;
      this.isOpaque = typeOf(bytes) !== noEncryption;
      return bytes;
    }
    this.#fromServer.add(bytes);
    const forClient: Buffer[] = [];
    for (const message of messagesOf(this.#fromServer)) {
      const type = typeOf(message);
      const isMutedNotification = type === server.notification && this.#isMuted;
      const isOwnReady = type === server.readyForQuery && this.#awaitsOwnReady;
      if (!isMutedNotification && !isOwnReady) forClient.push(message);
      this.#read(type, message);
    }
    return Buffer.concat(forClient);
  }

  #read(type: string, message: Buffer): void {
    this.#protocol.received(message);
    if (type === server.commandComplete) this.result = rowCountOf(message) ?? this.result;
    if (type === server.error) this.result = `error: ${postgresErrorText(errorOf(message))}`;
    if (type !== server.readyForQuery) return;
    this.#awaitsOwnReady = false;
    if (!this.isInTransaction) this.#isMuted = this.#willBeMuted;
  }

  #statementOf(batch: Batch): Statement {
    this.#database ??= startupOf(batch.messages[0]!)?.database;
    const sqlStatements = batch.executions.flatMap(({ sql }) => statementsOf(sql));
    const statement: Statement = {
      bytes: Buffer.concat(batch.messages),
      text: sqlStatements.length === 0 ? undefined : sqlStatements.map(withoutValues).join('; '),
      mayWrite: sqlStatements.some((tokens) => mayWrite(tokens) || tokens[0]!.word === 'copy'),
      database: this.#database,
    };
    this.#batches.set(statement, batch);
    return statement;
  }
}
