/** The mapping to specs/config-distribution/Schedule.tla. A history without a clock stays in the initial state. */
import { createWorld, defineSignature, stutter, timeOf, type World } from 'lockstep/model';
import { clusterOf, control } from './scopes.ts';

const spec = defineSignature({
  module: 'Schedule',
  variables: ['uptime', 'wait'],
  actions: { Poll: ['p'], WriteSnapshot: [], Elapse: ['ticks'], Crash: ['n'], Restart: ['n'] },
});

const down = -1;

/** In the order of their numbers in the specification. */
const nodesOf = (world: World): readonly string[] => [...clusterOf(world).proxies, control];

const initialStates = new WeakMap<object, ReturnType<typeof timersOf>>();

function timersOf(world: World): Record<'uptime' | 'wait', ReadonlyMap<number, number>> {
  const [uptime, wait] = [new Map<number, number>(), new Map<number, number>()];
  for (const [number, name] of nodesOf(world).entries()) {
    const { up, clock, timers = new Map() } = world.nodes.get(name) ?? {};
    const { monotonic } = timeOf(world, name);
    const [due = down] = (clock?.due ?? timers).values();
    uptime.set(number, up ? monotonic : down);
    wait.set(number, up ? due - monotonic : down);
  }
  return { uptime, wait };
}

function ofNode(action: 'Poll' | 'Crash' | 'Restart', world: World, node: string) {
  const number = nodesOf(world).indexOf(node);
  return number < 0 || world.clock === undefined ? stutter : ([action, number] as const);
}

export const scheduleMapping = spec.mapping({
  abstraction(world) {
    if (world.clock !== undefined) return timersOf(world);
    const initial = initialStates.get(world.protocol) ?? timersOf(createWorld(world.protocol));
    initialStates.set(world.protocol, initial);
    return initial;
  },
  actions: {
    timer: ({ node, after }) =>
      node === control ? ['WriteSnapshot'] : ofNode('Poll', after, node),
    elapse: ({ event }) => ['Elapse', event.ticks],
    call: stutter,
    deliver: stutter,
    input: stutter,
    crash: ({ node, after }) => ofNode('Crash', after, node),
    restart: ({ node, after }) => ofNode('Restart', after, node),
  },
});
