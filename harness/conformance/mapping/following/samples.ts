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
import { callWorkload } from '../../model/call-workload.ts';
import type { Scope } from '../../model/model.ts';

const walksMax = 8;
const stepsMax = 50;
const successorsMax = 2000;
const initialStatesMax = 100;
/** The messages that are kept of each type. */
const examplesMax = 8;

/** Picks one of the items, or undefined if there are none. */
type Choose = <T>(items: readonly T[]) => T | undefined;

/** The choices look random, but are a fixed sequence. */
function chooser(): Choose {
  let count = 0;
  return (items) => items[(mix(mix(++count)) >>> 1) % items.length];
}

/** A step of a walk, with the state in which that walk began. */
export interface SampledStep extends Successor {
  readonly initial: State;
  readonly from: State;
}

interface Walks {
  readonly states: readonly State[];
  readonly steps: readonly SampledStep[];
}

const walksBySpec = new WeakMap<Spec, Walks>();

/** The steps between the states of `sampleStates`. */
export function sampleSteps(spec: Spec): readonly SampledStep[] {
  return walksOf(spec).steps;
}

/** Some reachable states, the first of which is an initial state. Empty if Init has no value. */
export function sampleStates(spec: Spec): readonly State[] {
  return walksOf(spec).states;
}

function walksOf(spec: Spec): Walks {
  const walks = walksBySpec.get(spec) ?? walkSpecification(spec);
  walksBySpec.set(spec, walks);
  return walks;
}

/** Each walk ends when it has no step to a state that is new to it. */
function walkSpecification(spec: Spec): Walks {
  const states: State[] = [];
  const steps: SampledStep[] = [];
  const initials = orError(() => spec.initialStates(undefined, initialStatesMax));
  if (initials instanceof EvaluationError || initials.length === 0) return { states, steps };
  const stepper = openRelation(spec).stepper();
  const choose = chooser();
  const keyOf = (state: State): string => state.map(codeOf).join();
  const timesTaken = new Map<string, number>();
  for (let walk = 0; walk < walksMax; walk++) {
    const initial = (walk === 0 ? initials[0] : choose(initials)) as State;
    const seen = new Set<string>();
    let from = initial;
    while (seen.size < stepsMax) {
      states.push(from);
      seen.add(keyOf(from));
      const successors = orError(() => stepper(from, [0, 1, 2], successorsMax));
      if (successors instanceof EvaluationError) break;
      const toNewStates = successors.filter(({ state }) => !seen.has(keyOf(state)));
      const step = choose(ofRarestActions(toNewStates, timesTaken));
      if (step === undefined) break;
      timesTaken.set(step.action, (timesTaken.get(step.action) ?? 0) + 1);
      steps.push({ ...step, initial, from });
      from = step.state;
    }
  }
  return { states, steps };
}

/**
 * Without this preference, an action that is always enabled, such as a timeout, would fill a walk.
 */
function ofRarestActions(
  steps: readonly Successor[],
  timesTaken: ReadonlyMap<string, number>,
): Successor[] {
  const timesOf = ({ action }: Successor): number => timesTaken.get(action) ?? 0;
  const fewest = Math.min(...steps.map(timesOf));
  return steps.filter((step) => timesOf(step) === fewest);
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

function randomStep(scope: Scope, world: World, choose: Choose): ReturnType<typeof applyDetailed> {
  try {
    const events = [...enabledEvents(world), ...callWorkload(scope, world)];
    const deliveries = events.filter(({ type }) => type === 'deliver');
    // Two of three choices prefer a delivery, so that a short walk reaches the later messages.
    const event = choose(choose([deliveries, deliveries, events]) ?? []) ?? choose(events);
    return event && applyDetailed(world, event);
  } catch {
    // A checked run reports what a program or the workload throws, with the events that cause it.
    return undefined;
  }
}
