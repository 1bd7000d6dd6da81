/**
 * Checks that no fair action of the specification is enabled once the code is at rest. A run that
 * rests for ever with such an action enabled is not a behaviour of the specification. Fairness
 * often also covers the environment, and only the model can tell which actions those are, so the
 * finding fails a run only if the model has `fairness`. Without it, the finding is a warning
 * (depth.ts). The check leaves out:
 *
 * - worlds with a node down, mappings with hidden variables, and states or successors outside the
 *   CONSTRAINTs;
 * - an action that an event of the workload would take, or a message that is delivered once more.
 */

import { applyDetailed } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { Settled } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import { DiagnosticError, EvaluationError } from '../../tla/diagnostic.ts';
import { fairSuccessors, hasFairness } from '../../tla/fair-steps.ts';
import type { Expr } from '../../tla/semantics/ir.ts';
import type { Spec, State, Successor } from '../../tla/spec.ts';
import { MappingError, ModelError, showAction } from '../mapping/dictionary.ts';
import type { Finding } from '../mapping/finding.ts';
import type { Session } from '../mapping/session.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Model } from '../model/model.ts';
import { orThrown } from './step-checker.ts';

/** Throws ModelError if the model waives an action that the specification does not have. */
export function checkWaivers({ fairness }: Model, spec: Spec): void {
  if (fairness === undefined) return;
  if (!hasFairness(spec))
    throw new ModelError(
      'the model has `fairness`, but the configuration of replay has no SPECIFICATION with WF or SF',
    );
  const unknown = Object.keys(fairness.waived ?? {}).find((name) => !spec.steps.includes(name));
  if (unknown !== undefined)
    throw new ModelError(
      `fairness.waived names ${unknown}, which is not an action of Next; it has ${spec.steps.join(', ')}`,
    );
}

export interface FairnessOutcome {
  readonly found?: Finding | undefined;
  /** Whether the run came to rest and was checked for enabled fair actions. */
  readonly wasAtRest?: boolean;
  /** For a model without `fairness`: makes that check, which cannot fail the run. */
  readonly checkAtRest?: () => Finding | undefined;
}

/**
 * Makes the check at once if the model has `fairness`. Otherwise its finding is only a warning, and
 * the check is deferred, because it is slow and only a few runs get it.
 */
export function checkFairness(session: Session, model: Model, settled: Settled): FairnessOutcome {
  let wasAtRest = false;
  const check = (): Finding | undefined =>
    orThrown(() => {
      const result = checkAtRest(session, model, settled);
      wasAtRest = result !== 'unchecked';
      return result === 'unchecked' ? undefined : result;
    });
  if (model.fairness === undefined) return { checkAtRest: check };
  const found = check();
  return { found, wasAtRest };
}

/** Returns `'unchecked'` if the check does not apply to this run. */
function checkAtRest(
  session: Session,
  { fairness = {} }: Model,
  rest: Settled,
): Finding | 'unchecked' | undefined {
  const { world } = rest;
  if (!hasFairness(session.spec) || session.infers || !isAtRest(session, rest)) return 'unchecked';
  const enabled = enabledFairSteps(session.spec, session.stateOf(world), fairness.waived ?? {});
  if (enabled === undefined) return 'unchecked';
  if (enabled.length === 0) return undefined;
  const external = externalActions(session, world, fairness.retransmits === true);
  const step = enabled.find(({ action }) => !external.has(action));
  if (step === undefined) return undefined;
  const { action: name, args } = step;
  const message = `the code is at rest, but the fair action ${showAction({ name, args })} of ${session.mapping.module} is enabled`;
  return { kind: 'settled', name: `fair ${name}`, class: `settled|fair ${name}`, message };
}

/**
 * Whether nothing happens any more, or only a cycle of events that leaves the abstract state alone.
 */
function isAtRest(session: Session, { end, cycle, steps, world }: Settled): boolean {
  if (end === 'unfinished' || [...world.nodes.values()].some(({ up }) => !up)) return false;
  const state = session.stateOf(world);
  return (
    end === 'quiet' || steps.slice(cycle).every(({ after }) => session.stateOf(after) === state)
  );
}

/**
 * Undefined outside the constraints, or if the engine cannot enumerate the successors or expand the
 * fairness.
 */
export function enabledFairSteps(
  spec: Spec,
  state: State,
  waived: object,
  conjuncts?: readonly Expr[],
): readonly Successor[] | undefined {
  try {
    if (!spec.withinConstraints(state)) return undefined;
    return fairSuccessors(
      spec,
      state,
      (action) => !Object.hasOwn(waived, action),
      conjuncts,
    )?.filter((step) => spec.withinConstraints(step.state));
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof DiagnosticError) return undefined;
    throw error;
  }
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
  try {
    const step = applyDetailed(world, event);
    if (step === undefined || step.ignored) return [];
    if (session.stateOf(step.after) === session.stateOf(world)) return [];
    return session.actionsOf(step).map(({ name }) => name);
  } catch (error) {
    // The step is hypothetical. A history that really takes it reports the error.
    if (error instanceof ProgramError || error instanceof MappingError) return [];
    throw error;
  }
}
