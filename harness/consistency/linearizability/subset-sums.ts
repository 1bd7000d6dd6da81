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
  const remainder = new Map(difference);
  const chosen = new Set<T>();
  const excluded = new Set<T>();
  const isFree = (update: T): boolean => !chosen.has(update) && !excluded.has(update);
  const toggle = (updates: readonly T[], sign: 1 | -1): void => {
    for (const update of updates) {
      if (sign === 1) chosen.add(update);
      else chosen.delete(update);
      for (const [name, amount] of update.adds)
        remainder.set(name, (remainder.get(name) ?? 0) - sign * amount);
    }
  };
  const unchosenBefore = (time: number): T[] =>
    known.filter((update) => update.return < time && !chosen.has(update));
  const pool = { known, unknown, isFree };
  const optionsFor = (unknownLeft: number) =>
    difference === undefined ? known.filter(isFree) : candidates(pool, remainder, unknownLeft);

  function* extend(unknownLeft: number): Generator<ReadonlySet<T>> {
    if (!mayContinue()) return;
    const options = optionsFor(unknownLeft);
    if (unknownLeft === 0 && (options === 'done' || difference === undefined)) yield chosen;
    if (options === 'done' || options.length === 0) return;
    const areUnknown = options[0]!.return === Infinity;
    const fewestAdded = new Map<string, number>();
    for (const update of options) {
      const added = [...unchosenBefore(update.invoke), update];
      if (added.length < (fewestAdded.get(update.kind) ?? Infinity) && added.every(isFree)) {
        fewestAdded.set(update.kind, added.length);
        toggle(added, 1);
        yield* extend(areUnknown ? unknownLeft - 1 : unknownLeft);
        toggle(added, -1);
      }
      excluded.add(update);
    }
    if (!areUnknown && unknownLeft > 0) yield* extend(unknownLeft);
    for (const update of options) excluded.delete(update);
  }

  toggle(unchosenBefore(due), 1);
  if (first === undefined) return extend(count);
  toggle([...unchosenBefore(first.invoke), first], 1);
  return extend(count - 1);
}

/** The updates of a problem, and whether the search may still choose each of them. */
interface Pool<T extends Update> extends Pick<Problem<T>, 'known' | 'unknown'> {
  isFree(update: T): boolean;
}

/**
 * The updates to try next. Every amount in `remainder` that is not 0 needs an update that moves it
 * towards 0, so it is enough to try the updates for one amount. This function takes the amount with
 * the fewest known updates, and turns to unknown updates only if no amount has a known update. The
 * list is empty if the sum is out of reach.
 */
function candidates<T extends Update>(
  { known, unknown, isFree }: Pool<T>,
  remainder: ReadonlyMap<string, number>,
  unknownLeft: number,
): readonly T[] | 'done' {
  const free = known.filter(isFree);
  let fewestKnown: readonly T[] | undefined;
  let helpsUnmetAmount: ((update: T) => boolean) | undefined;
  const unmetBySign = [0, 0];
  for (const [name, missing] of remainder) {
    if (missing === 0) continue;
    const helps = ({ adds }: T) => adds.some((add) => add[0] === name && add[1] * missing > 0);
    const updates = free.filter(helps);
    const reach = updates.reduce((sum, { adds }) => sum + Math.abs(adds[0]![1]), 0);
    if (unknownLeft === 0 && reach < Math.abs(missing)) return [];
    if (updates.length > 0) {
      if (updates.length < (fewestKnown?.length ?? Infinity)) fewestKnown = updates;
      continue;
    }
    // An update raises at most one amount and lowers at most one. So unmet amounts with the same
    // sign need an unknown update each.
    if (++unmetBySign[missing > 0 ? 1 : 0]! > unknownLeft) return [];
    helpsUnmetAmount = helps;
  }
  if (fewestKnown !== undefined) return fewestKnown;
  return helpsUnmetAmount === undefined ? 'done' : unknown.filter(helpsUnmetAmount).filter(isFree);
}
