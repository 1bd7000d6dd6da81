/**
 * Checks a step that leaves the abstract state unchanged. TLA+ always allows such a step, but the
 * action that the mapping names for it may be a claim, such as "this read returned the current
 * value". So a named action is either *required* or not:
 *
 * - An action that writes no variable, such as `Read(value)`, is required. Nothing else would catch
 *   a stale read.
 * - Any other action is required where it is enabled, or else a dropped write would pass. Where its
 *   guard is false, the code was right to refuse, as when a rule names `Vote` for every request. A
 *   `strict` mapping requires the action there too. An action in `orStutter` is never required.
 *
 * A rule is not asked about an event that its node ignored, because the code then did nothing.
 */
import type { Applied } from '../../simulation/apply.ts';
import { actsOn } from '../../simulation/event.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import { successorsMax } from '../../tla/fair-steps.ts';
import type { Spec, State } from '../../tla/spec.ts';
import type { Mapping } from '../model/mapping.ts';
import { type Dictionary, isInterrupted, MappingError, type NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden, Reading, Stutter } from './explained.ts';
import { stepsOf } from './named-steps.ts';

const stuttering: Stutter = { kind: 'stutter' };

interface Bound {
  readonly spec: Spec;
  readonly mapping: Mapping;
}

/** Whether a step that changes no variable must still be this action, enabled or not. */
export function isRequired({ spec, mapping }: Bound, action: NamedAction): boolean {
  if (mapping.strict === true && action.mayStutter !== true) return true;
  return spec.actions.get(action.name)?.writes().length === 0;
}

/**
 * The actions that are required where they are enabled. A fault may rightly change nothing, as when
 * the code keeps more across a crash than the specification does.
 */
export function claimedIn(bound: Bound, { event }: Applied, reading: Reading): Reading {
  const isFault = !actsOn(event, 'step') || isInterrupted(event);
  return reading.filter((action) => !(isFault || action.mayStutter) || isRequired(bound, action));
}

/**
 * Whether the actions can be taken in this order. Undefined if that says nothing about the code's
 * step, because an argument is `inferred`, or if their results cannot be listed.
 */
export function areEnabled(spec: Spec, actions: Reading, from: State): boolean | undefined {
  if (actions.length === 0 || actions.some(({ open }) => open !== undefined)) return undefined;
  const areEnabledFrom = (index: number, state: State): boolean =>
    index === actions.length ||
    stepsOf(spec, actions[index] as NamedAction, state, successorsMax).some((step) =>
      areEnabledFrom(index + 1, step.state),
    );
  const result = orError(() => areEnabledFrom(0, from));
  return result instanceof EvaluationError ? undefined : result;
}

/** Sessions cache their verdicts, so the same refusal is asked about many times. */
const enabledByRefusal = new WeakMap<Forbidden, boolean | undefined>();

/**
 * A stuttering step for which the mapping names the actions `named`. The specification has
 * confirmed those in `checked`. With `isDisabled`, it has confirmed that the others cannot happen.
 */
export function stutterOf(named: Reading, checked: Reading, isDisabled = false): Stutter {
  const unchecked = named.filter(({ key }) => !checked.some((action) => action.key === key));
  const isOptional = ({ mayStutter }: NamedAction) => isDisabled || mayStutter;
  return {
    kind: 'stutter',
    checked,
    optional: unchecked.filter(isOptional).map(({ name }) => name),
    excused: unchecked.filter((action) => !isOptional(action)).map(({ name }) => name),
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
  const withRequired = mayBeNothing ? undefined : check(required);
  if (withRequired?.kind === 'forbidden') return withRequired;
  const checked = withRequired?.actions ?? [];
  const claimed = readings.map((reading) => claimedIn(bound, step, reading));
  const last = claimed.at(-1) as Reading;
  if (last.length === required.at(-1)?.length) return stutterOf(named, checked);
  const withClaimed = orError(() => check(claimed));
  if (withClaimed instanceof EvaluationError) return stutterOf(named, checked);
  if (withClaimed.kind === 'actions') return stutterOf(named, withClaimed.actions);
  if (!enabledByRefusal.has(withClaimed))
    enabledByRefusal.set(withClaimed, areEnabled(bound.spec, last, withClaimed.before));
  const isEnabled = enabledByRefusal.get(withClaimed);
  return isEnabled ? withClaimed : stutterOf(named, checked, isEnabled === false);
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
