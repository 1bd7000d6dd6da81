/**
 * The exhaustive scopes: one process and the database. Requests and timers are inputs, and replies
 * to clients are dropped.
 */
import {
  apply,
  type Effect,
  type Event,
  fire,
  input,
  type NodeId,
  type Protocol,
  type RefineScopeDefinition,
  timeOf,
  type World,
  withManualTimers,
  withoutEffects,
  withSetup,
} from 'lockstep/model';
import { localCache } from '../../impl/local-cache/local-cache.ts';
import type { Message, Operation } from '../../impl/local-cache/message.ts';
import type { CacheSettings, Tuning } from '../../impl/local-cache/options.ts';
import { processIn, trafficOf, writesElsewhere } from './mapping.ts';
import { database, replayed, watched } from './scopes.ts';

/** The constants of the configurations, with the defaults that they share. */
const defaults = {
  keys: ['a'],
  clients: ['alice'],
  values: [1],
  invalidates: false,
  fails: false,
  timeMax: 0,
  requestsMax: 2,
  othersMax: 0,
  crashesMax: 0,
};

type Bounds = typeof defaults;

const give = (message: Message): Event => input(message.dest, { type: 'give', message });

function alone(settings: CacheSettings): Protocol {
  const plain = withManualTimers(localCache(settings));
  // Neither replies nor revalidations change a state.
  const isOutside = (effect: Effect) =>
    effect.kind === 'send' &&
    (effect.message.type === 'Revalidate' || !plain.nodes.includes(effect.message.dest));
  const open = (node: NodeId) => {
    const program = plain.program(node);
    const take: typeof program.input = (state, given, now) =>
      given.type === 'give'
        ? program.receive(state, given.message, now)
        : program.input?.(state, given, now);
    return withoutEffects({ ...program, input: take }, isOutside);
  };
  const ofDatabase = open(database);
  const ofProcess = open(watched);
  return {
    ...plain,
    program: (node) => (node === database ? ofDatabase : ofProcess),
    validateInput: () => undefined,
  };
}

/** The requests to the database, with the one that the dirty writes will need. */
const requestsIn = (world: World): number =>
  trafficOf(world).requests.length + Math.min(1, processIn(world)?.dirty.size ?? 0);

function workload(bounds: Bounds): (world: World) => readonly Event[] {
  const { keys, clients, values, invalidates, fails, timeMax, requestsMax, othersMax } = bounds;
  const request = (operation: Operation, source = 'alice') =>
    give({ type: 'Request', source, dest: watched, number: 1, operation });
  const calls = keys.flatMap((key) => [
    ...clients.map((client) => request({ type: 'get', key }, client)),
    ...values.map((value) =>
      request(value === 0 ? { type: 'delete', key } : { type: 'put', key, value }),
    ),
    ...(invalidates ? [request({ type: 'invalidate', key })] : []),
  ]);
  const elsewhere = keys.map((key) =>
    give({ type: 'Store', source: 'p2', dest: database, number: 1, writes: [[key, 2]] }),
  );
  return (world) => {
    const process = processIn(world);
    const fits = (event: Event) =>
      requestsIn(world) < requestsMax || requestsIn(apply(world, event) ?? world) <= requestsMax;
    const events = [...(writesElsewhere(world).length < othersMax ? elsewhere : [])];
    if (process === undefined) return events;
    if (timeOf(world, watched).monotonic < timeMax) events.push({ type: 'elapse', ticks: 1 });
    if (process.dirty.size > 0) events.push(fire(watched, 'flush'));
    if (fails)
      events.push(...[...process.loads.keys()].map((number) => fire(watched, `load ${number}`)));
    return [...calls.filter(fits), ...events];
  };
}

function scope(
  name: string,
  tuning: Partial<Tuning>,
  changes: Partial<Bounds>,
): RefineScopeDefinition {
  const bounds = { ...defaults, ...changes };
  const lifetimes = { ttlTicks: 2, negativeTicks: 1, errorTicks: 1, refreshTicks: 0 };
  const settings = {
    ...replayed.settings,
    processes: [watched],
    clients: [],
    capacity: 1,
    ...lifetimes,
    ...tuning,
  };
  return {
    config: `MCLocalCacheRefine${name}.cfg`,
    protocol: withSetup(alone(settings), { settings, keys: bounds.keys }),
    options: { network: 'set' },
    workload: workload(bounds),
    faults: bounds.crashesMax > 0 ? ['crash'] : [],
    crashable: [watched],
    crashesMax: bounds.crashesMax,
    worldsMax: 50_000,
  };
}

export const refine = scope('', {}, { invalidates: true, othersMax: 1 });

export const refineAlso: readonly RefineScopeDefinition[] = [
  scope('Aside', { policy: 'cache-aside' }, { invalidates: true, clients: ['alice', 'bob'] }),
  scope('Back', { policy: 'write-back' }, { values: [0, 1], crashesMax: 1 }),
  scope('Time', { refreshTicks: 1 }, { fails: true, timeMax: 2 }),
  scope('Lru', { capacity: 2 }, { keys: ['a', 'b', 'c'], values: [], requestsMax: 3 }),
];
