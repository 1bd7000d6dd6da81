/**
 * Follows one connection to PostgreSQL: where each request and its answer end, and what they say.
 * It does no I/O and changes no byte, so `env.database` and `lockstep race` share it.
 * https://www.postgresql.org/docs/current/protocol-flow.html
 */
import { messagesOf, startupOf, stringsOf, typeOf } from './postgres-messages.ts';
import type { Backlog } from './server.ts';

/** The types of the client's messages. A startup message has no type, and begins with a zero. */
export const client = {
  startup: '\0',
  password: 'p',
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
  copyDone: 'c',
  copyFail: 'f',
  terminate: 'X',
};

/** The types of the server's messages. */
export const server = {
  authentication: 'R',
  backendKeyData: 'K',
  commandComplete: 'C',
  copyInResponse: 'G',
  rowDescription: 'T',
  dataRow: 'D',
  error: 'E',
  notification: 'A',
  readyForQuery: 'Z',
};

/** The server's answer if it declines to encrypt the connection. */
export const noEncryption = 'N';

/** The codes of SSLRequest and GSSENCRequest. */
const encryptionRequests = [80_877_103, 80_877_104];
/** AuthenticationOk and AuthenticationSASLFinal, after which the server goes on by itself. */
const finalAuthentication = [0, 12];
/** The messages of an extended query, which wait for a later message that asks for an answer. */
const batchedTypes = [client.parse, client.bind, client.describe, client.execute, client.close];
/** The messages that the server answers with a ReadyForQuery. */
const typesThatGetReady = [client.query, client.sync, client.functionCall];
const copyTypes = [client.copyData, client.copyDone, client.copyFail];
/**
 * The messages that end the answer to one batched message: ParseComplete, BindComplete,
 * CloseComplete, RowDescription, NoData, CommandComplete, EmptyQueryResponse and PortalSuspended.
 */
const answerTypes = '123TnCIs';
/** The letters in a ReadyForQuery. */
const statuses = { I: 'idle', T: 'in a transaction', E: 'in a failed transaction' } as const;

/** The SQL that a Query or a Bind runs. */
export interface Execution {
  readonly sql: string;
  readonly message: Buffer;
}

/** The client's messages up to one after which it may expect an answer. */
export interface Batch {
  readonly messages: readonly Buffer[];
  readonly executions: readonly Execution[];
}

export const asksForEncryption = (message: Buffer): boolean =>
  typeOf(message) === client.startup && encryptionRequests.includes(message.readInt32BE(4));

/** The number of rows at the end of a CommandComplete such as `UPDATE 3`, for the report. */
export function rowCountOf(message: Buffer): string | undefined {
  const count = / (\d+)$/.exec(stringsOf(message)[0]!)?.[1];
  return count && (count === '1' ? '1 row' : `${count} rows`);
}

/** The fields of an ErrorResponse. Each begins with a letter that names it. */
export function errorOf(message: Buffer): { message: string; code?: string; routine?: string } {
  const fields = Object.fromEntries(stringsOf(message).map((text) => [text[0], text.slice(1)]));
  return { message: fields.M ?? '', code: fields.C, routine: fields.R };
}

export class PostgresProtocol {
  /** The server's number for the connection. */
  id = 0;
  /** From the last ReadyForQuery. */
  status: (typeof statuses)[keyof typeof statuses] = 'idle';
  /** Whether a ReadyForQuery has answered all requests, so that a Sync would change nothing. */
  isReady = false;
  /** The SQL of the prepared statements, by their names. */
  readonly #prepared = new Map<string, string>();
  /** The client's messages that do not yet make a whole batch. */
  readonly #messages: Buffer[] = [];
  /** The types of the messages that the server has yet to answer, in order. */
  #owed: string[] = [];
  /** The server waits for a password, or for the data of a COPY. */
  #needsInput = false;
  /** After an error in an extended query, the server ignores everything up to the next Sync. */
  #isSkipping = false;

  /** Whether the server owes an answer that it can give without the client. */
  get isBusy(): boolean {
    return this.#owed.length > 0 && !this.#needsInput;
  }

  /** Takes the whole batches from what the client has sent. */
  split(backlog: Backlog): readonly Batch[] {
    const batches: Batch[] = [];
    for (const message of messagesOf(backlog)) {
      this.#messages.push(message);
      if (batchedTypes.includes(typeOf(message))) continue;
      const messages = this.#messages.splice(0);
      batches.push({ messages, executions: messages.flatMap((one) => this.#executionOf(one)) });
    }
    return batches;
  }

  /** Notes messages that go to the server. */
  sent(messages: readonly Buffer[]): void {
    for (const message of messages) {
      const type = typeOf(message);
      // During a COPY, the server ignores a Sync and a Flush.
      const isIgnored = [client.sync, client.flush, client.copyData].includes(type);
      if (this.#needsInput && isIgnored) continue;
      this.#needsInput = false;
      if (!copyTypes.includes(type)) this.isReady = false;
      if (type === client.sync) this.#isSkipping = false;
      const isAnswered = batchedTypes.includes(type) || typesThatGetReady.includes(type);
      if ((isAnswered && !this.#isSkipping) || startupOf(message)) this.#owed.push(type);
    }
  }

  /** Notes one message of the server. */
  received(message: Buffer): void {
    const type = typeOf(message);
    const isExtended = batchedTypes.includes(this.#owed[0] ?? '');
    if (type === server.readyForQuery) this.#readReady(message);
    else if (type === server.backendKeyData) this.id = message.readInt32BE(5);
    else if (type === server.authentication)
      this.#needsInput = !finalAuthentication.includes(message.readInt32BE(5));
    else if (type === server.copyInResponse) {
      this.#needsInput = true;
      while (this.#owed[1] === client.sync) this.#owed.splice(1, 1);
    } else if (type === server.error) {
      this.#needsInput = false;
      if (isExtended) this.#skipToSync();
    } else if (isExtended && answerTypes.includes(type)) this.#owed.shift();
  }

  #skipToSync(): void {
    const at = this.#owed.indexOf(client.sync);
    this.#isSkipping = at < 0;
    this.#owed = this.#isSkipping ? [] : this.#owed.slice(at);
  }

  #readReady(message: Buffer): void {
    this.#owed.splice(0, this.#owed.findIndex((type) => !batchedTypes.includes(type)) + 1);
    this.status = statuses[String.fromCharCode(message[5]!) as keyof typeof statuses];
    this.isReady = this.#owed.length === 0;
  }

  /** The SQL of a Parse is kept for its later Binds. */
  #executionOf(message: Buffer): readonly Execution[] {
    const type = typeOf(message);
    if (![client.query, client.parse, client.bind].includes(type)) return [];
    // A Query holds SQL, a Parse holds a name and SQL, and a Bind holds a portal and that name.
    const [first = '', second = ''] = stringsOf(message, 2);
    if (type === client.query) return [{ sql: first, message }];
    if (type === client.bind)
      return [{ sql: this.#prepared.get(second) ?? `execute ${second}`, message }];
    this.#prepared.set(first, second);
    return [];
  }
}
