/**
 * Linearizes a grow-only set with distinct elements and whole-set reads: the workload that finds
 * lost writes. Reads are ordered by size, each must contain the previous one, and an element is
 * added just before the first read that contains it. Up to concurrent operations this is the only
 * possible order, so it remains to check it against real time. The time is linear in the size of
 * the history, counting each read by its elements.
 */
import type { CollectionHint, History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { mapKey } from '../plain.ts';
import { none } from './collection.ts';

interface Gathered {
  /** Additions by element. */
  readonly adds: ReadonlyMap<unknown, number>;
  readonly reads: readonly { readonly operation: number; readonly elements: readonly unknown[] }[];
}

/**
 * `isOptional` marks operations that either happened as observed or not at all. Returns `undefined`
 * for other kinds of history.
 */
export function snapshotOrder(
  history: History,
  object: AnyObject,
  isOptional: (index: number) => boolean = () => false,
): Finding | undefined {
  const gathered = gather(history, object, isOptional);
  if (gathered === undefined) return undefined;
  const { adds } = gathered;
  const reads = gathered.reads.toSorted((a, b) => a.elements.length - b.elements.length);
  /**
   * The rank of each operation: even for the adds of a round, odd for the reads that follow them.
   */
  const places = new Map<number, number>();
  const roundOf = new Map<unknown, number>();
  /** The first read of each round. */
  const readers: number[] = [];
  for (const { operation, elements } of reads) {
    const fresh = elements.filter((one) => !roundOf.has(one));
    if (elements.length - fresh.length < roundOf.size)
      return apart(roundOf, readers, { operation, elements });
    if (fresh.length > 0 || readers.length === 0) readers.push(operation);
    for (const element of fresh) {
      const add = adds.get(element);
      if (add === undefined) return none([operation]);
      roundOf.set(element, readers.length - 1);
      places.set(add, 2 * (readers.length - 1));
    }
    places.set(operation, 2 * (readers.length - 1) + 1);
  }
  const isUnseen = (add: number) =>
    !places.has(add) && history[add]!.outcome === 'ok' && !isOptional(add);
  for (const add of adds.values()) if (isUnseen(add)) places.set(add, 2 * readers.length);
  return inTime(history, places, readers);
}

function gather(
  history: History,
  object: AnyObject,
  isOptional: (index: number) => boolean,
): Gathered | undefined {
  const hint: CollectionHint = object.collection!;
  const adds = new Map<unknown, number>();
  const reads: Gathered['reads'][number][] = [];
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome === 'fail') continue;
    if (outcome === 'ok' && output === undefined) return undefined;
    const access = hint.access(input, output);
    if (access?.type === 'all') {
      const elements = access.values.map(mapKey);
      if (new Set(elements).size < elements.length) return undefined;
      if (outcome === 'ok' && !isOptional(index)) reads.push({ operation: index, elements });
    } else if (access?.type === 'insert' && !adds.has(mapKey(access.value))) {
      adds.set(mapKey(access.value), index);
    } else return undefined;
  }
  return { adds, reads };
}

/** Two reads, each of which contains an element that the other lacks. */
function apart(
  roundOf: ReadonlyMap<unknown, number>,
  readers: readonly number[],
  { operation, elements }: Gathered['reads'][number],
): Finding {
  const seen = new Set(elements);
  for (const [element, round] of roundOf)
    if (!seen.has(element)) return none([readers[round]!, operation]);
  throw new Error('unreachable: an element is missing');
}

/** The operations by rank, or a violation if that order contradicts real time. */
function inTime(
  history: History,
  places: ReadonlyMap<number, number>,
  readers: readonly number[],
): Finding {
  const operations = [...places.keys()];
  const byReturn = operations.toSorted((a, b) => history[a]!.return - history[b]!.return);
  const byInvoke = operations.toSorted((a, b) => history[a]!.invoke - history[b]!.invoke);
  let returned = 0;
  let latest = -1;
  for (const later of byInvoke) {
    for (; history[byReturn[returned]!]!.return < history[later]!.invoke; returned++) {
      const one = byReturn[returned]!;
      if (latest === -1 || places.get(one)! > places.get(latest)!) latest = one;
    }
    const place = places.get(later)!;
    if (latest === -1 || places.get(latest)! <= place) continue;
    // Only a read orders two adds: the read that contains one element but not the other.
    const isOrdered = place % 2 === 1 || places.get(latest)! % 2 === 1;
    return none(isOrdered ? [latest, later] : [latest, later, readers[place / 2]!]);
  }
  const order = byInvoke.toSorted((a, b) => places.get(a)! - places.get(b)!);
  return { type: 'order', order };
}
