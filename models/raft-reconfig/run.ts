/**
 * The cluster of `lockstep run`: three voters, and spare servers that are idle until a client adds
 * them.
 */
import { call, callsOf, freeClients, nodeNames, type RunScopeDefinition } from 'lockstep/model';
import { isMember, isVoter } from '../../impl/raft/membership/configuration.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { raftReconfig } from '../../impl/raft-reconfig/raft-reconfig.ts';
import { run as raft } from '../raft/run.ts';
import { transfers } from '../raft/workload.ts';
import { replayedSetting } from './scopes.ts';
import { changesFor, newest, serversIn, storeOperations } from './workload.ts';

const { clients, voters } = replayedSetting;

export const run: RunScopeDefinition = {
  protocol(count?: number) {
    const servers = nodeNames('s', count ?? 5);
    return raftReconfig({ servers, voters: servers.slice(0, voters.length), clients });
  },
  allMayCrash: true,
  workload(world) {
    const server = newest(serversIn(world));
    const calls = freeClients(world, Number.POSITIVE_INFINITY).flatMap((client) => {
      const count = callsOf(world, client);
      const key = `x${count < 40 ? '' : Math.floor(count / 40)}`;
      const changes =
        server !== undefined && client === clients[0] ? changesFor(server, count) : [];
      return [...storeOperations(key, `${client}.${count}`), ...changes].map((one) =>
        call(client, one),
      );
    });
    return [...calls, ...transfers(world, () => true)];
  },
  status(state: Node | object) {
    if ('server' in state && state.mode === 'running' && state.server.role === 'Follower') {
      const { self, configuration, currentTerm } = state.server;
      if (!isMember(configuration, self)) return 'is not a member';
      if (!isVoter(configuration, self)) return `is a learner in term ${currentTerm}`;
    }
    return raft.status?.(state) ?? '';
  },
};
