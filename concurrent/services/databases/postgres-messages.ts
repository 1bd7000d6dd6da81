/**
 * The framing of PostgreSQL's messages.
 * https://www.postgresql.org/docs/current/protocol-message-formats.html
 */
import { excerpt, searchedBytes } from '../world.ts';
import type { Backlog } from './server.ts';

/** The body is in Latin-1, which keeps the bytes of any encoding. */
export function encode(type: string, body = ''): Buffer {
  const message = Buffer.from(`${type}\0\0\0\0${body}`, 'latin1');
  message.writeInt32BE(body.length + 4, type.length);
  return message;
}

export const sync = encode('S');
export const flush = encode('H');

export const typeOf = (message: Buffer): string => String.fromCharCode(message[0]!);

export const bodyOf = (message: Buffer): string => message.toString('latin1', 5);

export const stringsOf = (message: Buffer, count?: number): string[] =>
  message.toString('utf8', 5).split('\0', count);

/** Parse, Bind, Describe and Execute, for a statement without parameters. */
export function extendedQuery(sql: string, name = ''): readonly Buffer[] {
  return [
    encode('P', `${name}\0${sql}\0\0\0`),
    encode('B', `${name}\0${name}\0\0\0\0\0\0\0`),
    encode('D', `P${name}\0`),
    encode('E', `${name}\0\0\0\0\0`),
  ];
}

/** A Query or a Parse with other SQL. Any other message stays as it is. */
export function withSql(message: Buffer, rewrite: (sql: string) => string): Buffer {
  const at = 'QP'.indexOf(typeOf(message));
  if (at < 0) return message;
  const parts = bodyOf(message).split('\0');
  return encode(typeOf(message), parts.with(at, rewrite(parts[at]!)).join('\0'));
}

/** The user and the database of a StartupMessage of version 3, or `undefined` for other bytes. */
export function startupOf(bytes: Buffer): { user: string; database: string } | undefined {
  if (bytes.length < 8 || bytes.readUInt32BE(0) !== bytes.length || bytes.readUInt16BE(4) !== 3)
    return undefined;
  const pairs = bytes.toString('utf8', 8).matchAll(/([^\0]+)\0([^\0]*)\0/g);
  const { user, database } = Object.fromEntries([...pairs].map((pair) => pair.slice(1)));
  return user === undefined ? undefined : { user, database: database || user };
}

/**
 * Only the first messages of a client have no type. They begin with the high byte of their length,
 * which is 0.
 */
export function* messagesOf(backlog: Backlog): Generator<Buffer> {
  for (let { bytes } = backlog; bytes.length >= 5; { bytes } = backlog) {
    const length = bytes[0] === 0 ? Math.max(8, bytes.readUInt32BE(0)) : 1 + bytes.readUInt32BE(1);
    if (bytes.length < length) return;
    yield backlog.take(length);
  }
}

/** The values in a Bind or a DataRow, for the report. */
export function valuesOf(message: Buffer): readonly string[] {
  const formats = message.indexOf(0, message.indexOf(0, 5) + 1) + 1;
  const start = typeOf(message) === 'B' ? formats + 2 + 2 * message.readUInt16BE(formats) : 5;
  let at = start + 2;
  return Array.from({ length: message.readUInt16BE(start) }, () => {
    const length = message.readInt32BE(at);
    at += 4 + Math.max(length, 0);
    return length < 0 ? 'null' : excerpt(message.subarray(at - length, at), searchedBytes);
  });
}

/** The names of the columns in a RowDescription. 18 bytes follow each name. */
export function columnNamesOf(message: Buffer): readonly string[] {
  let at = 7;
  return Array.from({ length: message.readUInt16BE(5) }, () => {
    const start = at;
    const end = message.indexOf(0, start);
    at = end + 19;
    return message.toString('utf8', start, end);
  });
}
