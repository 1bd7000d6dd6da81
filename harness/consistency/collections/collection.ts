/**
 * Preprocessing for collection histories in which every value is inserted at most once, so each
 * removal matches one insertion ("unambiguous" in Lee and Mathur, arXiv 2410.04581). Such a history
 * decomposes into its values, each with an insertion and a removal interval, and the removals that
 * found the collection empty. Other histories are declined.
 *
 * A value that is never removed counts as removed at infinity. An indeterminate insertion counts as
 * having happened exactly if its value was removed: otherwise it would only add constraints. An
 * indeterminate removal may have taken any remaining value; check-collection.ts handles those.
 */
import type { Budget } from '../budget.ts';
import type { CollectionHint, History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { mapKey } from '../plain.ts';

/**
 * One value and its times. The insertion returns no later than the removal, which begins no earlier
 * than it.
 */
export interface ValueLifetime {
  readonly value: unknown;
  readonly insert: number;
  /** Absent if no removal of the value is known. */
  readonly remove: number | undefined;
  readonly insertInvoke: number;
  readonly insertReturn: number;
  readonly removeInvoke: number;
  readonly removeReturn: number;
}

export interface Gathered {
  readonly values: readonly ValueLifetime[];
  /** Removals that found the collection empty. */
  readonly empties: readonly number[];
  /**
   * Indeterminate removals, and the earliest invocation among them (`Infinity` if there are none).
   */
  readonly unknownRemovals: readonly number[];
  readonly unknownRemoves: number;
}

interface Pair {
  value: unknown;
  insert: number | undefined;
  removes: number[];
}

/**
 * `isOptional` marks operations that either happened as observed or not at all (shrink.ts). The
 * result then over-approximates the allowed behaviour: it can prove a violation, but not a
 * linearization.
 */
export function gather(
  history: History,
  object: AnyObject,
  budget: Budget,
  isOptional: (index: number) => boolean = () => false,
): Gathered | Finding | undefined {
  const hint: CollectionHint = object.collection!;
  const pairs = new Map<unknown, Pair>();
  const empties: number[] = [];
  const unknownRemovals: number[] = [];
  for (let index = 0; index < history.length; index++) {
    const { input, output, outcome } = history[index]!;
    if (outcome === 'fail') continue;
    if (!budget.spend() || (outcome === 'ok' && output === undefined)) return undefined;
    const access = hint.access(input, output);
    if (access?.type === 'empty') {
      if (!isOptional(index)) empties.push(index);
    } else if (access?.type === 'remove' && outcome === 'info') {
      unknownRemovals.push(index);
    } else if (access?.type === 'insert' || access?.type === 'remove') {
      if (!note(pairs, index, access.type, access.value)) return undefined;
    } else return undefined;
  }
  return settle(history, pairs, { empties, unknownRemovals, isOptional });
}

/** Returns false if the value was already inserted, which makes the history ambiguous. */
function note(
  pairs: Map<unknown, Pair>,
  index: number,
  type: 'insert' | 'remove',
  value: unknown,
): boolean {
  const key = mapKey(value);
  const pair = pairs.get(key) ?? { value, insert: undefined, removes: [] };
  pairs.set(key, pair);
  if (type === 'remove') {
    pair.removes.push(index);
    return true;
  }
  if (pair.insert !== undefined) return false;
  pair.insert = index;
  return true;
}

interface Rest {
  readonly empties: readonly number[];
  readonly unknownRemovals: readonly number[];
  readonly isOptional: (index: number) => boolean;
}

function settle(
  history: History,
  pairs: ReadonlyMap<unknown, Pair>,
  { empties, unknownRemovals, isOptional }: Rest,
): Gathered | Finding {
  const values: ValueLifetime[] = [];
  for (const pair of pairs.values()) {
    const { insert } = pair;
    const sure = pair.removes.filter((index) => !isOptional(index));
    if (insert === undefined) {
      if (sure.length > 0) return none([sure[0]!]);
      continue;
    }
    // An optional removal cannot have taken a value that was inserted only later.
    const isPossible = (index: number) => history[index]!.return >= history[insert]!.invoke;
    const removes = sure.length > 0 ? sure : pair.removes.filter(isPossible);
    if (sure.length > 1) return none([insert, sure[0]!, sure[1]!]);
    if (sure.length === 0 && isOptional(insert)) continue;
    if (removes.length === 0 && history[insert]!.outcome === 'info') continue;
    const held = hold(history, pair.value, insert, removes[0]);
    if (sure.length > 0) {
      if (history[sure[0]!]!.return < held.insertInvoke) return none([insert, sure[0]!]);
      values.push(held);
    } else values.push(removes.length > 0 ? laterOrNever(held) : held);
  }
  const unknownRemoves = unknownRemovals.reduce(
    (first, index) => Math.min(first, history[index]!.invoke),
    Number.POSITIVE_INFINITY,
  );
  return { values, empties, unknownRemovals, unknownRemoves };
}

function hold(
  history: History,
  value: unknown,
  insert: number,
  remove: number | undefined,
): ValueLifetime {
  const { invoke: insertInvoke, return: insertReturn } = history[insert]!;
  if (remove === undefined) {
    const never = Number.POSITIVE_INFINITY;
    const times = { insertInvoke, insertReturn, removeInvoke: never, removeReturn: never };
    return { value, insert, remove, ...times };
  }
  const { invoke, return: removeReturn } = history[remove]!;
  return {
    value,
    insert,
    remove,
    insertInvoke,
    insertReturn: Math.min(insertReturn, removeReturn),
    removeInvoke: Math.max(invoke, insertInvoke),
    removeReturn,
  };
}

const laterOrNever = (held: ValueLifetime): ValueLifetime => ({
  ...held,
  remove: undefined,
  removeReturn: Number.POSITIVE_INFINITY,
});

/** A violation. The last operation of `core` is the one that cannot be linearized. */
export function none(core: readonly number[]): Finding {
  return { type: 'none', stuck: core[core.length - 1]!, core: [...new Set(core)] };
}

/** The insertions and removals of these values. */
export function operationsOf(values: readonly ValueLifetime[]): number[] {
  return values.flatMap(({ insert, remove }) =>
    remove === undefined ? [insert] : [insert, remove],
  );
}
