/**
 * The codecs of log records, page images and the control file. Unreadable bytes decode to undefined
 * or `torn`, and recovery decides how to handle that.
 */
import { decode, encode } from '../lib/codec/cbor.ts';
import { sortedMap } from '../lib/collections/sorted-map.ts';
import type { Bytes } from '../protocol.ts';
import { type Block, capacityOf, crc32c, fromNumber, sealed, toNumber, unsealed } from './bytes.ts';
import type { Lsn } from './log.ts';

export type Page = string;
/** `null`: nothing was ever put there. */
export type Value = string | null;

/** Session and number: `a3` is the third of session `a`. Within a session numbers go up. */
export type Tx = string;

export function txOf(session: string, number: number): Tx {
  return `${session}${number}`;
}

export function sessionOf(tx: Tx): string {
  return tx.replace(/\d+$/, '');
}

export function numberOf(tx: Tx): number {
  return Number(tx.slice(sessionOf(tx).length));
}

/**
 * Physical: the whole content of the page, before and after (ARIES, section 3). An undo is never
 * undone.
 */
export type LogRecord =
  | {
      readonly type: 'update';
      readonly tx: Tx;
      readonly page: Page;
      readonly before: Value;
      readonly after: Value;
    }
  | {
      readonly type: 'undo';
      readonly tx: Tx;
      readonly page: Page;
      readonly after: Value;
      readonly undoes: Lsn;
    }
  | { readonly type: 'commit' | 'abort'; readonly tx: Tx };

export function encodeRecord(record: LogRecord): Bytes {
  const { type, tx } = record;
  switch (type) {
    case 'update':
      return encode([letters[type], tx, record.page, record.before, record.after]);
    case 'undo':
      return encode([letters[type], tx, record.page, record.after, record.undoes]);
    default:
      return encode([letters[type], tx]);
  }
}

const letters = { update: 'u', undo: 'c', commit: 'k', abort: 'a' } as const;

/**
 * Returns undefined for an unknown type. The checksum was verified before, so a record of a known
 * type was written by `encodeRecord`.
 */
export function decodeRecord(bytes: Bytes): LogRecord | undefined {
  const [letter, tx, page, ...rest] = (decode(bytes) ?? []) as [string, Tx, Page, Value, never];
  const [after, last] = rest;
  switch (letter) {
    case letters.update:
      return { type: 'update', tx, page, before: after, after: last };
    case letters.undo:
      return { type: 'undo', tx, page, after, undoes: last };
    case letters.commit:
      return { type: 'commit', tx };
    case letters.abort:
      return { type: 'abort', tx };
    default:
      return undefined;
  }
}

/** A page as it is on the disk or in memory; `lsn` is that of the last record that is in it. */
export interface Image {
  readonly value: Value;
  readonly lsn: Lsn;
}

export const blank: Image = { value: null, lsn: 0 };

export function encodeImage({ value, lsn }: Image, size: number): Bytes {
  return sealed(encode([lsn, value]), size);
}

export function decodeImage(bytes: Bytes, size: number): Image | 'torn' {
  const block = unsealed(bytes, size);
  if (typeof block === 'string') return block === 'empty' ? blank : 'torn';
  const [lsn, value] = decode(block.content) as [Lsn, Value];
  return { value, lsn };
}

/**
 * The LSN at which recovery begins, and the last number of each session that had committed before
 * it.
 */
export interface Control {
  readonly start: Lsn;
  readonly ended: ReadonlyMap<string, number>;
  /**
   * The file of pages is durable up to this many pages. Absent if none are, and in files of version
   * 0.1.0.
   */
  readonly pageCount?: number;
}

/**
 * As long as it needs to be: it is durable before it gets its name, so that it is never found torn.
 */
export function encodeControl({ start, ended, pageCount }: Control): Bytes {
  // Maps are in the order of their keys, so equal files have equal bytes.
  const content = encode([start, ...[...ended].flat(), ...(pageCount ? [pageCount] : [])]);
  if (content.length > capacityOf(Infinity)) return longForm(content);
  return fromNumber(content.length, 2) + sealed(content, content.length + 6);
}

/**
 * For more sessions than a block holds: the length 0, the real length, the content and its
 * checksum.
 */
function longForm(content: Bytes): Bytes {
  return (
    fromNumber(0, 2) + fromNumber(content.length, 4) + content + fromNumber(crc32c(content), 4)
  );
}

function controlContent(bytes: Bytes): Block {
  const length = toNumber(bytes.slice(0, 2));
  if (length > 0) return unsealed(bytes.slice(2, length + 8), length + 6);
  const content = bytes.slice(6, 6 + toNumber(bytes.slice(2, 6)));
  return content !== '' && bytes.startsWith(longForm(content)) ? { content } : 'torn';
}

/** Returns undefined if there is no control file, and `torn` if it is corrupt. It never throws. */
export function decodeControl(bytes: Bytes | undefined): Control | 'torn' | undefined {
  if (bytes === undefined) return undefined;
  const block = controlContent(bytes);
  if (typeof block === 'string') return 'torn';
  const [start, ...sessions] = decode(block.content) as [Lsn, ...(string | number)[]];
  const count = sessions.length % 2 === 1 ? { pageCount: sessions.pop() as number } : {};
  const ended: [string, number][] = [];
  for (let i = 0; i < sessions.length; i += 2)
    ended.push([sessions[i] as string, sessions[i + 1] as number]);
  return { start, ended: sortedMap(ended), ...count };
}
