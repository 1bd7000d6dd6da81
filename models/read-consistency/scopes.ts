/** The sizes in which the store is checked. */
import { type Protocol, timer, type World, work } from 'lockstep/model';
import {
  type ReadConsistencyOptions,
  readConsistency,
} from '../../impl/read-consistency/read-consistency.ts';
import { withStoppedClocks } from '../lib/clocks.ts';
import { startedBy } from '../lib/raft-group.ts';

export const replicas = ['r1', 'r2', 'r3'];
export const clients = ['alice', 'bob', 'carol'];

/** A small log on disk, and fewer heartbeats. */
export const smallRaft = {
  segments: 2,
  segmentFrames: 12,
  frameBytes: 512,
  heartbeatTicks: 8,
};

/** Followers soon need a snapshot, sessions soon expire, and clients soon give up. */
export const replayedOptions = {
  replicas,
  clients,
  leaseTicks: 21,
  boundTicks: 30,
  keptMax: 2,
  sessionsMax: 2,
  readsMax: 2,
  attemptsMax: 5,
  raft: smallRaft,
} satisfies ReadConsistencyOptions;

/**
 * How much longer than a lease a promise must last: a third, and one tick for rounding. Without
 * leases there are no promises.
 */
export function marginOf(leaseTicks: number): number {
  return leaseTicks === 0 ? 0 : Math.ceil(leaseTicks / 3) + 1;
}

export const replayed = withStoppedClocks(readConsistency(replayedOptions));

/** The first replica leads already. */
export function refined(size: number, callers = ['alice']): Protocol {
  const group = replicas.slice(0, size);
  const protocol = readConsistency({ ...replayedOptions, replicas: group, clients: callers });
  const election = [work(...group), timer('r1', 'election'), work(...group)];
  return startedBy(withStoppedClocks(protocol), election);
}

export function replicasOf({ protocol }: World): readonly string[] {
  return protocol.nodes.filter((node) => !protocol.clients.includes(node));
}

/** A function over the replicas, as a mapping gives it. */
export function byReplica<Value>(
  world: World,
  pick: (node: string) => Value,
): ReadonlyMap<string, Value> {
  return new Map(replicasOf(world).map((node) => [node, pick(node)]));
}
