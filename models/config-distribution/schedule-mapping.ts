/**
 * The mapping to specs/config-distribution/Schedule.tla. A history without a clock stays in the
 * initial state.
 */
import { createWorld, defineSignature, stutter, timeOf, type World } from 'lockstep/model';
import { cached } from '../lib/cached.ts';
import { clusterOf, control } from './scopes.ts';

const spec = defineSignature({
  module: 'Schedule',
  variables: ['offset', 'uptime', 'wait'],
  actions: { Poll: ['p'], WriteSnapshot: [], Elapse: ['ticks'], Crash: ['n'], Restart: ['n'] },
});

const down = -1;

/** In the order of their numbers in the specification. */
const nodesOf = (world: World): readonly string[] => [...clusterOf(world).proxies, control];

/** The offsets are read from the first timers. */
const initialState = cached((protocol: World['protocol']) => {
  const timers = timersOf(createWorld(protocol));
  const offsets = [...timers.wait].slice(0, -1).map(([proxy, wait]) => [proxy, wait - 1] as const);
  return { ...timers, offset: new Map(offsets) };
});

function timersOf(world: World): Record<'uptime' | 'wait', ReadonlyMap<number, number>> {
  const uptime = new Map<number, number>();
  const wait = new Map<number, number>();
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
  strict: true,
  abstraction: (world) => ({
    ...initialState(world.protocol),
    ...(world.clock && timersOf(world)),
  }),
  actions: {
    timer: ({ node, after }) =>
      node === control && after.clock !== undefined
        ? ['WriteSnapshot']
        : ofNode('Poll', after, node),
    elapse: ({ event }) => ['Elapse', event.ticks],
    call: stutter,
    deliver: stutter,
    input: stutter,
    crash: ({ node, after }) => ofNode('Crash', after, node),
    restart: ({ node, after }) => ofNode('Restart', after, node),
  },
});
