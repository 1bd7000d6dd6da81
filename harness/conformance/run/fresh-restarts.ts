/**
 * A real restart empties the variables of a node's modules, and a simulated one does not. So the
 * steps that a node took after a restart are repeated with freshly loaded modules, and compared.
 */
import type { NodeId, Protocol } from '../../../impl/protocol.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { describeEvent } from '../../simulation/describe.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { sameData } from '../../simulation/same.ts';
import { nodeOf, withNode } from '../../simulation/step.ts';
import type { World } from '../../simulation/world.ts';
import type { Failure } from '../result/result.ts';
import { codeFailure } from './run-twice.ts';

/** The steps of a run, and the index of a restart among them. */
export interface Restart {
  readonly steps: readonly Applied[];
  readonly at: number;
}

/** The restarts after which the node receives a message, and so can show what it remembers. */
export function restartsIn(steps: readonly Applied[]): readonly Restart[] {
  return steps.flatMap(({ event }, at) => {
    if (event.type !== 'restart') return [];
    const life = lifeOf({ steps, at });
    return life.some((step) => step.event.type === 'deliver') ? [{ steps, at }] : [];
  });
}

/** `fresh` is the run's protocol, from modules that have run no step. */
export function checkRestart(restart: Restart, fresh: Protocol): Failure | undefined {
  const life = lifeOf(restart);
  const differing = firstDifference(life, fresh);
  if (differing === undefined) return undefined;
  // Fresh modules have new constants, so a program that compares an input with a constant by
  // identity differs too. Such a program keeps no state, and also differs if its inputs are copied.
  if (firstDifference(life, withCopiedInputs(differing.before.protocol))) return undefined;
  return failureOf(restart, life.slice(0, life.indexOf(differing) + 1));
}

const shownStepsMax = 12;

/** `life` ends with the step that differs. */
function failureOf({ steps, at }: Restart, life: readonly Applied[]): Failure {
  const last = life.at(-1) as Applied;
  const end = steps.indexOf(last);
  const summary = `the code keeps state outside its nodes: if the modules of ${last.node} are loaded again at its restart (event ${at}), it acts differently at event ${end}, ${describeEvent(last.event)}`;
  const report = [
    `${summary}.`,
    'Look for a module-level variable. It outlives a simulated crash, but not a real one.',
    '',
    `The last steps of ${last.node}:`,
    ...life
      .slice(-shownStepsMax)
      .map((step) => `  ${steps.indexOf(step)}  ${describeEvent(step.event)}`),
  ];
  const events = steps.slice(0, end + 1).map(({ event }) => event);
  return codeFailure(summary, report.join('\n'), events);
}

const handlerEvents: readonly string[] = ['restart', 'deliver', 'timer', 'sync', 'call', 'input'];

/** The steps in which the node's program ran, from the restart to its next crash. */
function lifeOf({ steps, at }: Restart): readonly Applied[] {
  const { node } = steps[at] as Applied;
  const life: Applied[] = [];
  for (const step of steps.slice(at)) {
    if (step.node === node && handlerEvents.includes(step.event.type)) life.push(step);
    if (!nodeOf(step.after, node).up) break;
  }
  return life;
}

/**
 * Repeats the node's steps with this protocol, and returns the first whose state or effects differ.
 * Each step starts from the state that this protocol has returned, and not from the recorded state,
 * because a state may hold constants of the modules that made it.
 */
function firstDifference(life: readonly Applied[], protocol: Protocol): Applied | undefined {
  let state: unknown;
  return life.find(({ before, after, event, node, effects }) => {
    const world = { ...withNode(before, node, { ...nodeOf(before, node), state }), protocol };
    try {
      const again = applyDetailed(world, event);
      state = again && stateOf(again.after, node);
      return !sameData([again?.effects, state], [effects, stateOf(after, node)]);
    } catch (error) {
      if (error instanceof ProgramError) return true;
      throw error;
    }
  });
}

function stateOf(world: World, node: NodeId): unknown {
  return nodeOf(world, node).state;
}

/** The protocol whose handlers get a copy of their second argument: the input, or the records. */
function withCopiedInputs(protocol: Protocol): Protocol {
  const program = (node: NodeId): ReturnType<Protocol['program']> => {
    const original = protocol.program(node);
    const get = (_: object, name: string | symbol): unknown => {
      const handler: unknown = Reflect.get(original, name);
      if (typeof handler !== 'function') return handler;
      return (first: unknown, input: unknown, ...rest: unknown[]) =>
        handler.call(original, first, structuredClone(input), ...rest);
    };
    return new Proxy<typeof original>({} as typeof original, { get });
  };
  return Object.create(protocol, { program: { value: program } });
}
