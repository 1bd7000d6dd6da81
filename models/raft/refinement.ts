/**
 * The scopes of refine. In each, any message that was sent may arrive at any time and any number of
 * times, and any timer may fire. The larger ones are bounded by the state constraints of
 * specs/raft/refinement/MCRaftRefine.tla.
 */
import {
  call,
  callsOf,
  crash,
  type Event,
  type RefineScopeDefinition,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { nodeOf } from './abstraction.ts';
import { handTo, withInstantDisk } from './instant-disk.ts';
import { configured, refined, refinedRaft, sectorBytes, settingOf } from './scopes.ts';
import { transfers } from './workload.ts';

/**
 * The specification does not count crashes. So once s1 has recovered in term 1, it may crash again.
 */
function secondCrash(world: World): readonly Event[] {
  const { crashes, state } = nodeOf(world, 's1');
  const node = state as Node | undefined;
  const isDue = crashes === 1 && node?.mode === 'running' && node.server.currentTerm === 1;
  return isDue && node.server.role === 'Follower' ? [crash('s1')] : [];
}

/**
 * Two servers with slow disks. The leader may crash between any two events, and any of its unsynced
 * writes may survive.
 */
export const oneCrash: RefineScopeDefinition = {
  config: 'MCRaftRefine.cfg',
  protocol: refined,
  options: { network: 'set', sectorBytes },
  workload: secondCrash,
  faults: ['crash', 'torn write'],
  survivors: 'all',
  crashesMax: 1,
  crashable: ['s1'],
  worldsMax: 200_000,
};

const withoutCrashes = {
  options: { network: 'set', sectorBytes },
  faults: [],
  crashesMax: 0,
  worldsMax: 200_000,
} as const;

function cluster(servers: readonly string[]) {
  const limits = { termMax: 2, attemptsMax: 1, batchMax: 2, waitingMax: 16, segmentFrames: 16 };
  const setting = { ...refinedRaft, ...limits, servers, contenders: servers, clients: ['c1'] };
  return configured(setting, withInstantDisk);
}

const write = { type: 'put', key: 'x', value: 'c1' };
const read = { type: 'get', key: 'x' };

/**
 * The client makes one call and asks s1. Its request also reaches any other leader, as a retry
 * would.
 */
function oneRequest(world: World, operations: readonly object[]): readonly Event[] {
  if (callsOf(world, 'c1') === 0) return operations.map((operation) => call('c1', operation));
  const request = (world.network.everSent as readonly Message[]).find(
    ({ type }) => type === 'ClientRequest',
  ) as Message;
  return settingOf(world)
    .servers.filter((name) => name !== request.dest)
    .filter((name) => (nodeOf(world, name).state as Node).server.role === 'Leader')
    .map((dest) => handTo({ ...request, dest }));
}

/** A read or a write races with a leadership transfer. */
export const twoTerms: RefineScopeDefinition = {
  ...withoutCrashes,
  config: 'MCRaftRefineTerms.cfg',
  protocol: cluster(['s1', 's2']),
  workload: (world) => [
    ...oneRequest(world, [write, read]),
    ...transfers(world, ({ currentTerm, commitIndex }) => currentTerm === 1 && commitIndex > 0),
  ],
};

/**
 * A second leader is elected by two of three servers, while the first one still leads and has a
 * client's write.
 */
export const threeServers: RefineScopeDefinition = {
  ...withoutCrashes,
  config: 'MCRaftRefineThreeLarge.cfg',
  protocol: cluster(['s1', 's2', 's3']),
  workload: (world) => oneRequest(world, [write]),
};
