/**
 * Follows one connection to PostgreSQL. A message's type is one character, and a statement is a
 * batch of messages. See https://www.postgresql.org/docs/current/protocol-flow.html.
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

/** The types of the client's messages. A startup message has no type, and begins with a zero. */
const client = {
  startup: '\0',
  query: 'Q',
  functionCall: 'F',
  parse: 'P',
  bind: 'B',
  describe: 'D',
  execute: 'E',
  close: 'C',
  flush: 'H',
  sync: 'S',
  copyData: 'd',
  terminate: 'X',
};

/** The types of the server's messages. */
const server = {
  authentication: 'R',
  backendKeyData: 'K',
  commandComplete: 'C',
  copyInResponse: 'G',
  error: 'E',
  notification: 'A',
  readyForQuery: 'Z',
};

/** The messages of an extended query, which wait for a later message that asks for an answer. */
const batchedTypes = [client.parse, client.bind, client.describe, client.execute, client.close];
/** The messages that the server answers with a ReadyForQuery. */
const typesThatGetReady = [client.query, client.sync, client.functionCall];
/**
 * The messages that end the answer to one batched message: ParseComplete, BindComplete,
 * CloseComplete, RowDescription, NoData, CommandComplete, EmptyQueryResponse and PortalSuspended.
 */
const answerTypes = '123TnCIs';
/** The server's answer if it declines to encrypt the connection. */
const noEncryption = 'N';
/** The status in a ReadyForQuery if no transaction is open. */
const idleStatus = 'I';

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
  id = 0;
  isInTransaction = false;
  isOpaque = false;
  result = '';
  readonly #fromClient = new Backlog();
  readonly #fromServer = new Backlog();
  /** The SQL of the prepared statements, by their names. */
  readonly #prepared = new Map<string, string>();
  /** The types of the messages in each statement. */
  readonly #types = new WeakMap<Statement, string>();
  /** The client's messages that do not yet make a whole statement. */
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
      if (!batchedTypes.includes(typeOf(message)))
        statements.push(this.#join(this.#batch.splice(0)));
    }
    return statements;
  }

  sent(statement: Statement): void {
    const types = this.#types.get(statement)!;
    const { bytes } = statement;
    const lastType = types.at(-1)!;
    if (types !== client.copyData) this.#needsInput = false;
    if (types === client.startup) {
      this.#asksForEncryption = encryptionRequests.includes(bytes.readInt32BE(4));
      this.#readiesLeft = startupOf(bytes) === undefined ? 0 : 1;
    } else if (typesThatGetReady.includes(lastType)) this.#readiesLeft++;
    else if (lastType === client.flush) this.#answersLeft += types.length - 1;
    if (statement.text !== undefined) this.result = '';
    if (lastType === client.query || lastType === client.sync) this.#isUnfinished = false;
    if (lastType === client.flush || lastType === client.terminate) this.#isUnfinished = true;
  }

  /**
   * Returns a Sync if the connection is at rest, because the server sends all pending notifications
   * before it answers that. Otherwise muting begins at once, and ends at the next ReadyForQuery
   * outside a transaction.
   */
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

  /** Updates the state of the connection for one message of the server. */
  #read(type: string, message: Buffer): void {
    if (answerTypes.includes(type)) this.#answersLeft = Math.max(0, this.#answersLeft - 1);
    switch (type) {
      case server.backendKeyData:
        this.id = message.readInt32BE(5);
        break;
      case server.authentication:
        if (!finalAuthentication.includes(message.readInt32BE(5))) this.#needsInput = true;
        break;
      case server.copyInResponse:
        this.#needsInput = true;
        break;
      case server.commandComplete:
        this.#readCompletion(message);
        break;
      case server.error:
        this.#readError(message);
        break;
      case server.readyForQuery:
        this.#readReady(message);
    }
  }

  /** Takes the number of rows from the end of a tag such as `UPDATE 3`. */
  #readCompletion(message: Buffer): void {
    const count = / (\d+)$/.exec(stringsOf(message)[0]!)?.[1];
    if (count) this.result = count === '1' ? '1 row' : `${count} rows`;
  }

  #readError(message: Buffer): void {
    // After an error, the server skips the rest of the batch.
    this.#answersLeft = 0;
    // Each field begins with a letter that names it.
    const fields = Object.fromEntries(stringsOf(message).map((text) => [text[0], text.slice(1)]));
    const error = { message: fields.M ?? '', code: fields.C, routine: fields.R };
    this.result = `error: ${postgresErrorText(error)}`;
  }

  #readReady(message: Buffer): void {
    this.#answersLeft = 0;
    this.#readiesLeft = Math.max(0, this.#readiesLeft - 1);
    this.isInTransaction = String.fromCharCode(message[5]!) !== idleStatus;
    this.#awaitsOwnReady = false;
    if (!this.isInTransaction) this.#isMuted = this.#willBeMuted;
  }

  #join(batch: readonly Buffer[]): Statement {
    this.#database ??= startupOf(batch[0]!)?.database;
    const sqlStatements = batch.flatMap((message) => statementsOf(this.#readSql(message)));
    const statement: Statement = {
      bytes: Buffer.concat(batch),
      text: sqlStatements.length === 0 ? undefined : sqlStatements.map(withoutValues).join('; '),
      mayWrite: sqlStatements.some((tokens) => mayWrite(tokens) || tokens[0]!.word === 'copy'),
      database: this.#database,
    };
    this.#types.set(statement, batch.map(typeOf).join(''));
    return statement;
  }

  /**
   * Returns the SQL that a Query or a Bind runs. The SQL of a Parse is kept for its later Binds.
   */
  #readSql(message: Buffer): string {
    const type = typeOf(message);
    // A Query holds SQL, a Parse holds a name and SQL, and a Bind holds a portal and that name.
    const hasStrings = [client.query, client.parse, client.bind].includes(type);
    const [first = '', second = ''] = hasStrings ? stringsOf(message, 2) : [];
    if (type === client.parse) this.#prepared.set(first, second);
    if (type === client.bind) return this.#prepared.get(second) ?? `execute ${second}`;
    return type === client.query ? first : '';
  }
}
