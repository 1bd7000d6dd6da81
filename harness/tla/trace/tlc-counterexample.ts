/** A counterexample in the shape of TLCExt's `CounterExample`: numbered states, and steps. */
import type { CheckOutcome } from '../outcomes.ts';
import type { Specification } from '../specification.ts';
import { codeOf } from '../values/intern.ts';
import { makeSet, makeTuple, recordOf } from '../values/make.ts';
import type { Value } from '../values/value.ts';
import { actionRecord, type TlcAction, TlcActions } from './tlc-actions.ts';

export type Found = Pick<CheckOutcome, 'trace' | 'loop'>;

/** `from` and `to` are indices in the trace. */
export interface TlcStep {
  readonly from: number;
  readonly to: number;
  readonly action: TlcAction;
}

/** The step back of a lasso is the last one. */
export function tlcSteps(spec: Specification, { trace, loop }: Found): readonly TlcStep[] {
  if (trace.length === 0) return [];
  const order = [...trace.keys(), ...(loop === undefined ? [] : [loop])];
  const rows = order.map((i) => Int32Array.from(trace[i]?.state ?? [], codeOf));
  return new TlcActions(spec)
    .along(rows)
    .slice(1)
    .map((action, from) => ({ from, to: order[from + 1] as number, action }));
}

/** The fields of a state, by the names of the variables. */
export function stateFields(
  { variables }: Specification,
  state: readonly Value[],
): Record<string, Value> {
  return Object.fromEntries(variables.map(({ name, index }) => [name, state[index] as Value]));
}

export function counterexampleValue(spec: Specification, found: Found): Value {
  const states = found.trace.map(({ state }, i) =>
    makeTuple([i + 1, recordOf(stateFields(spec, state))]),
  );
  const steps = tlcSteps(spec, found).map(({ from, to, action }) =>
    makeTuple([states[from] as Value, actionRecord(action), states[to] as Value]),
  );
  return recordOf({ action: makeSet(steps), state: makeSet(states) });
}
