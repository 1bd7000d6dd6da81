/** Refuses a database whose saved rows would not fit into the heap, before they are read. */
import v8 from 'node:v8';
import { Refusal } from './server.ts';

const megabyte = 1 << 20;
const megabytesMax = 100;
/** Saved rows are held as text and as objects, and a restore copies them into its statements. */
const heapPerByte = 20;

function limitInMegabytes(): number {
  const heapMegabytes = v8.getHeapStatistics().heap_size_limit / megabyte;
  return Math.floor(Math.min(megabytesMax, heapMegabytes / heapPerByte));
}

export const isSmallEnough = (bytes: number): boolean => bytes <= limitInMegabytes() * megabyte;

/** `sizes` has the bytes of each table. */
export function requireSmallEnough(sizes: ReadonlyMap<string, number>): void {
  const ranked = [...sizes].sort(([, first], [, second]) => second - first);
  if (isSmallEnough(ranked.reduce((sum, [, size]) => sum + size, 0))) return;
  throw new Refusal(
    `the database has more than ${limitInMegabytes()} MB, which is too much to save. Its largest table is ${ranked[0]![0]}`,
    'database-setup',
  );
}
