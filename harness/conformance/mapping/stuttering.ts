/**
 * Checks a step that leaves the abstract state unchanged. TLA+ always allows such a step, but the
 * action that the mapping names for it may be a claim, such as "this read returned the current
 * value". So a named action is either *required* or not:
 *
 * - An action that writes no variable, such as `Read(value)`, is required. Nothing else would catch
 *   a stale read.
 * - Any other action need not have happened, because a rule may name `Vote` for every request, and
 *   the code may refuse one. A `strict` mapping requires it anyway, unless the rule says
 *   `orStutter`.
 *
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
  const unchecked = named.filter(({ key }) => !checked.some((action) => action.key === key));
  return {
    kind: 'stutter',
    checked,
    optional: unchecked.filter(({ mayStutter }) => mayStutter).map(({ name }) => name),
    excused: unchecked.filter(({ mayStutter }) => !mayStutter).map(({ name }) => name),
  };
}

/**
 * `check` asks the specification whether it allows the step as one of some sequences of actions.
 * There is more than one such reading only if a crash has interrupted the step.
 */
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
  const withAllActions = orError(() => check(readings));
  if (!(withAllActions instanceof EvaluationError) && withAllActions.kind === 'actions')
    return { kind: 'stutter', checked: withAllActions.actions };
  if (mayBeNothing) return stutterOf(named, []);
  const withRequired = check(required);
  return withRequired.kind === 'actions' ? stutterOf(named, withRequired.actions) : withRequired;
}

/**
 * The readings of a step that changes nothing, or none if it may be no action at all. Unlike other
 * steps, such a step needs no rule for its event.
 */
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
