/**
 * Bounds on a sum at the time of an operation. Additions that returned before it began certainly
 * count. Additions invoked before it returned may count, even if they are indeterminate. An output
 * outside the bounds is impossible in every order.
 */
import type { History, Operation } from '../history.ts';

/** Prefix sums by position, separately for positive and negative amounts. */
interface Line {
  readonly positions: Float64Array;
  readonly up: Float64Array;
  readonly down: Float64Array;
}

export class Sums<Input, Output> {
  readonly #history: History<Input, Output>;
  readonly #amounts: Float64Array;
  /** Certain additions by return time, and possible additions by invocation time. */
  readonly #certain: Line;
  readonly #possible: Line;

  /** `amountOf` returns 0 for an operation that adds nothing. */
  constructor(history: History<Input, Output>, amountOf: (input: Input) => number) {
    this.#history = history;
    this.#amounts = Float64Array.from(history, ({ input, outcome }) =>
      outcome === 'fail' ? 0 : amountOf(input),
    );
    const adding = [...history.keys()].filter((index) => this.#amounts[index] !== 0);
    const certain = adding.filter((index) => history[index]!.outcome === 'ok');
    this.#certain = this.#line(certain, (index) => history[index]!.return);
    this.#possible = this.#line(adding, (index) => history[index]!.invoke);
  }

  /** Bounds on the sum of all other operations when this one takes effect. */
  around(operation: number): { readonly least: number; readonly most: number } {
    const { invoke, return: returned } = this.#history[operation]!;
    const certain = countUpTo(this.#certain.positions, invoke, false);
    const possible = countUpTo(this.#possible.positions, returned, true);
    const own = this.#amounts[operation]!;
    return {
      least: this.#certain.up[certain]! + this.#possible.down[possible]! - Math.min(own, 0),
      most: this.#certain.down[certain]! + this.#possible.up[possible]! - Math.max(own, 0),
    };
  }

  #line(operations: readonly number[], positionOf: (index: number) => number): Line {
    const sorted = operations.toSorted((a, b) => positionOf(a) - positionOf(b));
    const up = new Float64Array(sorted.length + 1);
    const down = new Float64Array(sorted.length + 1);
    sorted.forEach((index, at) => {
      up[at + 1] = up[at]! + Math.max(this.#amounts[index]!, 0);
      down[at + 1] = down[at]! + Math.min(this.#amounts[index]!, 0);
    });
    return { positions: Float64Array.from(sorted, positionOf), up, down };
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
    const isIn = positions[middle]! < position || (withEqual && positions[middle] === position);
    if (isIn) low = middle + 1;
    else high = middle;
  }
  return low;
}
