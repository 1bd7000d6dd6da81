/**
 * Short random walks of the specification and of the code. They show which containers and messages
 * there are, so that one refusal can list every mistake of a model. The walks are the same in every
 * process, and no step is accepted because of them.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { applyDetailed } from '../../../simulation/apply.ts';
import { enabledEvents } from '../../../simulation/enabled.ts';
import type { World } from '../../../simulation/world.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import { openRelation } from '../../../tla/open-relation.ts';
import type { Spec, State, Successor } from '../../../tla/spec.ts';
import { codeOf, mix } from '../../../tla/values/intern.ts';
import type { Scope } from '../../model/model.ts';

const walksMax = 8;
const stepsMax = 50;
const successorsMax = 2000;
const initialStatesMax = 100;
/** The messages that are kept of each type. */
const examplesMax = 8;

function chooser(): <T>(items: readonly T[]) => T | undefined {
  let count = 0;
  return (items) => items[(mix(mix(++count)) >>> 1) % items.length];
}

/** A step of a walk, with the state in which that walk began. */
export interface SampledStep extends Successor {
  readonly initial: State;
  readonly from: State;
}

const sampled = new WeakMap<Spec, readonly State[]>();
const sampledSteps = new WeakMap<Spec, readonly SampledStep[]>();

/** The steps between the states of `sampleStates`. */
export function sampleSteps(spec: Spec): readonly SampledStep[] {
  sampleStates(spec);
  return sampledSteps.get(spec) ?? [];
}

/** Some reachable states, the first of which is an initial state. Empty if Init has no value. */
export function sampleStates(spec: Spec): readonly State[] {
  const states = sampled.get(spec) ?? walkSpecification(spec);
  sampled.set(spec, states);
  return states;
}

function walkSpecification(spec: Spec): readonly State[] {
  const initials = orError(() => spec.initialStates(undefined, initialStatesMax));
  if (initials instanceof EvaluationError || initials.length === 0) return [];
  const stepper = openRelation(spec).stepper();
  const choose = chooser();
  const states: State[] = [];
  const steps: SampledStep[] = [];
  sampledSteps.set(spec, steps);
  const uses = new Map<string, number>();
  for (let walk = 0; walk < walksMax; walk++) {
    let state = walk === 0 ? initials[0] : choose(initials);
    const initial = state as State;
    const seen = new Set<string>();
    while (state !== undefined && seen.size < stepsMax) {
      const from = state;
      states.push(from);
      seen.add(from.map(codeOf).join());
      const all = orError(() => stepper(from, [0, 1, 2], successorsMax));
      if (all instanceof EvaluationError) break;
      const fresh = all.filter((step) => !seen.has(step.state.map(codeOf).join()));
      const step = choose(rarest(fresh, uses));
      if (step === undefined) break;
      uses.set(step.action, (uses.get(step.action) ?? 0) + 1);
      steps.push({ ...step, initial, from });
      state = step.state;
    }
  }
  return states;
}

/** The steps of the actions that were taken least, which lead deeper than a timeout does. */
function rarest(steps: readonly Successor[], uses: ReadonlyMap<string, number>): Successor[] {
  const least = Math.min(...steps.map(({ action }) => uses.get(action) ?? 0));
  return steps.filter(({ action }) => (uses.get(action) ?? 0) === least);
}

/** Some messages that the code sends in runs without faults, by their type. */
export function sampleMessages(
  scope: Scope,
  initial: World,
): ReadonlyMap<string, readonly Envelope[]> {
  const examples = new Map<string, Envelope[]>();
  const note = (message: Envelope): void => {
    const known = examples.get(message.type) ?? [];
    if (known.length < examplesMax) examples.set(message.type, [...known, message]);
  };
  const choose = chooser();
  initial.network.inFlight.forEach(note);
  for (let walk = 0; walk < walksMax; walk++) {
    let world = initial;
    for (let count = 0; count < stepsMax; count++) {
      const step = randomStep(scope, world, choose);
      for (const effect of step?.effects ?? []) if (effect.kind === 'send') note(effect.message);
      world = step?.after ?? world;
    }
  }
  return examples;
}

function randomStep(
  scope: Scope,
  world: World,
  choose: ReturnType<typeof chooser>,
): ReturnType<typeof applyDetailed> {
  try {
    const events = [...enabledEvents(world), ...scope.workload(world)];
    const deliveries = events.filter(({ type }) => type === 'deliver');
    const event = choose(choose([deliveries, deliveries, events]) ?? []) ?? choose(events);
    return event && applyDetailed(world, event);
  } catch {
    // A checked run reports what a program or the workload throws, with the events that cause it.
    return undefined;
  }
}
