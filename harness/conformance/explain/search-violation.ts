/** A bounded breadth-first search of the specification's own steps for a violated property. */
import { EvaluationError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { codeOf } from '../../tla/values/intern.ts';
import type { IsOver } from '../shrink/investigation.ts';

/** The budget of a search, in states. */
export const statesMax = 4_000;

/**
 * Returns undefined on an evaluation error, which can occur in states that the spec itself never
 * reaches.
 */
export function ifDefined<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** Finds the nearest step of the spec that violates an invariant or an action property. */
export function searchViolation(
  spec: Spec,
  from: State,
  limit: number,
  isOver: IsOver,
): { readonly broken: string; readonly depth: number } | undefined {
  const key = (state: State) => state.map(codeOf).join();
  const seen = new Set([key(from)]);
  /** Returns the name of a violated property, or else appends the new successors to `next`. */
  const expand = (state: State, next: State[]): string | undefined => {
    for (const { state: successor } of ifDefined(() => spec.successors(state, limit)) ?? []) {
      const actionProperty = ifDefined(() => spec.violatedStep(state, successor));
      if (actionProperty !== undefined) return actionProperty;
      const successorKey = key(successor);
      if (seen.has(successorKey)) continue;
      seen.add(successorKey);
      const invariant = ifDefined(() => spec.violatedInvariant(successor));
      if (invariant !== undefined) return invariant;
      if (spec.withinConstraints(successor)) next.push(successor);
    }
    return undefined;
  };
  let frontier: State[] = [from];
  for (let depth = 1; frontier.length > 0 && seen.size < limit; depth++) {
    const next: State[] = [];
    for (const state of frontier) {
      if (seen.size >= limit || isOver()) break;
      const broken = expand(state, next);
      if (broken !== undefined) return { broken, depth };
    }
    frontier = next;
  }
  return undefined;
}
