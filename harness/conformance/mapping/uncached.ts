/**
 * Computes again, without the caches, what a session has found about a step. The caches assume that an abstraction is a
 * function of the world, that its data never changes, and that a formula has one value.
 */
import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import type { State } from '../../tla/spec.ts';
import { fromPlain, fromPlainUncached } from '../../tla/values/convert.ts';
import { activate } from '../../tla/variants.ts';
import { isAllowed } from './allowed-steps.ts';
import { abstractionOf, nameOf } from './dictionary.ts';
import { brokenProperty, type Session } from './session.ts';

/** `again` equals `world`, which the session has mapped. Describes the first variable that now has another value. */
export function abstractionDifference(
  session: Session,
  world: World,
  again: World,
): string | undefined {
  const { spec, mapping } = session;
  const plain = abstractionOf(mapping, again);
  const state = session.infers ? undefined : session.stateOf(world);
  activate(spec);
  for (const [index, name] of spec.variables.entries()) {
    if (mapping.hidden?.includes(name)) continue;
    if ((state?.[index] ?? fromPlain(plain[name])) !== fromPlainUncached(plain[name]))
      return `the abstraction of ${nameOf(mapping)} gave two values of ${name}`;
  }
  return undefined;
}

/** `step` has passed its checks, and `again` equals the world after it. Describes the first difference. */
export function uncachedDifference(
  session: Session,
  step: Applied,
  again: World,
): string | undefined {
  const { spec } = session;
  const difference = abstractionDifference(session, step.after, again);
  if (difference !== undefined || session.infers) return difference;
  const state = session.stateOf(step.after);
  const answer = session.explains(step);
  if (answer.kind === 'stutter') return undefined;
  const passes =
    answer.kind === 'actions' &&
    answer.actions.every((action, at) =>
      isAllowed(spec, action, answer.path[at] as State, answer.path[at + 1] as State),
    ) &&
    (brokenProperty(spec, answer) ?? spec.violatedInvariant(state)) === undefined;
  return passes ? undefined : `${spec.module} accepted the step only once`;
}
