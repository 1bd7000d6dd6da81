/**
 * Corrects the action that the refusal of a crash or a restart blames. The nearest action is chosen
 * by its result alone, so it may be a handler's action or another node's restart, whose guard has
 * nothing to do with the mistake. This affects only the report, and never the verdict.
 */
import { downNodeVariables } from './down-nodes.ts';
import type { Explained, Forbidden } from './explained.ts';
import { isFailureName } from './following/failure-actions.ts';
import { actionOf } from './inferred-goal.ts';
import type { Session } from './session.ts';

/** Without an action for the crash, the report lists what the crash has lost. */
export function blamedAsCrash(verdict: Explained): Explained {
  if (!hasNearestAction(verdict)) return verdict;
  const isOfCrash = verdict.actions.some(({ name }) => isFailureName(name));
  return isOfCrash ? verdict : withoutAction(verdict);
}

/** A restart that ends an outage must take the node's own action for it, and only once. */
export function blamedAsRestart({ spec, mapping }: Session, verdict: Explained): Explained {
  if (!hasNearestAction(verdict)) return verdict;
  const { actions, before, after } = verdict;
  const changed = downNodeVariables(mapping).filter((at) => before[at] !== after[at]);
  const restart = spec
    .successors(before)
    .find(({ state }) => changed.every((at) => state[at] === after[at]));
  if (changed.length === 0 || restart === undefined) return verdict;
  const own = actionOf(restart);
  const writers = changed.flatMap((at) => spec.stepsWriting(at));
  const taken = actions.filter(({ name }) => writers.includes(name));
  if (taken.length === 1 && taken[0]?.key === own.key) return verdict;
  return { ...withoutAction(verdict), actions: [own], nearestResult: restart.state };
}

/** A refusal by a property has the actions that were really found. */
function hasNearestAction(verdict: Explained): verdict is Forbidden {
  return verdict.kind === 'forbidden' && verdict.broken === undefined;
}

function withoutAction({ nearestResult: _, ...verdict }: Forbidden): Forbidden {
  return { ...verdict, actions: [], failing: 0, from: verdict.before };
}
