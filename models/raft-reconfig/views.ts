/** Predicates on a server, for the properties. They read the log, and use none of the implementation's own helpers. */
import type { NodeStep } from 'lockstep/model';
import type { Configuration } from '../../impl/raft/command.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { type Server, termAt } from '../../impl/raft/server.ts';
import { leads } from '../raft/steps.ts';

export type Step = NodeStep<Node>;

export const votersOf = ({ voters, outgoing }: Configuration) => [...voters, ...outgoing];
export const membersOf = (configuration: Configuration) => [
  ...votersOf(configuration),
  ...configuration.learners,
];

/** The configurations that the server has, oldest first, and how many of them it does not know to be committed. */
export function configurations(server: Server) {
  const { snapshot, bootstrap, log, commitIndex } = server;
  const all = [
    snapshot.machine.configuration ?? bootstrap,
    ...log.flatMap((entry) => entry.configuration ?? []),
  ];
  const uncommitted = log
    .slice(commitIndex - snapshot.index)
    .filter((entry) => entry.configuration).length;
  return { all, uncommitted };
}

export function isRemovedLeader(server: Server): boolean {
  if (server.role !== 'Leader' || votersOf(server.configuration).includes(server.self))
    return false;
  return configurations(server).uncommitted === 0;
}

/** The leader has no change in progress, and nothing else keeps it from deciding one. */
export function isFree(server: Server): boolean {
  const { role, transferee, configuration, commitIndex, currentTerm, self } = server;
  if (role !== 'Leader' || transferee !== null || termAt(server, commitIndex) !== currentTerm)
    return false;
  const isSimple = configuration.outgoing.length === 0 && configuration.voters.includes(self);
  return isSimple && configurations(server).uncommitted === 0;
}

/** The leader's log or its knowledge of the peers has changed. */
export const leaderLearns = ({ before, after }: Step): boolean =>
  leads(after) &&
  (after.server.log !== before.server.log ||
    after.server.commitIndex !== before.server.commitIndex ||
    after.server.transferee !== before.server.transferee ||
    after.server.recentActive.length !== before.server.recentActive.length);
