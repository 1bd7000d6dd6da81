/**
 * Clients read and write while they change the membership. After the faults, the cluster must reach
 * a stable configuration.
 */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  type NodeId,
  openOperations,
  type World,
} from 'lockstep/model';
import { isJoint, isMember, isQuorumOf } from '../../impl/raft/membership/configuration.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { lastIndex, type Server } from '../../impl/raft/server.ts';
import { type Change, membersOf, without } from '../../impl/raft-reconfig/change.ts';
import { transfers } from '../raft/workload.ts';
import { serverOf } from './abstraction.ts';
import type { Operation } from './object.ts';

export function serversIn({ nodes }: Pick<World, 'nodes'>): readonly Server[] {
  return [...nodes.values()].flatMap(({ state }) => (state as Node | undefined)?.server ?? []);
}

/** The server with the latest term, and among those the longest log. */
export function newest(servers: readonly Server[]): Server | undefined {
  return servers.toSorted(
    (one, other) => other.currentTerm - one.currentTerm || lastIndex(other) - lastIndex(one),
  )[0];
}

/**
 * One change of each kind. Most apply to the server's configuration; `turn` rotates the servers
 * that they name.
 */
export function changesFor({ servers, configuration }: Server, turn: number): readonly Change[] {
  const { voters, learners } = membersOf(configuration);
  const members = [...learners, ...voters];
  const pick = (names: readonly NodeId[]): NodeId =>
    (names[turn % names.length] ?? servers[turn % servers.length]) as NodeId;
  return [
    { type: 'add', server: pick(without(servers, ...members)) },
    { type: 'promote', server: pick(learners) },
    { type: 'remove', server: pick(members) },
    { type: 'voters', servers: members.slice(0, 1 + ((turn + 2) % 3)) },
  ];
}

export function storeOperations(key: string, value: string): readonly Operation[] {
  return [
    { type: 'get', key },
    { type: 'put', key, value },
    { type: 'append', key, value },
    { type: 'put', key, value: null },
    { type: 'cas', key, from: null, to: value },
    { type: 'members' },
  ];
}

/** A client's last call reads the membership back. */
export function workload(callsMax: number, keys: readonly string[] = ['x']) {
  return (world: World): readonly Event[] => {
    const server = newest(serversIn(world));
    const calls = freeClients(world, callsMax).flatMap((client) => {
      const count = callsOf(world, client);
      if (count === callsMax - 1) return [call(client, { type: 'members' })];
      const turn = count + world.protocol.clients.indexOf(client);
      const changes = server === undefined ? [] : changesFor(server, turn);
      const others = storeOperations(keys[turn % keys.length] as string, `${client}.${count}`);
      return [...changes, ...others].map((operation) => call(client, operation));
    });
    return [...calls, ...transfers(world, ({ configuration }) => isJoint(configuration))];
  };
}

/**
 * The first server that is not yet in step with the leader, or that is removed and still campaigns.
 */
export function unsettled(servers: readonly Server[]): string | undefined {
  const leaders = servers.filter(({ role }) => role === 'Leader');
  const [leader] = leaders;
  if (leader === undefined || leaders.length > 1) return `${leaders.length} servers lead`;
  const { self, configuration, changes, leaving } = leader;
  if (isJoint(configuration)) return 'the configuration is still joint';
  if (!configuration.voters.includes(self)) return `${self} leads, but is no voter`;
  if (changes.length + leaving.length > 0) return `${self} has not finished a change`;
  for (const server of servers) {
    if (!isMember(configuration, server.self)) {
      if (server.role !== 'Follower') return `${server.self} was removed, and still campaigns`;
    } else if (server.leader !== self) return `${server.self} follows ${server.leader}`;
    else if (server.applied !== lastIndex(leader))
      return `${server.self} has not applied all entries`;
  }
  return undefined;
}

/**
 * A server that stays down may cost a small configuration its quorum. Then nothing more is
 * required.
 */
export function settled(world: World): string | undefined {
  const servers = serversIn(world);
  const up = servers.map(({ self }) => self);
  const all = (servers[0]?.servers ?? []).map((name) => serverOf(world, name));
  const committed = Math.max(0, ...all.map(({ commitIndex }) => commitIndex));
  const current = all.filter(
    (server) => up.includes(server.self) && lastIndex(server) >= committed,
  );
  if (current.length === 0 || current.some(({ configuration }) => !isQuorumOf(configuration, up)))
    return undefined;
  if (openOperations(world).length > 0) return 'a client waits for an answer';
  const problem = unsettled(servers);
  return problem && (all.length === up.length || !mayNeed(all, up)) ? problem : undefined;
}

/** A server is down whose own configuration has no quorum without it. */
function mayNeed(all: readonly Server[], up: readonly NodeId[]): boolean {
  return all.some(
    ({ self, configuration }) => !up.includes(self) && !isQuorumOf(configuration, up),
  );
}
