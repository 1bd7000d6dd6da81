/**
 * The states in which a trace may begin. They are the initial states, unless the trace begins in
 * mid-run: then the header names a predicate for them, or any reachable state will do.
 */

import { createStateTable } from '../../conformance/mapping/state-table.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { TraceError } from './header.ts';
import { agrees, isWholeState, withLogged } from './logged.ts';
import type { Trace } from './trace.ts';

export interface StartStates {
  readonly states: readonly State[];
  /** False if the limit left some out. */
  readonly isComplete: boolean;
}

export function beginsLate({ header }: Trace): boolean {
  return header.midRun === true || header.init !== undefined;
}

/**
 * `limit` bounds the search for reachable states. Throws TraceError if the header's predicate does
 * not exist.
 */
export function startStates(spec: Spec, { header, initial }: Trace, limit: number): StartStates {
  const first = satisfying(spec, header.init);
  if (header.midRun !== true)
    return { states: first.filter((state) => agrees(initial, state, state)), isComplete: true };
  const { states, isComplete } = isWholeState(spec, initial)
    ? { states: first, isComplete: true }
    : reachable(spec, first, limit);
  const changed = states.map((state) => withLogged(initial, state));
  return { states: changed.filter((state) => state !== undefined), isComplete };
}

function satisfying(spec: Spec, predicate: string | undefined): readonly State[] {
  try {
    return spec.initialStates(predicate);
  } catch (error) {
    throw error instanceof TypeError ? new TraceError(`init: ${error.message}`) : error;
  }
}

function reachable(spec: Spec, first: readonly State[], limit: number): StartStates {
  const table = createStateTable();
  for (const state of first) table.idOf(state);
  for (let id = 0; id < table.size() && table.size() <= limit; id++)
    for (const { state } of spec.successors(table.at(id))) table.idOf(state);
  const length = Math.min(table.size(), limit);
  return {
    states: Array.from({ length }, (_, id) => table.at(id)),
    isComplete: length === table.size(),
  };
}
