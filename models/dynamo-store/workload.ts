/** The workload of the store, and the checks when it has settled. */
import {
  callsOf,
  crash,
  type Event,
  freeClients,
  giveUpAfter,
  lastOperation,
  type NodeId,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/dynamo-store/client.ts';
import type { Found } from '../../impl/dynamo-store/entry.ts';
import type { Operation } from '../../impl/dynamo-store/message.ts';
import { isWatched, kindOf, watched } from './operations.ts';
import { unsettled } from './siblings.ts';

export type Call = Extract<Event, { type: 'call' }> & { readonly operation: Operation };
type Options = { readonly key?: string; readonly sort?: string; readonly strong?: boolean };

/** A key in the same leaf of the Merkle tree. */
export const neighbour = 'cart x';

export const get = (node: string, { key = watched, ...options }: Options = {}): Call => ({
  type: 'call',
  node,
  operation: { type: 'get', key, ...options },
});
export const put = (
  node: string,
  value: string | null,
  {
    key = watched,
    ...options
  }: Options & Pick<Extract<Operation, { type: 'put' }>, 'context'> = {},
): Call => ({ type: 'call', node, operation: { type: 'put', key, value, ...options } });
const strong = { strong: true };
/** After how many events a client may give up. */
export const giveUpEvents = 40;

/**
 * Each client reads, writes and deletes, strongly or not. A weak put may replace what its client
 * has read last.
 */
export function anything({ callsMax = Infinity, kindMax = Infinity } = {}) {
  return (world: World): readonly Event[] => {
    const free = freeClients(world, callsMax);
    // The clients take turns.
    const client = free[world.history.length % Math.max(1, free.length)];
    const calls = client === undefined ? [] : callsBy(world, client, kindMax);
    return [...calls, ...giveUpAfter(world, giveUpEvents)];
  };
}

/**
 * Clients may crash as well, once each, while they wait for an answer. They crash only between two
 * steps: if a client crashed within a call, before its first message, the mapping could not tell
 * that call from the next one.
 */
export function withClientCrashes(workload: (world: World) => readonly Event[]) {
  return (world: World): readonly Event[] => {
    const offered = workload(world);
    // If no client can call, a crash would be the only choice, and would come far too often.
    const waiting = offered.length === 0 ? [] : openOperations(world);
    const candidates = waiting.filter(({ process }) => world.nodes.get(process)?.crashes === 0);
    return [...offered, ...candidates.map(({ process }) => crash(process))];
  };
}

function callsBy(world: World, client: NodeId, kindMax: number): readonly Call[] {
  const value = `${client} ${callsOf(world, client) + 1}`;
  const last = lastOperation(world.history, client);
  const read = last?.outcome?.type === 'ok' ? (last.outcome.output as Found | null) : null;
  const asked = last?.operation as Operation | undefined;
  const isPlain = asked?.type === 'get' && asked.sort === undefined;
  const replacing = read && isPlain ? { key: asked.key, context: read.context } : {};
  const counts = countsOf(world);
  return [
    // Most of them are weak puts: only these leave hints, and only where replicas answer late.
    ...Array.from({ length: 6 }, () => put(client, value)),
    put(client, value, replacing),
    put(client, value, replacing),
    put(client, null, replacing),
    put(client, null, strong),
    put(client, value, strong),
    get(client),
    get(client),
    get(client, strong),
    get(client, strong),
    get(client, { key: neighbour }),
    put(client, value, { key: neighbour }),
  ].filter(
    ({ operation }) => !isWatched(operation) || (counts.get(kindOf(operation)) ?? 0) < kindMax,
  );
}

/** How many operations of each kind the key has seen. */
function countsOf({ history }: World): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { operation } of history as readonly { readonly operation: Operation }[]) {
    if (!isWatched(operation)) continue;
    const kind = kindOf(operation);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return counts;
}

/** Each client has one operation, at any time. */
export function each(...calls: readonly Call[]) {
  return (world: World): readonly Event[] =>
    calls.filter(({ node }) => callsOf(world, node) === 0 && world.nodes.get(node)?.up === true);
}

/**
 * When the faults have stopped, every client has an answer, and the replicas have the same data.
 */
export function settled(world: World): string | undefined {
  const open = openOperations(world).find(({ process }) => !hasLostAuthor(world, process));
  if (open !== undefined) return `${open.process} waits for an answer`;
  // Replicas come to rest only when all of them are up.
  if ([...world.nodes.values()].some(({ up }) => !up)) return undefined;
  return unsettled(world) ?? runningTimer(world);
}

/** A put waits for the one replica that it has asked to create its version. See the README. */
function hasLostAuthor({ nodes }: World, client: NodeId): boolean {
  const open = (nodes.get(client)?.state as Client | undefined)?.open;
  return open?.phase === 'write' && nodes.get(open.author)?.up === false;
}

/**
 * A node that has nothing to do sets no timers. Otherwise an idle store would send messages
 * forever.
 */
function runningTimer({ nodes }: World): string | undefined {
  const [found] = [...nodes].filter(([, { timers }]) => timers.size > 0);
  return found && `${found[0]} does not come to rest: RestProp`;
}
