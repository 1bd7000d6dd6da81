/** The workload: callers call any shard, and shards fail and recover. */
import {
  call,
  type Event,
  type FinishedRun,
  freeClients,
  idleTimer,
  input,
  type NodeId,
  openOperations,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/circuit-breaker/message.ts';
import type { ShardFault } from '../../impl/circuit-breaker/service.ts';
import { breakerOf, failingIn, type Setup } from './scopes.ts';

/** `ask('alice', 'c1', 'orders')` */
export const ask = (client: NodeId, body: string, shard: string): Event =>
  call(client, { shard, body } satisfies Operation);

export const shardFault = (type: ShardFault['type'], shard: string): Event =>
  input('service', { type, shard } satisfies ShardFault);

/** Any client calls any shard, with a distinct body each time. */
export const workload =
  (callsMax: number) =>
  (world: World): readonly Event[] => {
    const { length } = world.history;
    if (length >= callsMax) return [];
    const calls = freeClients(world).flatMap((client) =>
      setupOf<Setup>(world).shards.map((shard) => ask(client, `c${length + 1}`, shard)),
    );
    // At most one fault is offered, so that calls are more frequent.
    return [...calls, ...shardFaults(world).slice(length % 3, (length % 3) + 1)];
  };

/** Each client calls one shard, once. */
export const oneCallEach = (world: World): readonly Event[] =>
  freeClients(world, 1).flatMap((client) =>
    setupOf<Setup>(world).shards.map((shard) => ask(client, 'anything', shard)),
  );

/** Alice calls these shards, one after the other. */
export const inTurn =
  (shards: readonly string[]) =>
  (world: World): readonly Event[] =>
    freeClients(world, shards.length).map((client) =>
      ask(client, 'anything', shards[world.history.length] as string),
    );

/** One call, and three more while the circuit is half-open. */
export function threeProbes(world: World): readonly Event[] {
  const { length } = world.history;
  const client = ['alice', 'alice', 'bob', 'carol'][length];
  if (client === undefined || !freeClients(world).includes(client)) return [];
  const mode = breakerOf(world)?.circuits.known.get('s1')?.mode;
  return length === 0 || mode === 'half-open' ? [ask(client, 'anything', 's1')] : [];
}

/** Each healthy shard may fail, and each failing one may recover. */
export function shardFaults(world: World): readonly Event[] {
  if (!world.nodes.get('service')?.up) return [];
  return setupOf<Setup>(world).shards.map((shard) =>
    shardFault(failingIn(world).has(shard) ? 'recover' : 'fail', shard),
  );
}

/** In a real cluster, `orders` alternates between healthy and failing every sixty calls. */
export function operator(world: World): readonly Event[] {
  const shouldFail = Math.floor(world.history.length / 60) % 2 === 1;
  if (shouldFail === failingIn(world).has('orders')) return [];
  return [shardFault(shouldFail ? 'fail' : 'recover', 'orders')];
}

/** After the faults, every call has ended and every circuit admits another one. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} still waits for an answer`;
  const breaker = breakerOf(world);
  for (const [shard, { mode, probesStarted }] of breaker?.circuits.known ?? []) {
    if (mode === 'open') return `the circuit of ${shard} stays open: LeavesOpenProp`;
    if (probesStarted === setupOf<Setup>(world).limits.probes)
      return `${shard} waits for probes that have ended: RecoversWhenServiceHealthyProp`;
  }
  if ((breaker?.calls.size ?? 0) > 0) return 'the breaker tracks calls that have ended';
  return idleTimer(run);
}
