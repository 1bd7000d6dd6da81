/** Servers in a given state, for scenarios that call the implementation directly. */
import type { Entry } from '../../impl/raft/command.ts';
import { configurationOf } from '../../impl/raft/membership/configuration.ts';
import type { NamedStep } from '../../impl/raft/named-step.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import { type RaftOptions, raft } from '../../impl/raft/raft.ts';
import { follower, nothingDurable, type Server } from '../../impl/raft/server.ts';

export const cluster: RaftOptions = { servers: ['s1', 's2', 's3', 's4'], clients: ['c1'] };

/** s1 and s2 vote, s3 is a learner, and s4 is no member. */
export const configured: Entry = {
  term: 1,
  command: 'NoOp',
  configuration: configurationOf(['s1', 's2'], ['s3']),
};

/** A follower in term 1 that has applied `configured`. */
export function serverOf(self: string, change: Partial<Server> = {}): Server {
  const durable = { ...nothingDurable, currentTerm: 1, log: [configured] };
  return { ...follower({ ...cluster, self }, durable), commitIndex: 1, applied: 1, ...change };
}

export const leaderOf = (change: Partial<Server> = {}): Server =>
  serverOf('s1', { role: 'Leader', leader: 's1', recentActive: ['s2'], ...change });

/** A running node with this server and an idle disk. */
export function nodeOf(server: Server, options: RaftOptions = cluster): Node {
  const fresh = raft(options).program('s1').start('s1', [], new Map()).state as Node;
  return { ...fresh, mode: 'running', checkpoint: null, server, stable: server };
}

/** The actions of these steps. One that the specification lacks is `other`. */
export const actionsOf = (steps: readonly NamedStep[]): string =>
  steps.map(({ action }) => action?.[0] ?? 'other').join(', ') || 'nothing';
