/**
 * For a line that names no action: the step that comes nearest to the logged state, even if a guard
 * forbids it.
 */
import { whyNotAllowed } from '../../conformance/mapping/allowed-steps.ts';
import { differences } from '../../conformance/mapping/difference.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { withLogged } from './logged.ts';
import type { TakenAction } from './steps.ts';
import type { TraceEvent } from './trace.ts';

export interface NearestAction {
  readonly from: State;
  readonly action: TakenAction;
  readonly falsehood: Falsehood | undefined;
}

const statesMax = 50;

/**
 * Among equals, an earlier state wins, and then an enabled step. A step that changes nothing is
 * near to no change.
 */
export function nearestAction(
  spec: Spec,
  states: readonly State[],
  event: TraceEvent,
): NearestAction | undefined {
  const steps = states.slice(0, statesMax).flatMap((from) =>
    [...spec.successors(from), ...spec.nearMisses(from)]
      .filter(({ state }) => state.some((value, i) => value !== from[i]))
      .filter(({ action }) => action === (event.actions?.at(-1)?.name ?? action))
      .map(({ action: name, args, state }) => {
        const to = withLogged(event.after, state) ?? state;
        const wrong = differences(spec, [state, to]).length;
        // A wrong value in the right place is nearer than a change elsewhere.
        const missed = state.filter((value, i) => (value === from[i]) !== (to[i] === from[i]));
        return { from, to, action: { name, args }, distance: wrong + missed.length };
      }),
  );
  const [nearest] = steps.sort((a, b) => a.distance - b.distance);
  if (nearest === undefined) return undefined;
  const { from, to, action } = nearest;
  // An action of an instantiated module has no name in the root module.
  const isNamed = spec.actions.get(action.name)?.parameters.length === action.args.length;
  const found = isNamed ? orError(() => whyNotAllowed(spec, action, from, to)) : undefined;
  return { from, action, falsehood: found instanceof EvaluationError ? undefined : found };
}
