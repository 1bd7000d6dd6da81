/**
 * Specifications of replicated data types: the value that a read must return, given its visible
 * updates and the visibility among them (Burckhardt, Gotsman, Yang and Zawirski, Replicated data
 * types: specification, verification, optimality, POPL 2014, section 3). They are independent of
 * any implementation. visibility.ts checks histories against them.
 */
import { contentKey, sameContent } from '../plain.ts';

/** An update as a reader sees it. */
export interface VisibleUpdate<Input = unknown> {
  readonly id: string;
  readonly input: Input;
  /** The updates that it saw itself. */
  readonly saw: ReadonlySet<string>;
  /**
   * The position in arbitration order, if the type has one. Stamps are compared lexicographically.
   */
  readonly stamp?: readonly (number | string)[];
}

/** A read of one object: the returned value, and the object's updates that it saw. */
export interface Reading<Input = unknown> {
  readonly value: unknown;
  readonly visible: readonly VisibleUpdate<Input>[];
}

/**
 * The specification of a replicated data type, for `checkVisibility`: the values that reads may
 * return.
 */
export interface ReplicatedType<Input = unknown> {
  readonly name: string;
  /**
   * Checks all reads of an object, and returns the first error or `undefined`. Calls `spend` for
   * each read.
   */
  judge(readings: readonly Reading<Input>[], spend?: () => void): Wrong | undefined;
  /** A canonical form for equal values, such as a set in any order. */
  normal?(value: unknown): unknown;
}

export interface Wrong {
  /** An index into the readings. */
  readonly reading: number;
  readonly errorText: string;
}

/** A replicated counter: a read returns the sum of the visible amounts. A `decrement` subtracts. */
export const replicatedCounter: ReplicatedType<{ type: string; amount: number }> = byFunction(
  'counter',
  (updates) =>
    updates.reduce(
      (sum, { input: { type, amount } }) => sum + (type === 'decrement' ? -amount : amount),
      0,
    ),
);

/**
 * The write with the largest stamp, null without one. Among equal stamps any may win; visibility.ts
 * checks that replicas agree.
 */
export const lastWriterWinsByStamp: ReplicatedType<{ value: unknown }> = {
  name: 'last-writer-wins register',
  judge: (readings, spend) =>
    firstWrong(readings, spend, ({ value, visible }) => {
      const last = visible.toSorted(compareStamps).at(-1);
      const tied = visible.filter((write) => compareStamps(write, last!) === 0);
      const winners = last === undefined ? [null] : tied.map(({ input }) => input.value ?? null);
      if (winners.some((one) => sameContent(one, value))) return undefined;
      return `it must be ${JSON.stringify(winners.at(-1))}`;
    }),
};

/**
 * A last-writer-wins register: a read returns the visible write with the largest stamp, or `null`.
 * Arbitration must be causal, which wall clocks do not guarantee: a write that saw another one has
 * the larger stamp.
 */
export const lastWriterWins: ReplicatedType<{ value: unknown }> = {
  ...lastWriterWinsByStamp,
  judge: (readings, spend) =>
    wrongArbitration(readings, spend) ?? lastWriterWinsByStamp.judge(readings, spend),
};

function wrongArbitration(readings: readonly Reading[], spend: Spend): Wrong | undefined {
  return firstWrong(readings, spend, ({ visible }) => {
    for (const late of visible) {
      const early = visible.find(
        (write) => late.saw.has(write.id) && compareStamps(late, write) <= 0,
      );
      if (early !== undefined) return `${late.id} saw ${early.id}, but arbitration orders it first`;
    }
    return undefined;
  });
}

type Spend = (() => void) | undefined;

function firstWrong<Input>(
  readings: readonly Reading<Input>[],
  spend: Spend,
  errorTextOf: (reading: Reading<Input>) => string | undefined,
): Wrong | undefined {
  for (const [reading, one] of readings.entries()) {
    spend?.();
    const errorText = errorTextOf(one);
    if (errorText !== undefined) return { reading, errorText };
  }
  return undefined;
}

/**
 * A multi-value register: a read returns the values of the visible writes that no visible write
 * saw, in any order.
 */
export const multiValue: ReplicatedType<{ value: unknown }> = byFunction(
  'multi-value register',
  (updates) => asSet(maximal(updates).map(({ input }) => input.value)),
  asSet,
);

/**
 * An add-wins set: a read returns the elements with a visible add that no visible remove saw, in
 * any order.
 */
export const addWinsSet: ReplicatedType<{ type: string; elem: unknown }> = byFunction(
  'add-wins set',
  (updates) => {
    const removals = updates.filter(({ input }) => input.type === 'remove');
    const present = updates.filter(
      ({ id, input: { type, elem } }) =>
        type === 'add' &&
        !removals.some(({ input, saw }) => sameContent(input.elem, elem) && saw.has(id)),
    );
    return asSet(present.map(({ input }) => input.elem));
  },
  asSet,
);

export type ListInput =
  | { readonly type: 'insert'; readonly elem: string; readonly after: string }
  | { readonly type: 'delete'; readonly target: string };

/**
 * The strong list specification (Attiya, Burckhardt, Gotsman, Morrison, Yang and Zawirski, PODC
 * 2016, section 3): a reader gets the elements that were inserted and not deleted, each where it
 * was inserted, and there is one order of all elements, deleted ones as well, that no reading
 * contradicts. `after` and `target` are ids of insertions, '' is the beginning; elements must be
 * unique, and are names of insertions in the readings.
 */
export const stronglyOrderedList: ReplicatedType<ListInput> = {
  name: 'list',
  judge: (readings, spend) =>
    firstWrong(readings, spend, wrongElements) ?? wrongOrder(readings, spend),
};

function wrongElements({ value, visible }: Reading<ListInput>): string | undefined {
  const deleted = new Set(
    visible.map(({ input }) => (input.type === 'delete' ? input.target : undefined)),
  );
  const elems = elementsById(visible);
  const present = [...elems].filter(([id]) => !deleted.has(id)).map(([, elem]) => elem);
  if (new Set(elems.values()).size < elems.size)
    return 'an element was inserted twice, so the list cannot be checked';
  const list = value as readonly string[];
  if (!sameContent([...list].sort(), present.sort()))
    return `it must have the elements ${present.join(' ')} in some order`;
  const places = new Map(list.map((elem, place) => [elem, place]));
  const ids = new Map([...elems].map(([id, elem]) => [elem, id]));
  for (const { input, saw } of visible) {
    if (input.type !== 'insert') continue;
    const place = places.get(input.elem);
    const before = input.after === '' ? -1 : places.get(elems.get(input.after)!);
    if (place === undefined || before === undefined) continue;
    if (before > place) return `${input.elem} was inserted after ${list[before]}`;
    // Only elements that the author had not seen can lie between an element and its predecessor.
    const skipped = list.slice(before + 1, place).find((elem) => saw.has(ids.get(elem)!));
    if (skipped !== undefined) return `${input.elem} was inserted before ${skipped}`;
  }
  return undefined;
}

function elementsById(visible: readonly VisibleUpdate<ListInput>[]): Map<string, string> {
  const elems = new Map<string, string>();
  for (const { id, input } of visible) if (input.type === 'insert') elems.set(id, input.elem);
  return elems;
}

/**
 * Finds a cycle in the "precedes" relation over all reads. An element follows its predecessor even
 * if that is deleted.
 */
function wrongOrder(readings: readonly Reading<ListInput>[], spend: Spend): Wrong | undefined {
  const behind = new Map<string, Set<string>>();
  const order = (before: string | undefined, elem: string): string | undefined => {
    if (before === undefined || behind.get(before)?.has(elem)) return undefined;
    if (reaches(behind, elem, before))
      return `${before} precedes ${elem}, but other reads have the opposite order`;
    behind.set(before, (behind.get(before) ?? new Set()).add(elem));
    return undefined;
  };
  return firstWrong(readings, spend, ({ value, visible }) => {
    const list = value as readonly string[];
    const elems = elementsById(visible);
    const problems = [
      ...visible.map(({ input }) =>
        input.type === 'insert' ? order(elems.get(input.after), input.elem) : undefined,
      ),
      ...list.map((elem, place) => order(list[place - 1], elem)),
    ];
    return problems.find((one) => one !== undefined);
  });
}

function reaches(
  edges: ReadonlyMap<string, ReadonlySet<string>>,
  from: string,
  to: string,
): boolean {
  const seen = new Set<string>();
  const open = [from];
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (at === to) return true;
    if (seen.has(at)) continue;
    seen.add(at);
    open.push(...(edges.get(at) ?? []));
  }
  return false;
}

/**
 * A type whose reads are a function of their visible updates. `normal` canonicalises values such as
 * sets.
 */
function byFunction<Input>(
  name: string,
  answer: (updates: readonly VisibleUpdate<Input>[]) => unknown,
  normal: (value: unknown) => unknown = (value) => value,
): ReplicatedType<Input> {
  return {
    name,
    normal,
    judge: (readings, spend) =>
      firstWrong(readings, spend, ({ value, visible }) => {
        const expected = answer(visible);
        return sameContent(normal(value), expected)
          ? undefined
          : `it must be ${JSON.stringify(expected)}`;
      }),
  };
}

function maximal<Input>(updates: readonly VisibleUpdate<Input>[]): VisibleUpdate<Input>[] {
  return updates.filter(({ id }) => !updates.some(({ saw }) => saw.has(id)));
}

/** Distinct items, sorted by content key. */
function asSet(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const byKey = new Map(value.map((item: unknown) => [contentKey(item), item]));
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
}

function compareStamps(a: VisibleUpdate, b: VisibleUpdate): number {
  for (const [index, item] of (a.stamp ?? []).entries()) {
    const other = b.stamp?.[index];
    if (other === undefined) return 1;
    if (item !== other) return item < other ? -1 : 1;
  }
  return (a.stamp?.length ?? 0) - (b.stamp?.length ?? 0);
}
