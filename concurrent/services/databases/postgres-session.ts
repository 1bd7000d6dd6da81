/**
 * Follows PostgreSQL's frontend/backend protocol far enough to know where a request and its answer end, and to describe
 * them. Authentication passes through. https://www.postgresql.org/docs/current/protocol-flow.html
 */
import type { Address } from '../network.ts';
import { excerpt } from '../world.ts';
import { type Backlog, type Request, type RunContext, requireNamed, Session } from './server.ts';

export interface Settings {
  /** The user of the test's URL, if it is a superuser. */
  superuser: string | undefined;
  /** The name of a timeout that the server or a client has set. */
  realTimeout: string | undefined;
}

/** The codes of SSLRequest and GSSENCRequest. */
const encryptionRequests = [80_877_103, 80_877_104];
const cancelRequest = 80_877_102;
/** AuthenticationOk and AuthenticationSASLFinal, after which the server goes on by itself. */
const finalAuthentication = [0, 12];
const sync = Buffer.from('S\0\0\0\x04');

const typeOf = (message: Buffer): string => String.fromCharCode(message[0]!);
const stringsOf = (message: Buffer, count?: number): string[] =>
  message.toString('utf8', 5).split('\0', count);

/** Only the first messages of a client have no type. They begin with the high byte of their length, which is 0. */
function* messagesOf(backlog: Backlog): Generator<Buffer> {
  for (let { bytes } = backlog; bytes.length >= 5; { bytes } = backlog) {
    const length = bytes[0] === 0 ? Math.max(8, bytes.readUInt32BE(0)) : 1 + bytes.readUInt32BE(1);
    if (bytes.length < length) return;
    yield backlog.take(length);
  }
}

/** The counted list of values in a Bind or a DataRow. */
function valuesAt(message: Buffer, start: number): readonly string[] {
  let at = start + 2;
  return Array.from({ length: message.readUInt16BE(start) }, () => {
    const length = message.readInt32BE(at);
    at += 4 + Math.max(length, 0);
    return length < 0 ? 'null' : excerpt(message.subarray(at - length, at), 20);
  });
}

/** A long statement loses its list of columns first, and then its middle. */
function shortened(sql: string): string {
  const line = excerpt(sql.replace(/"(\w+)"/g, '$1'), Infinity).replace(/;$/, '');
  const brief = line.length <= 60 ? line : line.replace(/^(select) .*? (from )/i, '$1 ... $2');
  return brief.length <= 60 ? brief : `${brief.slice(0, 34)}...${brief.slice(-23)}`;
}

export class PostgresSession extends Session {
  readonly #settings: Settings;
  readonly #run: RunContext;
  readonly #prepared = new Map<string, string>();
  #batch: Buffer[] = [];
  /** A request that ends in Flush has no ReadyForQuery, so its answers are counted. */
  #answersLeft = Infinity;
  /** After an error the server ignores everything up to the next Sync. */
  #hasFailed = false;
  #isReady = false;
  #isListening = false;
  #isPolling = false;
  #rows = 0;

  constructor(address: Address, settings: Settings, run: RunContext) {
    super(address);
    this.#run = run;
    this.#settings = settings;
  }

  split(backlog: Backlog): readonly Request[] {
    const requests: Request[] = [];
    for (const message of messagesOf(backlog)) {
      this.#batch.push(message);
      // Parse, Bind, Describe, Execute, Close and CopyData wait for the message that asks for an answer.
      if ('PBDECd'.includes(typeOf(message))) continue;
      const batch = this.#batch.splice(0);
      const sql = batch.flatMap((one) => this.#statementOf(one) ?? []).join('; ');
      this.#isListening ||= /\blisten\b/i.test(sql);
      this.#settings.realTimeout ??= /\b(lock|statement|transaction|idle_in_\w+)_timeout/i.exec(
        message[0] === 0 ? String(message) : sql,
      )?.[0];
      requests.push({
        text: sql === '' ? undefined : shortened(sql),
        start: () => this.#start(batch),
      });
    }
    return requests;
  }

  poll(): void {
    this.#isPolling = this.#isListening && this.#isReady;
    if (this.#isPolling) this.send(sync);
  }

  protected read(backlog: Backlog): void {
    for (const message of messagesOf(backlog)) {
      const type = typeOf(message);
      if (type !== 'Z' || !this.#isPolling) this.output.push(message);
      if (type === 'K') this.id = message.readInt32BE(5);
      if (type === 'E' || type === 'Z') this.#hasFailed = type === 'E';
      if ('123TnCIs'.includes(type)) this.#answersLeft--;
      this.#isReady ||= type === 'Z';
      this.#summarise(type, message);
      const needsInput =
        type === 'G' || (type === 'R' && !finalAuthentication.includes(message.readInt32BE(5)));
      if (type === 'Z' || needsInput || this.#isFlushed) this.complete();
    }
  }

  get #isFlushed(): boolean {
    return this.#answersLeft === 0 || (this.#hasFailed && this.#answersLeft < Infinity);
  }

  #start(batch: readonly Buffer[]): void {
    const last = batch.at(-1)!;
    if (last[0] === 0 && encryptionRequests.includes(last.readInt32BE(4)))
      return void this.output.push(Buffer.from('N'));
    this.#answersLeft = typeOf(last) === 'H' ? batch.length - 1 : Infinity;
    this.#isReady = false;
    this.#isPolling = false;
    this.#rows = 0;
    this.result = '';
    this.send(last[0] === 0 ? this.#startup(last) : Buffer.concat(batch));
    if (this.#isFlushed) this.complete();
  }

  /** The server looks for a deadlock after a second. Only a superuser may shorten that. */
  #startup(message: Buffer): Buffer {
    if (message.readInt32BE(4) === cancelRequest) return message;
    const pairs = message.toString('utf8', 8).matchAll(/([^\0]+)\0([^\0]*)\0/g);
    const { user = '', database } = Object.fromEntries([...pairs].map((pair) => pair.slice(1)));
    requireNamed(this.#run.named, database || user);
    if (user !== this.#settings.superuser) return message;
    const longer = Buffer.concat([
      message.subarray(0, -1),
      Buffer.from('deadlock_timeout\x001\0\0'),
    ]);
    longer.writeInt32BE(longer.length);
    return longer;
  }

  #statementOf(message: Buffer): string | undefined {
    const type = typeOf(message);
    const [first = '', second = ''] = 'QPB'.includes(type) ? stringsOf(message, 2) : [];
    if (type === 'P') this.#prepared.set(first, second);
    if (type !== 'B') return type === 'Q' ? first : undefined;
    const formats = message.indexOf(0, message.indexOf(0, 5) + 1) + 1;
    const values = valuesAt(message, formats + 2 + 2 * message.readUInt16BE(formats));
    return this.#prepared.get(second)?.replace(/\$(\d+)/g, (name, at) => values[at - 1] ?? name);
  }

  #summarise(type: string, message: Buffer): void {
    if (type === 'E')
      this.result =
        stringsOf(message)
          .find((field) => field[0] === 'M')
          ?.slice(1) ?? '';
    if (type === 'D' && this.#rows++ < 8) this.result += `(${valuesAt(message, 5).join(', ')}) `;
    const count = type === 'C' && this.#rows === 0 && / (\d+)$/.exec(stringsOf(message)[0]!)?.[1];
    if (count) this.result = count === '1' ? '1 row' : `${count} rows`;
  }
}
