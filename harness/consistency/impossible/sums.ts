/**
 * Bounds on a sum at the time of an operation. Additions that returned before it began are
 * *certain* to count. Additions that were invoked before it returned are *possible*, even if they
 * are indeterminate. For example, if `add 5` has returned, and `add 2` and `add -1` overlap a read,
 * that read lies between 4 and 7. An output outside the bounds is impossible in every order.
 */
import type { History, Operation } from '../history.ts';

/** Some additions in the order of their positions, which are times in the history. */
interface PrefixSums {
  readonly positions: Float64Array;
  /** At the index n, the sum of the positive amounts among the first n additions. */
  readonly positive: Float64Array;
  /** The same for the negative amounts. */
  readonly negative: Float64Array;
}

export class Sums<Input, Output> {
  readonly #history: History<Input, Output>;
  readonly #amounts: Float64Array;
  /** Certain additions by return time, and possible additions by invocation time. */
  readonly #certain: PrefixSums;
  readonly #possible: PrefixSums;

  /** `amountOf` returns 0 for an operation that adds nothing. */
  constructor(history: History<Input, Output>, amountOf: (input: Input) => number) {
    this.#history = history;
    this.#amounts = Float64Array.from(history, ({ input, outcome }) =>
      outcome === 'fail' ? 0 : amountOf(input),
    );
    const adding = [...history.keys()].filter((index) => this.#amounts[index] !== 0);
    const certain = adding.filter((index) => history[index]!.outcome === 'ok');
    this.#certain = this.#prefixSums(certain, (index) => history[index]!.return);
    this.#possible = this.#prefixSums(adding, (index) => history[index]!.invoke);
  }

  /** Bounds on the sum of all other operations when this one takes effect. */
  around(operation: number): { readonly least: number; readonly most: number } {
    const { invoke, return: returned } = this.#history[operation]!;
    const certainCount = countUpTo(this.#certain.positions, invoke, false);
    const possibleCount = countUpTo(this.#possible.positions, returned, true);
    const certainIncrease = this.#certain.positive[certainCount]!;
    const certainDecrease = this.#certain.negative[certainCount]!;
    const possibleIncrease = this.#possible.positive[possibleCount]!;
    const possibleDecrease = this.#possible.negative[possibleCount]!;
    // The operation is itself among the possible additions, so its amount is taken out again.
    const ownAmount = this.#amounts[operation]!;
    return {
      least: certainIncrease + possibleDecrease - Math.min(ownAmount, 0),
      most: certainDecrease + possibleIncrease - Math.max(ownAmount, 0),
    };
  }

  #prefixSums(operations: readonly number[], positionOf: (index: number) => number): PrefixSums {
    const sorted = operations.toSorted((a, b) => positionOf(a) - positionOf(b));
    const positive = new Float64Array(sorted.length + 1);
    const negative = new Float64Array(sorted.length + 1);
    sorted.forEach((index, at) => {
      positive[at + 1] = positive[at]! + Math.max(this.#amounts[index]!, 0);
      negative[at + 1] = negative[at]! + Math.min(this.#amounts[index]!, 0);
    });
    return { positions: Float64Array.from(sorted, positionOf), positive, negative };
  }
}

/** The index of the last invoked `ok` operation that matches. */
export function lastInvoked<Input, Output>(
  history: History<Input, Output>,
  matches: (operation: Operation<Input, Output>) => boolean,
): number | undefined {
  let last: number | undefined;
  for (const [index, operation] of history.entries()) {
    if (operation.outcome !== 'ok' || !matches(operation)) continue;
    if (last === undefined || operation.invoke > history[last]!.invoke) last = index;
  }
  return last;
}

/**
 * How many of the ascending positions lie before this one. With `withEqual`, an equal one counts
 * too.
 */
export function countUpTo(positions: Float64Array, position: number, withEqual: boolean): number {
  let low = 0;
  let high = positions.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const isCounted =
      positions[middle]! < position || (withEqual && positions[middle] === position);
    if (isCounted) low = middle + 1;
    else high = middle;
  }
  return low;
}
