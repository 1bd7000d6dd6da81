/** Finds the sets of updates whose sum is the difference between two reads (read-to-read.ts). */

export interface Update {
  readonly invoke: number;
  /** `Infinity` if the outcome is unknown. */
  readonly return: number;
  /** What it adds, without zeros. */
  readonly adds: readonly (readonly [name: string, amount: number])[];
  /** Equal for updates that add the same. */
  readonly kind: string;
}

export interface Problem<T extends Update> {
  /** The updates that took effect, in the order of their returns. */
  readonly known: readonly T[];
  /** Those of `known` that returned before this time must be in the set. */
  readonly due: number;
  readonly unknown: readonly T[];
  /** Exactly so many of `unknown` must be in the set. */
  readonly count: number;
  /** One of `unknown` that must be in the set. */
  readonly first: T | undefined;
  /** The sum. Without it, every set will do. */
  readonly difference: ReadonlyMap<string, number> | undefined;
}

/**
 * Yields each set that has, with an update, all that returned before it began. A set is not
 * extended once it has the sum, and an update is not tried after an equal one that needed no more
 * predecessors. The set is valid until the next one is asked for.
 */
export function subsetsWithSum<T extends Update>(
  { known, due, unknown, count, first, difference }: Problem<T>,
  mayContinue: () => boolean,
): Generator<ReadonlySet<T>> {
  const rest = new Map(difference);
  const chosen = new Set<T>();
  const excluded = new Set<T>();
  const isFree = (update: T): boolean => !chosen.has(update) && !excluded.has(update);
  const toggle = (updates: readonly T[], sign: 1 | -1): void => {
    for (const update of updates) {
      if (sign === 1) chosen.add(update);
      else chosen.delete(update);
      for (const [name, amount] of update.adds)
        rest.set(name, (rest.get(name) ?? 0) - sign * amount);
    }
  };
  const before = (time: number): T[] =>
    known.filter((one) => one.return < time && !chosen.has(one));

  /**
   * The updates that move one amount towards its goal: known ones while there are any, and the
   * fewest such.
   */
  function candidates(left: number): readonly T[] | 'done' {
    const free = known.filter(isFree);
    if (difference === undefined) return free;
    let best: readonly T[] | undefined;
    let unmet: ((update: T) => boolean) | undefined;
    const unmetBySign = [0, 0];
    for (const [name, missing] of rest) {
      if (missing === 0) continue;
      const helps = ({ adds }: T) => adds.some((one) => one[0] === name && one[1] * missing > 0);
      const updates = free.filter(helps);
      const reach = updates.reduce((sum, { adds }) => sum + Math.abs(adds[0]![1]), 0);
      if (left === 0 && reach < Math.abs(missing)) return [];
      if (updates.length > 0) {
        if (updates.length < (best?.length ?? Infinity)) best = updates;
        continue;
      }
      // An update raises one amount and lowers one, at most.
      if (++unmetBySign[missing > 0 ? 1 : 0]! > left) return [];
      unmet = helps;
    }
    return best ?? (unmet === undefined ? 'done' : unknown.filter(unmet).filter(isFree));
  }

  function* extend(left: number): Generator<ReadonlySet<T>> {
    if (!mayContinue()) return;
    const options = candidates(left);
    if (left === 0 && (options === 'done' || difference === undefined)) yield chosen;
    if (options === 'done' || options.length === 0) return;
    const areUnknown = options[0]!.return === Infinity;
    const fewestAdded = new Map<string, number>();
    for (const update of options) {
      const added = [...before(update.invoke), update];
      if (added.length < (fewestAdded.get(update.kind) ?? Infinity) && added.every(isFree)) {
        fewestAdded.set(update.kind, added.length);
        toggle(added, 1);
        yield* extend(areUnknown ? left - 1 : left);
        toggle(added, -1);
      }
      excluded.add(update);
    }
    if (!areUnknown && left > 0) yield* extend(left);
    for (const update of options) excluded.delete(update);
  }

  toggle(before(due), 1);
  if (first === undefined) return extend(count);
  toggle([...before(first.invoke), first], 1);
  return extend(count - 1);
}
