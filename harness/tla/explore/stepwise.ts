/**
 * A computation that yields between its steps, so that its caller can handle a signal, or write a
 * checkpoint. The caller must evaluate no other specification in between.
 */

/** A search yields `searched` after its last step. What follows is one step of any length. */
// biome-ignore lint/suspicious/noConfusingVoidType: a step yields the result of a procedure.
export type Stepwise<Result> = Generator<void | 'searched', Result, void>;

export function completed<Result>(steps: Stepwise<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
