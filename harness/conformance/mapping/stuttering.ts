/**
 * Checks a step that leaves the abstract state unchanged. TLA+ always allows such a step, but the
 * action that the mapping names for it is a claim, such as "this read returned the current value".
 * A rule is not asked about an event that its node ignored, because the code then did nothing.
 */
import type { Applied } from '../../simulation/apply.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Spec } from '../../tla/spec.ts';
import type { Mapping } from '../model/mapping.ts';
import { type Dictionary, isInterrupted, MappingError, type NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden, Reading, Stutter } from './explained.ts';

const stuttering: Stutter = { kind: 'stutter' };

interface Bound {
  readonly spec: Spec;
  readonly mapping: Mapping;
}

/** Whether a step that changes no variable must still be this action. */
export function isRequired({ spec, mapping }: Bound, action: NamedAction): boolean {
  if (mapping.strict === true && action.mayStutter !== true) return true;
  return spec.actions.get(action.name)?.writes().length === 0;
}

/**
 * A stuttering step for which the mapping names the actions `named`. The specification has
 * confirmed those in `checked`.
 */
export function stutterOf(named: Reading, checked: Reading): Stutter {
  const others = named.filter(({ key }) => !checked.some((action) => action.key === key));
  return {
    kind: 'stutter',
    checked,
    optional: others.filter(({ mayStutter }) => mayStutter).map(({ name }) => name),
    excused: others.filter(({ mayStutter }) => !mayStutter).map(({ name }) => name),
  };
}

/** `check` compares the step with the first of the readings that the specification allows. */
export function checkStuttering(
  bound: Bound & { readonly dictionary: Dictionary },
  step: Applied,
  check: (readings: readonly Reading[]) => Allowed | Forbidden,
): Stutter | Forbidden {
  let readings: readonly Reading[];
  try {
    readings = stutteringReadings(bound, step);
  } catch (error) {
    // Only a strict mapping must have a result for a step that changes no variable.
    if (bound.mapping.strict === true || !(error instanceof MappingError)) throw error;
    return { kind: 'stutter', excused: [`the rule '${step.event.type}'`] };
  }
  const named = readings.at(-1);
  if (named === undefined) return stuttering;
  const required = readings.map((reading) => reading.filter((action) => isRequired(bound, action)));
  const mayBeNothing = required.some((reading) => reading.length === 0);
  if (mayBeNothing && named.every(({ mayStutter }) => mayStutter)) return stutterOf(named, []);
  // All named actions are tried first, so that they count as checked. If the specification refuses
  // them, only the required actions must hold.
  const whole = orError(() => check(readings));
  if (!(whole instanceof EvaluationError) && whole.kind === 'actions')
    return { kind: 'stutter', checked: whole.actions };
  if (mayBeNothing) return stutterOf(named, []);
  const answer = check(required);
  return answer.kind === 'actions' ? stutterOf(named, answer.actions) : answer;
}

/** Empty if the step may be no action at all. An event without a rule names none. */
function stutteringReadings(
  { mapping, dictionary }: { readonly mapping: Mapping; readonly dictionary: Dictionary },
  step: Applied,
): readonly Reading[] {
  const ofEvent = (): Reading =>
    step.ignored || !mapping.actions[step.event.type] ? [] : dictionary.actionsOf(step);
  if (!isInterrupted(step.event)) return [ofEvent()].filter((reading) => reading.length > 0);
  const crash = mapping.actions.crash ? dictionary.crashOf(step) : [];
  return crash.length === 0 ? [] : [[...ofEvent(), ...crash], crash];
}
