/**
 * A snapshot as a sequence of chunks. A small one is the bytes of its encoded state machine. A
 * large one is first the keys and values of its store, and then the bytes of the rest, so that no
 * step encodes the whole store. An offset counts the keys and then the bytes. Equal snapshots give
 * equal sequences, so chunks from different leaders fit together.
 */
import { type Data, decodeJson, encodeJson } from '../../lib/codec/cbor.ts';
import { sortedMap } from '../../lib/collections/sorted-map.ts';
import type { Bytes } from '../../protocol.ts';
import type { Chunk } from '../message.ts';
import type { Held } from '../server.ts';
import type { Machine } from '../sessions/machine.ts';
import { machineOfData, plain } from '../storage/codec.ts';
import { firstWithin, pairWeight, weighsMore } from '../storage/weight.ts';

export const nothingHeld: Held = { bytes: '', pages: [] };

/** With `chunkBytes` 0 the chunk is empty. */
export function chunkAt(
  machine: Machine,
  offset: number,
  { chunkBytes, pieceBytes }: { readonly chunkBytes: number; readonly pieceBytes: number },
): { readonly chunk: Chunk; readonly isLast: boolean } {
  if (chunkBytes === 0) return { chunk: { bytes: '' }, isLast: false };
  const { store } = machine;
  const { keys, rest } = layoutOf(machine, pieceBytes);
  if (offset < keys) {
    const pairs = firstWithin(skipping(store, offset), pairWeight, pieceBytes);
    return { chunk: { bytes: '', pairs }, isLast: false };
  }
  const end = offset - keys + chunkBytes;
  return { chunk: { bytes: rest.slice(offset - keys, end) }, isLast: end >= rest.length };
}

/** How many keys travel as pairs, and the encoding of all the rest. */
interface Layout {
  readonly pieceBytes: number;
  readonly keys: number;
  readonly rest: Bytes;
}

const layouts = new WeakMap<Machine, Layout>();

/**
 * A snapshot is weighed and encoded once for all its chunks. Machines are immutable, so the cache
 * changes no result.
 */
function layoutOf(machine: Machine, pieceBytes: number): Layout {
  const known = layouts.get(machine);
  if (known?.pieceBytes === pieceBytes) return known;
  const keys = weighsMore(machine.store, pairWeight, pieceBytes) ? machine.store.size : 0;
  const rest = encodeJson(plain(keys === 0 ? machine : { ...machine, store: {} }));
  const layout = { pieceBytes, keys, rest };
  layouts.set(machine, layout);
  return layout;
}

function skipping<T>(
  items: { [Symbol.iterator](): IterableIterator<T> },
  count: number,
): Iterable<T> {
  const iterator = items[Symbol.iterator]();
  for (let skipped = 0; skipped < count; skipped++) iterator.next();
  return iterator;
}

/** The offset of the next chunk. */
export function heldLength({ bytes, pages }: Held): number {
  return pages.reduce((sum, page) => sum + page.length, bytes.length);
}

export function withChunk({ bytes, pages }: Held, chunk: Chunk): Held {
  return { bytes: bytes + chunk.bytes, pages: chunk.pairs ? [...pages, chunk.pairs] : pages };
}

/** Decodes the state machine from all chunks of a snapshot. */
export function machineOfChunks({ bytes, pages }: Held): Machine {
  const machine = machineOfData(decodeJson(bytes) as Data);
  return pages.length === 0 ? machine : { ...machine, store: sortedMap(pages.flat()) };
}
