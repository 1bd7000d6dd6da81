/**
 * Bounds on a sum at the time of an operation. Additions that returned before it began certainly
 * count. Additions invoked before it returned may count, even if they are indeterminate. An output
 * outside the bounds is impossible in every order.
 */
import type { History, Operation } from '../history.ts';

/** Prefix sums by position, separately for positive and negative amounts. */
interface PrefixSums {
  readonly positions: Float64Array;
  readonly positive: Float64Array;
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
    const certain = countUpTo(this.#certain.positions, invoke, false);
    const possible = countUpTo(this.#possible.positions, returned, true);
    // The sum is least if only the certain increases and all possible decreases have happened, and
    // most in the opposite case. The operation is itself among the possible additions, so its
    // amount is taken out again.
    const ownAmount = this.#amounts[operation]!;
    return {
      least:
        this.#certain.positive[certain]! +
        this.#possible.negative[possible]! -
        Math.min(ownAmount, 0),
      most:
        this.#certain.negative[certain]! +
        this.#possible.positive[possible]! -
        Math.max(ownAmount, 0),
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

/** How many of the ascending positions lie before this one, or at it. */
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
