/** A connection to PostgreSQL as the proxy sees it. It can withhold notifications. */
import { postgresErrorText } from '../../services/databases/error-text.ts';
import { type Halves, halvesOf, mayWrite } from '../../services/databases/postgres-commit.ts';
import { messagesOf, startupOf, sync, typeOf } from '../../services/databases/postgres-messages.ts';
import {
  asksForEncryption,
  type Batch,
  client,
  errorOf,
  noEncryption,
  PostgresProtocol,
  rowCountOf,
  server,
} from '../../services/databases/postgres-protocol.ts';
import { Backlog } from '../../services/databases/server.ts';
import { statementsOf, type Token, unquoted } from '../../services/databases/sql-text.ts';
import type { Counts, Divided, Statement, Wire } from './adapter.ts';
import { RowCounter } from './postgres-counts.ts';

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

/**
 * The texts of statements that may decide what to write by reading rows which they do not lock: a
 * write with a subquery, a MERGE, or a call of a procedure or of a function of the user's.
 */
const readsAndWrites = [
  /^(?=.*\bselect\b).*(\b(insert|delete)\b|(?<!\b(for|key) )\bupdate\b)/is,
  /^(call|do|execute|merge)\b/i,
  /^select (\* from )?(?!pg_|nextval|set_config)[\w."]+ ?\([^()]*\)( as \w+)?$/i,
];

export class PostgresWire implements Wire {
  isOpaque = false;
  result = '';
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  readonly #protocol = new PostgresProtocol();
  readonly #counter = new RowCounter();
  readonly #batches = new WeakMap<Statement, Batch>();
  #database: string | undefined;
  #asksForEncryption = false;
  /** Whether notifications are withheld now, and from the next ReadyForQuery on. */
  #isMuted = false;
  #willBeMuted = false;
  /** The next ReadyForQuery answers a Sync of Lockstep's own. */
  #awaitsOwnReady = false;

  /** The statement whose commit is sent separately, with the server's answers to both halves. */
  #divided: { readonly halves: Halves; readonly answers: Buffer[][] } | undefined;

  get id(): number {
    return this.#protocol.id;
  }

  get isInTransaction(): boolean {
    return this.#protocol.status !== 'idle' || this.#divided !== undefined;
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
    if (statement.text === undefined) return;
    this.result = '';
    this.#counter.noteStatement();
  }

  divide(statement: Statement): Divided | undefined {
    const isAtRest = this.#protocol.isReady && !this.isInTransaction;
    if (!isAtRest || !readsAndWrites.some((form) => form.test(statement.text!))) return undefined;
    const { messages, executions } = this.#batches.get(statement)!;
    const halves = halvesOf(
      messages,
      executions.map(({ sql }) => sql),
    );
    if (halves === undefined) return undefined;
    const answers: Buffer[][] = [[]];
    this.#divided = { halves, answers };
    return {
      uncommitted: this.#withMessages(statement, halves.first),
      commit: () => {
        const hasFailed = answers[0]!.some((message) => typeOf(message) === server.error);
        answers.push([]);
        const commit = { ...statement, text: 'commit', mayWrite: false };
        return this.#withMessages(commit, [halves.second(hasFailed)]);
      },
    };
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

  flushCounts(database: string, next?: Statement): Buffer | undefined {
    if (database !== this.#database || this.isOpaque) return undefined;
    // Without bytes, the caller still waits for the answer.
    if (this.#counter.isFlushing) return Buffer.of();
    const isLast = !next || typeOf(next.bytes) === client.terminate;
    const isNeeded = isLast ? this.#counter.isUsed : this.#counter.isDue;
    if (!isNeeded || !this.#protocol.isReady || this.#protocol.status !== 'idle') return undefined;
    const messages = this.#counter.flush();
    this.#protocol.sent(messages);
    return Buffer.concat(messages);
  }

  takeCounts(database: string): Counts | undefined {
    return database === this.#database ? this.#counter.take() : new Map();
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
      const isOwnAnswer = this.#counter.isFlushing && type !== server.notification;
      if (!isMutedNotification && !isOwnReady && !isOwnAnswer)
        forClient.push(...this.#joined(message));
      if (isOwnAnswer) this.#protocol.received(message);
      else this.#read(type, message);
      this.#counter.received(message, this.id);
    }
    return Buffer.concat(forClient);
  }

  /** What the client gets for this message. It gets nothing until both halves are answered. */
  #joined(message: Buffer): readonly Buffer[] {
    if (this.#divided === undefined) return [message];
    const { halves, answers } = this.#divided;
    answers.at(-1)!.push(message);
    if (answers.length === 1 || typeOf(message) !== server.readyForQuery) return [];
    this.#divided = undefined;
    return halves.join(answers[0]!, answers[1]!);
  }

  #withMessages(original: Statement, messages: readonly Buffer[]): Statement {
    const statement = { ...original, bytes: Buffer.concat(messages) };
    this.#batches.set(statement, { messages, executions: [] });
    return statement;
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
