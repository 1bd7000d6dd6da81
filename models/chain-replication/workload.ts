/**
 * The workload: clients make requests, failures are detected, and operators retire servers. The
 * failure detector is perfect (paper, section 3), so it may read the global state, as may the check
 * at the end of a run.
 */
import {
  callsOf,
  type Event,
  type FinishedRun,
  idleTimer,
  type NodeId,
  type NodeWorld,
  openOperation,
  type World,
} from 'lockstep/model';
import type { Master, MasterInput } from '../../impl/chain-replication/master.ts';
import { isComplete, type Server } from '../../impl/chain-replication/server.ts';
import type { Operation } from '../../impl/chain-replication/store.ts';

export interface WorkloadOptions {
  /** A client's next operations, given its own number of calls and that of all clients. */
  readonly operations: (client: NodeId, calls: number, all: number) => readonly Operation[];
  readonly callsMax: number;
  readonly retirable: readonly NodeId[];
  /** How many servers may be out of service at a time. */
  readonly retiredMax: number;
}

export function workload(options: WorkloadOptions): (world: World) => readonly Event[] {
  return (world) => [...calls(world, options), ...failures(world), ...retirements(world, options)];
}

/**
 * The end of each connection from a server that has crashed: it may never have left the server. For
 * a `set` network, where nothing else is in flight.
 */
export function unsent({ nodes, network }: World): readonly Event[] {
  const newest = new Map(network.inFlight.map((one) => [`${one.source} ${one.dest}`, one]));
  return [...newest.values()].flatMap((message): Event[] =>
    nodes.get(message.source)?.up === false ? [{ type: 'drop', message }] : [],
  );
}

/** Every client puts its own name, or reads. */
export function ownName(client: NodeId): readonly Operation[] {
  return [
    { type: 'get', key: 'x' },
    { type: 'put', key: 'x', value: client },
  ];
}

/** The first client puts its own name, and the other reads at any server. */
export function writerAndReader(client: NodeId): readonly Operation[] {
  return [
    client === 'c1'
      ? { type: 'put', key: 'x', value: client }
      : { type: 'read', key: 'x', bound: 0 },
  ];
}

const valuesMax = 6;

/**
 * Values rotate, so that most writes are distinct. One key is hot, and another is rarely used.
 */
export function anything(_client: NodeId, calls: number, all: number): readonly Operation[] {
  const value = valueAt(all);
  return [
    { type: 'get', key: 'x' },
    { type: 'read', key: 'x', bound: calls % 2 },
    { type: 'put', key: 'x', value },
    { type: 'cas', key: 'x', from: all === 0 ? null : valueAt(all - 1), to: value },
    calls % 2 === 0 ? { type: 'put', key: 'y', value } : { type: 'get', key: 'y' },
  ];
}

function valueAt(n: number): string {
  return `v${(n % valuesMax) + 1}`;
}

function calls(world: World, { operations, callsMax }: WorkloadOptions): Event[] {
  const all = world.history.length;
  return world.protocol.clients.flatMap((node): Event[] => {
    if (openOperation(world, node) !== undefined) return [];
    const made = callsOf(world, node);
    if (made >= callsMax) return [];
    return operations(node, made, all).map((operation) => ({ type: 'call', node, operation }));
  });
}

/**
 * The last failure of each server, also after it has rejoined. A report of the first incarnation
 * need not name it while it is down.
 */
function failures(world: World): Event[] {
  const { config } = masterOf(world);
  if (config.chain.length <= 1) return [];
  return config.chain.flatMap((server) => {
    const { up, records } = world.nodes.get(server) as NodeWorld;
    const incarnation = records.length - Number(up);
    const named = up || incarnation > 1 ? { incarnation } : {};
    return incarnation === 0 ? [] : [toMaster({ type: 'Failed', server, ...named })];
  });
}

function retirements(world: World, { retirable, retiredMax }: WorkloadOptions): Event[] {
  const { config, leaving } = masterOf(world);
  if (leaving !== null || config.chain.length <= 1) return [];
  const retired = [...world.nodes.values()].filter(
    ({ state }) => (state as Partial<Server> | undefined)?.role === 'Retired',
  );
  if (retired.length >= retiredMax) return [];
  const candidates = config.chain.filter((server) => retirable.includes(server));
  return candidates.map((server) => toMaster({ type: 'Retire', server }));
}

function toMaster(input: MasterInput): Event {
  return { type: 'input', node: 'master', input };
}

function masterOf(world: World): Master {
  return world.nodes.get('master')?.state as Master;
}

/**
 * The reason why the chain has not settled although a server survives. Undefined if it has settled,
 * or if a crash left no survivor.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  return neverSettles(world) ?? idleTimer(run);
}

function neverSettles(world: World): string | undefined {
  const { config } = masterOf(world);
  const chain = config.chain.map((name) => world.nodes.get(name)?.state as Server);
  const isNamed = ({ self, incarnation }: Server) => config.incarnation[self] === incarnation;
  if (!chain.some((server) => isComplete(server) && isNamed(server))) {
    const hasCrashed = (name: NodeId) => (world.nodes.get(name)?.crashes ?? 0) > 0;
    if (Object.keys(config.incarnation).some(hasCrashed)) return undefined;
    return 'the store is lost, although no server has crashed: SurvivorWithoutCrashInv';
  }
  const head = chain[0] as Server;
  for (const { self, role, view, hist, committed } of chain) {
    const isTail = self === config.chain.at(-1);
    if (view.epoch !== config.epoch) return `${self} acts on epoch ${view.epoch}`;
    if (role !== (isTail ? 'Tail' : 'Member')) return `${self} is ${role}`;
    if (hist.size !== head.hist.size) return `${self} lacks updates: EveryWriteCommitsProp`;
    if (committed !== hist.size) return `${self} holds updates for uncommitted`;
  }
  return undefined;
}
