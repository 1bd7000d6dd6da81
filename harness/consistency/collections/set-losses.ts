/**
 * The conditions of Jepsen's `set` and `set-full` checkers, for a grow-only set. Reads may be
 * stale, but the read that begins last must have every element that was known by then:
 * acknowledged, or returned by a read. No read may have an element twice, or one that no client
 * tried to add.
 */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { countUpTo } from '../impossible/sums.ts';
import { snapshotSet } from '../objects/set.ts';
import { contentKey, mapKey } from '../plain.ts';
import { type Counted, type ElementInput, type Judged, judgeByKey } from './element-counts.ts';

interface Element {
  readonly value: unknown;
  /** The operation that first showed it to be in the set. */
  known?: number;
  /** When that operation returned. */
  since: number;
  isAcknowledged: boolean;
  isInLastRead: boolean;
  /** The reads that began after it was known, and have it. */
  seen: number;
}

/** @param initial The elements that the set has at first. */
export function checkSetLosses(
  history: History,
  options: { readonly initial?: readonly unknown[]; readonly faults?: readonly Fault[] } = {},
): Counted {
  const { initial = [], faults = [] } = options;
  const setting = { object: snapshotSet, types: ['add', 'members'], faults };
  return judgeByKey(history, setting, (part) => judgeSet(part, initial));
}

/** The elements that clients tried to add. */
function elementsOf(
  history: History<ElementInput>,
  initial: readonly unknown[],
): Map<unknown, Element> {
  const elements = new Map<unknown, Element>();
  const attempted = (value: unknown): Element => {
    const fresh = { value, since: Infinity, isAcknowledged: false, isInLastRead: false, seen: 0 };
    const element = elements.get(mapKey(value)) ?? fresh;
    elements.set(mapKey(value), element);
    return element;
  };
  for (const value of initial)
    Object.assign(attempted(value), { since: -Infinity, isAcknowledged: true });
  for (const [index, { input, outcome, return: end }] of history.entries()) {
    const element = input.type === 'add' ? attempted(input.value) : undefined;
    if (element === undefined || outcome !== 'ok') continue;
    element.isAcknowledged = true;
    learn(element, index, end);
  }
  return elements;
}

function learn(element: Element, index: number, end: number): void {
  if (end >= element.since) return;
  element.known = index;
  element.since = end;
}

/** A value that a read should not have returned, with the first read that returned it. */
type WrongValues = Map<unknown, readonly [value: unknown, read: number]>;

/** What the reads of one set have shown. The maps are keyed by `mapKey`. */
interface Observations {
  readonly elements: ReadonlyMap<unknown, Element>;
  readonly unexpected: WrongValues;
  readonly duplicated: WrongValues;
}

function judgeSet(history: History<ElementInput>, initial: readonly unknown[]): Judged {
  const reads = history.flatMap(({ input, outcome }, index) =>
    input.type === 'members' && outcome === 'ok' ? [index] : [],
  );
  const lastRead = reads.reduce(
    (a, b) => (history[b]!.invoke >= history[a]!.invoke ? b : a),
    reads[0]!,
  );
  const observations: Observations = {
    elements: elementsOf(history, initial),
    unexpected: new Map(),
    duplicated: new Map(),
  };
  // In this order, a read comes after all those that ended before it began.
  for (const index of reads.sort((a, b) => history[a]!.return - history[b]!.return)) {
    const read = history[index]!;
    if (!Array.isArray(read.output))
      return { counts: {}, problem: ['a read returned no list of elements.', index] };
    observe(observations, read, index, index === lastRead);
  }
  const all = [...observations.elements.values()];
  const stable = all.filter(({ isInLastRead }) => isInLastRead);
  const lastStart = history[lastRead]?.invoke ?? -Infinity;
  const lost = all.filter(({ isInLastRead, since }) => !isInLastRead && since < lastStart);
  const starts = Float64Array.from(reads, (index) => history[index]!.invoke).sort();
  const wasMissedByARead = ({ seen, since }: Element): boolean =>
    seen < reads.length - countUpTo(starts, since, true);
  const counts = {
    attempted: all.length,
    acknowledged: all.filter(({ isAcknowledged }) => isAcknowledged).length,
    stable: stable.length,
    stale: stable.filter(wasMissedByARead).length,
    recovered: stable.filter(({ isAcknowledged }) => !isAcknowledged).length,
    neverRead: all.length - stable.length - lost.length,
    lost: lost.length,
    unexpected: observations.unexpected.size,
    duplicated: observations.duplicated.size,
  };
  const problem = firstProblem(lost, observations, lastRead);
  return problem === undefined ? { counts } : { counts, problem };
}

/** Adds the values that one read returned to the observations. */
function observe(
  { elements, unexpected, duplicated }: Observations,
  { output, invoke, return: end }: Operation,
  index: number,
  isLastRead: boolean,
): void {
  const keysRead = new Set<unknown>();
  for (const value of output as readonly unknown[]) {
    const key = mapKey(value);
    const element = elements.get(key);
    if (element === undefined || keysRead.has(key)) {
      const wrongValues = element === undefined ? unexpected : duplicated;
      if (!wrongValues.has(key)) wrongValues.set(key, [value, index]);
      continue;
    }
    keysRead.add(key);
    if (element.since < invoke) element.seen++;
    learn(element, index, end);
    element.isInLastRead ||= isLastRead;
  }
}

function firstProblem(
  lost: readonly Element[],
  { unexpected, duplicated }: Observations,
  lastRead: number,
): Judged['problem'] {
  if (lost.length > 0) {
    const { value, known } = lost[0]!;
    const sentence = `${contentKey(value)} is lost: it was in the set, and the last read lacks it.`;
    return known === undefined ? [sentence, lastRead] : [sentence, known, lastRead];
  }
  for (const [value, read] of unexpected.values())
    return [`a read returned ${contentKey(value)}, which no client tried to add.`, read];
  for (const [value, read] of duplicated.values())
    return [`a read returned ${contentKey(value)} twice.`, read];
  return undefined;
}
