/**
 * Follows one connection to PostgreSQL. https://www.postgresql.org/docs/current/protocol-flow.html
 */
import { postgresErrorText } from '../../services/databases/error-text.ts';
import { mayWrite } from '../../services/databases/postgres-commit.ts';
import {
  messagesOf,
  startupOf,
  stringsOf,
  sync,
  typeOf,
} from '../../services/databases/postgres-messages.ts';
import { Backlog } from '../../services/databases/server.ts';
import { statementsOf, type Token, unquoted } from '../../services/databases/sql-text.ts';
import type { Statement, Wire } from './adapter.ts';

/** The codes of SSLRequest and GSSENCRequest. */
const encryptionRequests = [80_877_103, 80_877_104];
/** AuthenticationOk and AuthenticationSASLFinal, after which the server goes on by itself. */
const finalAuthentication = [0, 12];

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
  id = 0;
  isInTransaction = false;
  isOpaque = false;
  result = '';
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  readonly #prepared = new Map<string, string>();
  /** The types of the messages in each statement. */
  readonly #types = new WeakMap<Statement, string>();
  #batch: Buffer[] = [];
  #database: string | undefined;
  #asksForEncryption = false;
  /** The ReadyForQuery messages that the server owes. */
  #readiesLeft = 0;
  /** A statement that ends in Flush has no ReadyForQuery, so its answers are counted. */
  #answersLeft = 0;
  /** The server waits for a password, or for the data of a COPY. */
  #needsInput = false;
  /** An extended query has begun and has had no Sync yet, so a Sync would commit it. */
  #isUnfinished = false;
  /** Whether notifications are withheld now, and from the next ReadyForQuery on. */
  #isMuted = false;
  #willBeMuted = false;
  /** The next ReadyForQuery answers a Sync of Lockstep's own. */
  #awaitsOwnReady = false;

  get isBusy(): boolean {
    return !this.isOpaque && !this.#needsInput && this.#readiesLeft + this.#answersLeft > 0;
  }

  split(bytes: Buffer): readonly Statement[] {
    const statements: Statement[] = [];
    this.#fromClient.add(bytes);
    for (const message of messagesOf(this.#fromClient)) {
      this.#batch.push(message);
      // Parse, Bind, Describe, Execute and Close wait for the message that asks for an answer.
      if (!'PBDEC'.includes(typeOf(message))) statements.push(this.#join(this.#batch.splice(0)));
    }
    return statements;
  }

  sent(statement: Statement): void {
    const types = this.#types.get(statement)!;
    const { bytes } = statement;
    if (types !== 'd') this.#needsInput = false;
    if (types === '\0') {
      this.#asksForEncryption = encryptionRequests.includes(bytes.readInt32BE(4));
      this.#readiesLeft = startupOf(bytes) === undefined ? 0 : 1;
    } else if (/[QSF]$/.test(types)) this.#readiesLeft++;
    else if (types.endsWith('H')) this.#answersLeft += types.length - 1;
    if (statement.text !== undefined) this.result = '';
    if (/[QSHX]$/.test(types)) this.#isUnfinished = !/[QS]$/.test(types);
  }

  /** The server sends all pending notifications before it answers a Sync outside a transaction. */
  setMuted(database: string, isMuted: boolean): Buffer | undefined {
    if (database !== this.#database || isMuted === this.#willBeMuted) return undefined;
    this.#willBeMuted = isMuted;
    const isAtRest = this.#readiesLeft === 0 && !this.#isUnfinished && !this.isInTransaction;
    if (this.isOpaque || !isAtRest) {
      this.#isMuted ||= isMuted;
      return undefined;
    }
    this.#awaitsOwnReady = true;
    this.#readiesLeft++;
    return sync;
  }

  received(bytes: Buffer): Buffer {
    if (this.#asksForEncryption) {
      this.#asksForEncryption = false;
      this.isOpaque = typeOf(bytes) !== 'N';
      return bytes;
    }
    this.#fromServer.add(bytes);
    const forClient: Buffer[] = [];
    for (const message of messagesOf(this.#fromServer)) {
      const type = typeOf(message);
      const isWithheld = (type === 'A' && this.#isMuted) || (type === 'Z' && this.#awaitsOwnReady);
      if (!isWithheld) forClient.push(message);
      this.#read(type, message);
    }
    return Buffer.concat(forClient);
  }

  #read(type: string, message: Buffer): void {
    if (type === 'K') this.id = message.readInt32BE(5);
    if (type === 'G' || (type === 'R' && !finalAuthentication.includes(message.readInt32BE(5))))
      this.#needsInput = true;
    if ('123TnCIs'.includes(type)) this.#answersLeft = Math.max(0, this.#answersLeft - 1);
    if (type === 'E' || type === 'Z') this.#answersLeft = 0;
    if (type === 'E') {
      const fields = Object.fromEntries(stringsOf(message).map((one) => [one[0], one.slice(1)]));
      const error = { message: fields.M ?? '', code: fields.C, routine: fields.R };
      this.result = `error: ${postgresErrorText(error)}`;
    }
    const count = type === 'C' && / (\d+)$/.exec(stringsOf(message)[0]!)?.[1];
    if (count) this.result = count === '1' ? '1 row' : `${count} rows`;
    if (type !== 'Z') return;
    this.#readiesLeft = Math.max(0, this.#readiesLeft - 1);
    this.isInTransaction = String.fromCharCode(message[5]!) !== 'I';
    this.#awaitsOwnReady = false;
    if (!this.isInTransaction) this.#isMuted = this.#willBeMuted;
  }

  #join(batch: readonly Buffer[]): Statement {
    this.#database ??= startupOf(batch[0]!)?.database;
    const all = batch.flatMap((message) => statementsOf(this.#sqlOf(message)));
    const statement: Statement = {
      bytes: Buffer.concat(batch),
      text: all.length === 0 ? undefined : all.map(withoutValues).join('; '),
      mayWrite: all.some((tokens) => mayWrite(tokens) || tokens[0]!.word === 'copy'),
      database: this.#database,
    };
    this.#types.set(statement, batch.map(typeOf).join(''));
    return statement;
  }

  /** The SQL that a Query or a Bind runs. */
  #sqlOf(message: Buffer): string {
    const type = typeOf(message);
    const [first = '', second = ''] = 'QPB'.includes(type) ? stringsOf(message, 2) : [];
    if (type === 'P') this.#prepared.set(first, second);
    if (type === 'B') return this.#prepared.get(second) ?? `execute ${second}`;
    return type === 'Q' ? first : '';
  }
}
