/**
 * Request numbers that survive a crash. Servers deduplicate by them, so a client must never reuse
 * one. The client reserves numbers in blocks, with one durable record for each block, and after a
 * restart it continues after the last reserved block. In Liskov and Cowling (Viewstamped
 * Replication Revisited, 2012) a recovering client asks the servers for its last number instead.
 *
 * A client's numbers only increase, so a delayed request from before a crash is recognized as
 * stale. A client that loses its disk needs a new name.
 */
import { type Persist, persist } from '../effects.ts';

/** The record that reserves the next block of request numbers. */
export type BlockTaken = 'block of numbers';

export /** The default size of a block. */
const blockSize = 1_000_000;

/** The configured block size, or the default. Throws RangeError unless it is a positive integer. */
export function blockOf(numbersAtOnce = blockSize): number {
  if (!Number.isSafeInteger(numbersAtOnce) || numbersAtOnce < 1)
    throw new RangeError('numbersAtOnce must be a whole number, and at least 1');
  return numbersAtOnce;
}

/** The largest number that a client with these records may have used; 0 at its first start. */
export function lastNumber(records: readonly BlockTaken[], size = blockSize): number {
  return records.length * size;
}

/**
 * The effects that must precede a request with this number: the first number of a block reserves
 * the block.
 */
export function takeBlock(number: number, size = blockSize): readonly Persist<BlockTaken>[] {
  return (number - 1) % size === 0 ? [persist('block of numbers')] : [];
}
