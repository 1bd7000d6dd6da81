/**
 * The packets of the client/server protocol of MySQL and MariaDB, and the values in them.
 * https://dev.mysql.com/doc/dev/mysql-server/latest/PAGE_PROTOCOL.html
 */
import { excerpt, searchedBytes } from '../world.ts';
import type { Backlog } from './server.ts';

export interface Packet {
  /** With the headers. */
  readonly bytes: Buffer;
  readonly payload: Buffer;
  /** A command has the number 0, and every further packet of its exchange the next. */
  readonly sequence: number;
}

export const capabilities = {
  isMysql: 1,
  withDatabase: 8,
  compression: 0x20,
  tls: 0x800,
  countedPassword: 0x8000,
  longPassword: 1 << 21,
  noEof: 1 << 24,
  zstd: 1 << 26,
  attributes: 1 << 27,
} as const;

/** A payload of this length continues in the next packet. */
export const payloadMax = 0xff_ff_ff;

export function encodePacket(payload: Buffer): Buffer {
  const header = Buffer.alloc(4);
  header.writeUIntLE(payload.length, 0, 3);
  return Buffer.concat([header, payload]);
}

export function* packetsOf(backlog: Backlog): Generator<Packet> {
  for (;;) {
    const { bytes } = backlog;
    const parts: Buffer[] = [];
    let end = 0;
    do {
      const start = end + 4;
      if (bytes.length < start) return;
      end = start + bytes.readUIntLE(end, 3);
      if (bytes.length < end) return;
      parts.push(bytes.subarray(start, end));
    } while (parts.at(-1)!.length === payloadMax);
    const payload = parts.length === 1 ? parts[0]! : Buffer.concat(parts);
    yield { bytes: backlog.take(end), payload, sequence: bytes[3]! };
  }
}

/** Reads the fields of a payload. Beyond its end they are empty, and numbers are 0. */
export class Fields {
  readonly #payload: Buffer;
  #at: number;

  constructor(payload: Buffer, at = 0) {
    this.#payload = payload;
    this.#at = at;
  }

  get position(): number {
    return this.#at;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#payload.length;
  }

  bytes(length = this.#payload.length): Buffer {
    this.#at += length;
    return this.#payload.subarray(this.#at - length, this.#at);
  }

  integer(length: number): number {
    return this.bytes(length).reduceRight((sum, byte) => sum * 256 + byte, 0);
  }

  /** A length-encoded integer. It is -1 for the mark of NULL. */
  count(): number {
    const first = this.integer(1);
    if (first <= 0xfb) return first === 0xfb ? -1 : first;
    return this.integer([2, 3, 8][first - 0xfc] ?? 0);
  }

  counted(): Buffer | undefined {
    const length = this.count();
    return length < 0 ? undefined : this.bytes(length);
  }

  terminated(): string {
    const end = this.#payload.indexOf(0, this.#at);
    const text = String(this.bytes(end < 0 ? undefined : end - this.#at));
    this.#at++;
    return text;
  }
}

export interface Login {
  readonly flags: number;
  /** MariaDB's further capabilities. */
  readonly extended: number;
  readonly database: string | undefined;
}

/** A HandshakeResponse41, or an SSLRequest. */
export function loginOf(payload: Buffer): Login {
  const flags = new Fields(payload).integer(4);
  const fields = new Fields(payload, 28);
  const extended = fields.integer(4);
  fields.terminated();
  if (flags & capabilities.longPassword) fields.counted();
  else if (flags & capabilities.countedPassword) fields.bytes(fields.integer(1));
  else fields.terminated();
  const database = flags & capabilities.withDatabase ? fields.terminated() : '';
  return { flags, extended, database: database || undefined };
}

/** The login in these bytes, if they are one. It is the second packet if the first asks for TLS. */
export function loginIn(bytes: Buffer): Login | undefined {
  const isLogin =
    bytes.length > 36 &&
    bytes.readUIntLE(0, 3) === bytes.length - 4 &&
    [1, 2].includes(bytes[3]!) &&
    bytes.subarray(13, 32).every((byte) => byte === 0);
  return isLogin ? loginOf(bytes.subarray(4)) : undefined;
}

const integerBytes: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const floatType = 4;
const doubleType = 5;
const nullType = 6;
const dateTypes = [7, 10, 12];
const unsignedFlag = 0x8000;

/** A value is shortened later, when the name of its column tells whether it is a secret. */
export const textValue = (bytes: Buffer | undefined): string =>
  bytes === undefined ? 'null' : excerpt(bytes, searchedBytes);

/** The next value of the binary protocol, for the report. `type` includes the flag for unsigned. */
export function binaryValue(fields: Fields, type: number): string {
  const kind = type & 0xff;
  const padded = (length: number): Buffer => Buffer.concat([fields.bytes(length)], 8);
  if (kind in integerBytes) {
    const value = padded(integerBytes[kind]!).readBigUInt64LE();
    return String(type & unsignedFlag ? value : BigInt.asIntN(8 * integerBytes[kind]!, value));
  }
  if (kind === floatType) return String(padded(4).readFloatLE());
  if (kind === doubleType) return String(padded(8).readDoubleLE());
  if (kind === nullType) return 'null';
  if (!dateTypes.includes(kind)) return textValue(fields.counted());
  const date = new Fields(fields.counted() ?? Buffer.alloc(0));
  const [year, month, day, ...time] = [2, 1, 1, 1, 1, 1].map((length) =>
    String(date.integer(length)).padStart(2, '0'),
  );
  return `${year}-${month}-${day} ${time.join(':')}`;
}

export const isSet = (bitmap: Buffer, bit: number): boolean =>
  ((bitmap[bit >> 3] ?? 0) & (1 << (bit & 7))) !== 0;
