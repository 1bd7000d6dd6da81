/** The cluster of `lockstep run`: default sizes, and an endless workload. */
import { type KvInput, type NodeId, nodeNames, type RunScopeDefinition } from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { configured, replayedRaft } from './scopes.ts';
import { transfers, workload } from './workload.ts';

const { servers, clients, keys } = replayedRaft;

/**
 * Every value is written once, and each key is used for a while: operations with an unknown outcome
 * then do not slow the history check for ever.
 */
function operations(client: NodeId, calls: number): readonly KvInput[] {
  const age = Math.floor(calls / 40);
  const key = `${calls % 3 === 2 ? 'y' : 'x'}${age === 0 ? '' : age}`;
  const value = (number: number): string => `${client}.${number}`;
  return [
    { type: 'get', key },
    { type: 'put', key, value: value(calls) },
    { type: 'append', key, value: ` ${value(calls)}` },
    { type: 'cas', key, from: calls === 0 ? null : value(calls - 1), to: value(calls) },
  ];
}

const does = {
  Leader: 'leads',
  Candidate: 'campaigns',
  PreCandidate: 'asks for votes',
  Follower: 'follows',
} as const;

const calls = workload(operations, Number.POSITIVE_INFINITY);

export const run: RunScopeDefinition = {
  protocol: (count?: number) =>
    configured({ servers: count === undefined ? servers : nodeNames('s', count), clients, keys }),
  workload: (world) => [...calls(world), ...transfers(world, () => true)],
  status(state: Node | { readonly waiting: object | null }) {
    if (!('server' in state)) return 'is a client';
    const { role, currentTerm } = state.server;
    return state.mode === 'running' ? `${does[role]} in term ${currentTerm}` : 'reads its disk';
  },
};
