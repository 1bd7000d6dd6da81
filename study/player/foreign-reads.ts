/**
 * Looks for a step of a learner's module that reads a variable of another node. A lab's properties
 * test that for the given variables. The owners of the learner's own variables are only inferred,
 * from random runs, so a finding here is a remark.
 */
import { actorsOf } from '../../harness/conformance/explain/message-chart/actors.ts';
import { networkOf, plainText } from '../../harness/conformance/explain/message-chart/network.ts';
import {
  type Traffic,
  trafficOf,
} from '../../harness/conformance/explain/message-chart/traffic.ts';
import { seededRandom } from '../../harness/lib/random.ts';
import { orError } from '../../harness/tla/diagnostic.ts';
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import type { Successor } from '../../harness/tla/spec.ts';
import { replaceImage } from '../../harness/tla/values/functions.ts';
import { intern } from '../../harness/tla/values/intern.ts';
import { argumentAt, imagesOf, isFunction, type Value } from '../../harness/tla/values/value.ts';

const runCount = 30;
const stepsMax = 25;

/** A part of a variable that belongs to one node. */
interface Part {
  readonly owner: string;
  readonly variable: number;
  /** Its position, if it is one entry of a function. */
  readonly position?: number;
}

/** A sentence about the first such step, if there is one. */
export function foreignRead(spec: LoadedSpec, seed: number): string | undefined {
  const random = seededRandom(seed);
  for (let count = 0; count < runCount; count++) {
    // Beyond the lab's bounds, a correct module may fail to evaluate.
    const found = orError(() => foreignReadIn(spec, randomRun(spec, random)));
    if (typeof found === 'string') return found;
  }
  return undefined;
}

/** Each enabled action is equally likely, however many messages it could receive. */
function randomRun(spec: LoadedSpec, random: () => number): readonly Successor[] {
  const pick = <T>(all: readonly T[]): T | undefined => all[Math.floor(random() * all.length)];
  const first = pick(spec.initialStates());
  const run: Successor[] = [];
  let next: Successor | undefined = first && { action: '', args: [], state: first };
  while (next !== undefined && run.length <= stepsMax) {
    run.push(next);
    const before: readonly Value[] = next.state;
    const steps = spec
      .successors(before)
      .filter(({ state }) => state.some((v, i) => v !== before[i]));
    const action = pick([...new Set(steps.map((step) => step.action))]);
    next = pick(steps.filter((step) => step.action === action));
  }
  return run;
}

function foreignReadIn(spec: LoadedSpec, run: readonly Successor[]): string | undefined {
  const states = run.map(({ state }) => state);
  const network = networkOf(spec.variables, states);
  if (network.shapes.size === 0) return undefined;
  const traffic = trafficOf(spec.specification, network, run);
  const steps = run.map((step, index) => ({ ...step, ...(traffic[index] as Traffic) }));
  const { actors, owners } = actorsOf(spec.specification, network, steps);
  const nodes = new Set(
    traffic.flatMap(({ sent }) => sent.flatMap(({ source, dests }) => [source, ...dests])),
  );
  const parts = (states[0] ?? []).flatMap((value, variable): readonly Part[] => {
    const owner = owners.get(variable);
    if (owner !== undefined || !isFunction(value)) return owner ? [{ owner, variable }] : [];
    return imagesOf(value).map((_, position) => ({
      owner: plainText(argumentAt(value, position)),
      variable,
      position,
    }));
  });
  for (const [index, { action }] of run.entries()) {
    const actor = actors[index];
    if (actor === undefined || !nodes.has(actor)) continue;
    const read = parts.find(
      (part) =>
        part.owner !== actor && nodes.has(part.owner) && dependsOn(spec, part, states, index),
    );
    if (read === undefined) continue;
    return `${action} at ${actor} seems to read ${spec.variables[read.variable]} of ${read.owner}. No implementation can do that, because a node knows about the others only what their messages say.`;
  }
  return undefined;
}

/** Whether the step to this state becomes impossible when the part has another value of the run. */
function dependsOn(
  spec: LoadedSpec,
  { variable, position }: Part,
  states: readonly (readonly Value[])[],
  index: number,
): boolean {
  const partOf = (state: readonly Value[]): Value | undefined => {
    const value = state[variable] as Value;
    return position === undefined
      ? value
      : isFunction(value)
        ? imagesOf(value)[position]
        : undefined;
  };
  const replaced = (state: readonly Value[], other: Value): readonly Value[] => {
    const value = state[variable] as Value;
    if (position === undefined || !isFunction(value)) return state.with(variable, other);
    return state.with(
      variable,
      intern(replaceImage(value, argumentAt(value, position), position, other)),
    );
  };
  const [before = [], after = []] = states.slice(index - 1, index + 1);
  const own = partOf(before);
  if (own === undefined || own !== partOf(after)) return false;
  return [...new Set(states.map(partOf))].some(
    (other) =>
      other !== undefined &&
      other !== own &&
      orError(() => spec.isNext(replaced(before, other), replaced(after, other))) === false,
  );
}
