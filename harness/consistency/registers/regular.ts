/**
 * Regular registers (Lamport, "On Interprocess Communication", 1986), one per key. No read misses a
 * write that completed before it began. A read may see any concurrent write, and the next read
 * another, so this is weaker than linearizability. A value written twice is attributed to whichever
 * write fits.
 */
import { printable } from '../../printable.ts';
import type { History, Operation } from '../history.ts';
import type { KvInput, KvOutput } from '../objects/kv.ts';

type Access = Operation<KvInput, KvOutput>;

export interface Irregular {
  /** The violated guarantee. */
  readonly broken: string;
  readonly words: string;
}

/**
 * Checks that each key of a store behaves as a regular register.
 *
 * @param history Gets and puts. A put of `null` is a delete.
 * @returns The violated guarantee and an explanation for the first irregular read, or `undefined`
 * if there is none.
 */
export function findIrregular(history: History<KvInput, KvOutput>): Irregular | undefined {
  const writes = history.filter(({ input, outcome }) => input.type === 'put' && outcome !== 'fail');
  for (const read of history) {
    if (read.input.type !== 'get' || read.outcome !== 'ok') continue;
    const ofKey = writes.filter(({ input }) => input.key === read.input.key);
    const irregular = wrongWith(read, ofKey);
    if (irregular !== undefined) return irregular;
  }
  return undefined;
}

function wrongWith(read: Access, writes: readonly Access[]): Irregular | undefined {
  const value = read.output ?? null;
  const sources = writes.filter(
    (write) => writtenBy(write) === value && write.invoke <= read.return,
  );
  const ends = sources.map((write) => write.return);
  if (value === null) ends.push(Number.NEGATIVE_INFINITY);
  const words = printable(`${read.process} read ${value} from ${read.input.key}`);
  if (ends.length === 0) return { broken: 'only what was written', words };
  const end = Math.max(...ends);
  const missed = writes.find((write) => write.invoke > end && write.return < read.invoke);
  if (missed === undefined) return undefined;
  const later = `${missed.process} had replaced it by ${writtenBy(missed)} before the read began`;
  return { broken: 'no stale reads', words: `${words}, and ${printable(later)}` };
}

function writtenBy({ input }: Access): KvOutput {
  return input.type === 'put' ? input.value : null;
}
