/**
 * Numbers that must not decrease in real time: tokens, the count of a counter that only grows, the
 * length of a log.
 */
import type { History, Operation } from '../history.ts';

/** An operation with its number. */
export interface Measured {
  readonly index: number;
  readonly amount: number;
}

export interface Inversion {
  readonly earlier: Measured;
  readonly later: Measured;
}

/** `undefined` for an operation that says nothing about the number. */
type Measure<Input, Output> = (operation: Operation<Input, Output>) => number | undefined;

/**
 * The first completed operation whose number is below that of an operation that returned before it
 * began, paired with the largest such number. `after` gives the number after an operation took
 * effect, and `before` an upper bound on the number before.
 */
export function firstInversion<Input, Output>(
  history: History<Input, Output>,
  after: Measure<Input, Output>,
  before: Measure<Input, Output>,
): Inversion | undefined {
  const operationOf = ({ index }: Measured) => history[index]!;
  const byReturn = measured(history, after).sort(
    (a, b) => operationOf(a).return - operationOf(b).return,
  );
  const byInvocation = measured(history, before).sort(
    (a, b) => operationOf(a).invoke - operationOf(b).invoke,
  );
  // Of the operations that returned before `later` began, `earlier` has the largest number.
  let earlier: Measured | undefined;
  let next = 0;
  for (const later of byInvocation) {
    for (
      ;
      next < byReturn.length && operationOf(byReturn[next]!).return < operationOf(later).invoke;
      next++
    )
      if (earlier === undefined || byReturn[next]!.amount > earlier.amount)
        earlier = byReturn[next];
    if (earlier !== undefined && earlier.amount > later.amount) return { earlier, later };
  }
  return undefined;
}

function measured<Input, Output>(
  history: History<Input, Output>,
  measure: Measure<Input, Output>,
): Measured[] {
  const measurements: Measured[] = [];
  for (const [index, operation] of history.entries()) {
    const amount = operation.outcome === 'ok' ? measure(operation) : undefined;
    if (amount !== undefined) measurements.push({ index, amount });
  }
  return measurements;
}
