/**
 * A store of pages behind a write-ahead log, and its clients, configured. The log by itself is
 * log.ts.
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { toUtf8 } from '../lib/codec/utf8.ts';
import { idleTicksOf } from '../lib/idle-timeout.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Program, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { capacity, recordBytesMax } from './log.ts';
import { decodeRecord, encodeRecord, type Page, txOf } from './record.ts';
import { writeAheadLogShapes } from './shapes.ts';
import type { StoreOptions } from './store.ts';
import { storeName, storeProgram } from './store-program.ts';

export interface WalOptions {
  readonly pages: readonly Page[];
  /** Each client is a session. No name may end with a digit. */
  readonly clients: readonly string[];
  readonly segments: number;
  readonly segmentFrames: number;
  /**
   * The size of a frame and of a page, 512 by default. Two values must fit into a frame, since the
   * old one is logged too.
   */
  readonly blockBytes?: number;
  /** The largest LSN. Default: no limit. */
  readonly lsnMax?: number;
  /**
   * The store rolls back a client's transaction that makes no progress for this long. Default: 100.
   */
  readonly idleTicks?: number;
  /**
   * With more pages than this in the log, pages are flushed without delay, so that the log does not
   * grow with the write rate. Default: 8.
   */
  readonly backlogMax?: number;
  /**
   * How many numbers a client reserves with one durable write, 1,000,000 by default: a crash skips
   * the unused ones (impl/lib/client/request-numbers.ts).
   */
  readonly numbersAtOnce?: number;
}

// biome-ignore lint/suspicious/noExplicitAny: store and clients have different states.
type WalProgram = Program<any, any, any, any, any, any>;

/** Throws RangeError for an invalid name or size. */
export function writeAheadLog(wal: WalOptions): Protocol<WalProgram> {
  const { clients, pages } = wal;
  const wrong = clients.find((client) => /\d$/.test(client) || client === storeName);
  if (wrong !== undefined) throw new RangeError(`${wrong} cannot be the name of a session`);
  const options = storeOptions(wal);
  if (pages.length === 0) throw new RangeError('a store without pages');
  // A transaction on all pages must fit, together with its rollback (canEnd).
  if (capacity(options.log) <= 2 * pages.length)
    throw new RangeError('too few frames: segments * segmentFrames must exceed twice the pages');
  if (options.valueBytesMax < 1) throw new RangeError('no value fits into a frame of blockBytes');
  const store = storeProgram(options);
  const client = clientProgram(storeName, blockOf(wal.numbersAtOnce));
  const protocol: Protocol<WalProgram> = {
    name: 'write-ahead-log',
    nodes: [storeName, ...clients],
    clients,
    program: (node) => (node === storeName ? store : client) as WalProgram,
  };
  const checked = validated(protocol, writeAheadLogShapes(storeName, clients));
  return withOptions(
    checked,
    {
      ...wal,
      blockBytes: options.pageBytes,
      idleTicks: options.idleTicks,
      backlogMax: options.backlogMax,
      numbersAtOnce: blockOf(wal.numbersAtOnce),
    },
    {
      fixed: ['pages', 'segments', 'segmentFrames', 'blockBytes', 'numbersAtOnce'],
      changeable: ['clients', 'lsnMax', 'idleTicks', 'backlogMax'],
    },
  );
}

export function storeOptions(wal: WalOptions): StoreOptions {
  const { blockBytes = 512, segments, segmentFrames, pages } = wal;
  const { lsnMax = Number.POSITIVE_INFINITY, backlogMax = 8 } = wal;
  checkPositive({ blockBytes, segments, segmentFrames, lsnMax, backlogMax });
  const log = {
    frameBytes: blockBytes,
    segments,
    segmentFrames,
    encode: encodeRecord,
    decode: decodeRecord,
  };
  return {
    log,
    pages,
    clients: wal.clients,
    pageIndex: new Map(pages.map((page, index) => [page, index] as const).reverse()),
    pageBytes: blockBytes,
    valueBytesMax: valueBytesMax(wal, blockBytes),
    lsnMax,
    backlogMax,
    idleTicks: idleTicksOf(wal.idleTicks),
  };
}

/**
 * Two values fit into a frame, with the longest names that there can be: a later update logs the
 * old value, too.
 */
function valueBytesMax({ clients, pages }: WalOptions, blockBytes: number): number {
  const longest = (names: readonly string[]) =>
    'x'.repeat(names.reduce((most, name) => Math.max(most, toUtf8(name).length), 0));
  const tx = txOf(longest(clients), Number.MAX_SAFE_INTEGER);
  const page = longest(pages);
  const fits = (bytes: number) => {
    const value = 'x'.repeat(bytes);
    const update = { type: 'update', tx, page, before: value, after: value } as const;
    return encodeRecord(update).length <= recordBytesMax({ frameBytes: blockBytes });
  };
  let bytes = recordBytesMax({ frameBytes: blockBytes }) >> 1;
  while (bytes > 0 && !fits(bytes)) bytes--;
  return bytes;
}
