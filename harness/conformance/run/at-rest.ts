/**
 * Checks that the code owes no fair action of the specification once it is at rest. A run that
 * rests for ever with such an action enabled is not a behaviour of the specification.
 *
 * Fairness often also covers the environment, and a specification's network may lose nothing. So
 * owed-actions.ts reports only an action that is clearly up to the nodes. A model that writes out
 * its mapping and has `fairness` tells the environment's actions itself, by waiving them. Any other
 * enabled action is then reported, unless an event of the workload or a copy of a message takes it.
 *
 * Code that never rests is checked on the last part of its settling, as if that part were repeated
 * for ever. A CONSTRAINT does not limit the code, so the check also applies beyond it. But the code
 * may share one of its limits, so a step that would exceed a limit is not owed.
 */

import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import type { Settled } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import { exceedsConstraint } from '../../tla/constraint-conjuncts.ts';
import { DiagnosticError, EvaluationError } from '../../tla/diagnostic.ts';
import { fairSuccessors, hasFairness } from '../../tla/fair-steps.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { Expr } from '../../tla/semantics/ir.ts';
import type { Spec, State, Successor } from '../../tla/spec.ts';
import { ModelError, showAction } from '../mapping/dictionary.ts';
import type { Finding } from '../mapping/finding.ts';
import { visibleValues } from '../mapping/hidden-variables.ts';
import type { Session } from '../mapping/session.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { FairnessRule, Model } from '../model/model.ts';
import { imagined, type RunAtRest } from './initiative.ts';
import { OwedActions, type Owing } from './owed-actions.ts';
import { orThrown, type StepChecker } from './step-checker.ts';

/** Throws ModelError if the model waives an action that the specification does not have. */
export function checkWaivers({ fairness }: Model, spec: Spec): void {
  if (fairness === undefined) return;
  if (!hasFairness(spec))
    throw new ModelError(
      'the model has `fairness`, but the configuration of replay has no SPECIFICATION with WF or SF',
    );
  const isAction = (name: string): boolean =>
    spec.steps.includes(name) || openRelation(spec).steps.includes(name);
  const unknown = Object.keys(fairness.waived ?? {}).find((name) => !isAction(name));
  if (unknown !== undefined)
    throw new ModelError(
      `fairness.waived names ${unknown}, which is not an action of Next; it has ${spec.steps.join(', ')}`,
    );
}

export interface FairnessOutcome {
  readonly found?: Finding | undefined;
  /** Undefined if the specification has no fairness, or the run was not settled. */
  readonly isFairnessChecked?: boolean;
  /** What has prevented the check, if the model could change that. */
  readonly fairnessGap?: string | undefined;
  /** The reason why the check gave no result, although an action seems to be owed. */
  readonly unjudged?: string | undefined;
}

const gaps = {
  uncompared: 'a history went beyond a bound, so its end was not compared',
  unlisted: 'the fair steps at the end of a history were too many, or could not be evaluated',
  skipped: 'an action seemed to be owed, but may have needed a lost message that is not compared',
  ambiguous:
    'an action seemed to be owed, but the code kept taking it with arguments that are only inferred',
};

/** `steps` are all steps of the run that `checker` has checked, and `rest` is its last settling. */
export function checkFairness(
  checker: StepChecker,
  model: Model,
  run: Pick<RunAtRest, 'steps' | 'rest'>,
): FairnessOutcome {
  if (!hasFairness(checker.session.spec)) return {};
  let outcome: FairnessOutcome = { isFairnessChecked: false };
  if ([...run.rest.world.nodes.values()].some(({ up }) => !up)) return outcome;
  const exception = orThrown(() => {
    outcome = checkEnd(checker, model, run);
    return undefined;
  });
  return exception === undefined ? outcome : { ...outcome, found: exception };
}

function checkEnd(
  checker: StepChecker,
  { fairness }: Model,
  { steps, rest }: Pick<RunAtRest, 'steps' | 'rest'>,
): FairnessOutcome {
  const { session } = checker;
  const end = checker.end(rest.world);
  if (end === undefined) return { isFairnessChecked: false, fairnessGap: gaps.uncompared };
  const isStill = isAtRest(session, rest);
  const isWhole = session.mapping.byName === undefined && !session.infers;
  const run = { steps, rest, end, isStill };
  const owing: Owing =
    fairness !== undefined && isWhole && isStill
      ? enabledAction(session, fairness, rest.world)
      : (ifEvaluable(() => new OwedActions(session, run, fairness ?? {}).find()) ?? {
          kind: 'unlisted',
        });
  if (owing.kind === 'nothing') return { isFairnessChecked: true };
  if (!('step' in owing)) return { isFairnessChecked: false, fairnessGap: gaps[owing.kind] };
  const { action: name, args } = owing.step;
  const action = `the fair action ${showAction({ name, args })} of ${session.mapping.module}`;
  const enabled = owing.isIntermittent ? 'is enabled again and again' : 'stays enabled';
  const message =
    isStill && !owing.isIntermittent
      ? `the code is at rest, but ${action} is enabled`
      : `the code ${rest.end === 'livelock' ? 'repeats a cycle' : 'does not come to rest'}, and ${action} ${enabled} without being taken`;
  const advice = `If the code need not take it, add \`fairness: { waived: { ${name}: 'the reason' } }\` to the model.`;
  if (owing.kind === 'owed') {
    const about = { name: `fair ${name}`, class: `settled|fair ${name}` };
    return {
      found: { kind: 'settled', ...about, message, advice: [advice] },
      isFairnessChecked: true,
    };
  }
  const doubt =
    rest.end === 'unfinished'
      ? '. If the code takes it later, raise settleEventsMax'
      : ', unless one of too many states disables it';
  return { isFairnessChecked: false, unjudged: `${message}${doubt}. ${advice}` };
}

/** The check for a model that writes out its mapping, and has `fairness`. */
function enabledAction(session: Session, fairness: FairnessRule, world: World): Owing {
  const enabled = enabledFairSteps(session.spec, session.stateOf(world), fairness.waived ?? {});
  if (enabled === undefined) return { kind: 'unlisted' };
  if (enabled.length === 0) return { kind: 'nothing' };
  const external = externalActions(session, world, fairness.retransmits === true);
  const step = enabled.find(({ action }) => !external.has(action));
  return step === undefined ? { kind: 'nothing' } : { kind: 'owed', step };
}

/** Whether nothing happens any more, or only a cycle that changes no compared variable. */
function isAtRest(session: Session, { end, cycle, steps, world }: Settled): boolean {
  if (end === 'unfinished') return false;
  const valuesIn = (each: World) =>
    session.correspondence?.observe(each) ??
    (session.infers ? visibleValues(session, each) : session.stateOf(each));
  const values = valuesIn(world);
  const isSame = ({ after }: Applied) => valuesIn(after).every((value, at) => value === values[at]);
  return end === 'quiet' || steps.slice(cycle).every(isSame);
}

/** Undefined if the engine cannot enumerate some successors, or cannot expand the fairness. */
function ifEvaluable<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof DiagnosticError) return undefined;
    throw error;
  }
}

/** Undefined if the engine cannot enumerate the successors, or cannot expand the fairness. */
export function enabledFairSteps(
  spec: Spec,
  state: State,
  waived: object,
  conjuncts?: readonly Expr[],
): readonly Successor[] | undefined {
  return ifEvaluable(() => {
    const isSelected = (action: string): boolean => !Object.hasOwn(waived, action);
    return fairSuccessors(spec, state, isSelected, conjuncts)?.filter(
      (step) => !exceedsConstraint(spec, state, step.state),
    );
  });
}

/**
 * The actions that the code would take for an event of the workload, or for another copy of an
 * earlier message.
 */
function externalActions(
  session: Session,
  world: World,
  retransmits: boolean,
): ReadonlySet<string> {
  const { network } = world;
  const copies = retransmits ? [] : network.everSent;
  const flooded: World = { ...world, network: { ...network, inFlight: copies } };
  return new Set([
    ...callWorkload(session.scope, world).flatMap((event) => actionsOf(session, world, event)),
    ...copies.flatMap((message) => actionsOf(session, flooded, { type: 'deliver', message })),
  ]);
}

function actionsOf(session: Session, world: World, event: Event): readonly string[] {
  const actions = imagined(() => {
    const step = applyDetailed(world, event);
    if (step === undefined || step.ignored) return [];
    return session.stateOf(step.after) === session.stateOf(world) ? [] : session.actionsOf(step);
  });
  return (actions ?? []).map(({ name }) => name);
}
