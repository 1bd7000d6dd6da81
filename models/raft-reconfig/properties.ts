/**
 * Requirements that RaftReconfig.tla leaves out: which requests a leader may log, who campaigns,
 * and when a removed leader goes.
 */
import {
  type NodeId,
  type NodeStep,
  nodeInvariant,
  sameData,
  stepProperty,
  within,
} from 'lockstep/model';
import type { Configuration, SessionRequest } from '../../impl/raft/command.ts';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { react } from '../../impl/raft/node/reaction.ts';
import { electionTicks, entryAt, lastIndex, type Server, termAt } from '../../impl/raft/server.ts';
import type { Change } from '../../impl/raft-reconfig/change.ts';
import { fires, isReady, isServer, leads, received } from '../raft/steps.ts';
import { changed } from './object.ts';

export const checks = (options: NodeOptions) => ({
  invariants: [latestConfiguration],
  stepProperties: [...requests(options), campaigns(options), rollback(options)],
  timed: [removedLeader],
});

export const votersOf = ({ voters, outgoing }: Configuration) => [...voters, ...outgoing];

/**
 * The configurations that the server has, oldest first, and how many of them it does not know to be
 * committed.
 */
function configurations(server: Server) {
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

const latestConfiguration = nodeInvariant<Node>(
  'a server uses its latest configuration, and its state machine the latest committed one',
  isServer,
  ({ server }) => {
    const { all, uncommitted } = configurations(server);
    return (
      sameData(server.configuration, all.at(-1)) &&
      sameData(server.machine.configuration ?? server.bootstrap, all.at(-1 - uncommitted))
    );
  },
);

/**
 * Few runs overwrite a configuration, so each follower with an uncommitted one is also tried with
 * the entry of a later leader.
 */
const rollback = (options: NodeOptions) =>
  stepProperty<Node>(
    'a configuration is rolled back with its entry',
    ({ after }) => isServer(after) && configurations(after.server).uncommitted > 0,
    (step) => {
      const { server } = step.after;
      const message = received(step, 'AppendEntriesRequest');
      if (message === undefined) return true;
      const term = server.currentTerm + 1;
      const prevLogIndex = server.commitIndex;
      const position = { term, prevLogIndex, prevLogTerm: termAt(server, prevLogIndex) };
      const entries = [{ term, command: 'NoOp' as const }];
      return react(options, server, { ...message, ...position, entries }).every(({ state }) =>
        sameData(state.configuration, configurations(state).all.at(-1)),
      );
    },
  );

/**
 * No other change is in progress, the change applies, its new voters have caught up, and the leader
 * reaches its quorums.
 */
export function mayLog(server: Server, change: Change): boolean {
  const { self, role, transferee, recentActive, matchIndex, configuration, commitIndex } = server;
  if (role !== 'Leader' || transferee !== null || !configuration.voters.includes(self))
    return false;
  if (termAt(server, commitIndex) !== server.currentTerm) return false;
  if (configuration.outgoing.length > 0 || configurations(server).uncommitted > 0) return false;
  const next = changed(configuration, change);
  if (next === undefined) return false;
  const answers = (name: NodeId) => name === self || recentActive.includes(name);
  const keepsUp = (name: NodeId) =>
    configuration.voters.includes(name) ||
    (answers(name) && (matchIndex[name] ?? 0) >= commitIndex);
  const groups = change.type === 'voters' ? [configuration.voters, next.voters] : [next.voters];
  return (
    next.voters.every(keepsUp) && groups.every((all) => 2 * all.filter(answers).length > all.length)
  );
}

function everyChange({ servers, configuration: { voters, learners } }: Server): readonly Change[] {
  const types = ['add', 'promote', 'remove'] as const;
  const members = [...voters, ...learners];
  return [
    ...servers.flatMap((server) => types.map((type) => ({ type, server }))),
    ...[servers, members, members.slice(-2)].map(
      (names): Change => ({ type: 'voters', servers: names }),
    ),
  ];
}

/** The leader's log or its knowledge of the peers has changed. */
const leaderLearns = ({ before, after }: NodeStep<Node>): boolean =>
  leads(after) &&
  (after.server.log !== before.server.log ||
    after.server.commitIndex !== before.server.commitIndex ||
    after.server.transferee !== before.server.transferee ||
    after.server.recentActive.length !== before.server.recentActive.length);

/**
 * Requests at an awkward moment are rare in a run, so these properties try further ones in each
 * state of a leader.
 */
function requests(options: NodeOptions) {
  const entryFor = (server: Server, { opened, ...request }: SessionRequest) => {
    const envelope = { type: 'ClientRequest', source: request.client, dest: server.self } as const;
    const steps = react(options, server, { ...envelope, request, opened });
    return entryAt(steps.at(-1)?.state ?? server, lastIndex(server) + 1);
  };
  return [
    stepProperty<Node>(
      'a change is logged only if it is safe and keeps the cluster available, and refused at once only if it does not apply',
      leaderLearns,
      ({ after: { server } }) => {
        const session = { client: 'another client', number: 1, opened: server.machine.ended };
        const wrong = everyChange(server).find((operation) => {
          const entry = entryFor(server, { ...session, operation });
          if (entry?.configuration !== undefined) return !mayLog(server, operation);
          return entry !== undefined && changed(server.configuration, operation) !== undefined;
        });
        return wrong === undefined || `it mishandles ${JSON.stringify(wrong)}`;
      },
    ),
    stepProperty<Node>(
      'a late change has no effect if the log has that request of its client, or a later one',
      leaderLearns,
      ({ after: { server } }) => {
        const operation = { type: 'voters', servers: server.configuration.voters };
        return server.log
          .slice(-3)
          .flatMap(({ command }) =>
            command === 'NoOp' ? [] : [command, { ...command, number: command.number - 1 }],
          )
          .every((late) => !entryFor(server, { ...late, operation })?.configuration);
      },
    ),
  ];
}

const campaigns = ({ termMax }: NodeOptions) =>
  stepProperty<Node>(
    'at its election timeout a server forgets its leader, and campaigns exactly if it may still be a voter',
    (step) =>
      fires(step, 'election') && isReady(step.before) && step.before.server.currentTerm < termMax,
    ({ node, before, after }) => {
      const { all, uncommitted } = configurations(before.server);
      const isVoter = all
        .slice(uncommitted > 0 ? -2 : -1)
        .flatMap(votersOf)
        .includes(node);
      return (
        (after.server.role !== 'Follower') === isVoter &&
        (leads(after) || after.server.leader === null)
      );
    },
  );

const removedLeader = within<Node>(
  'a removed leader steps down within an election timeout of the commit',
  {
    appliesTo: isServer,
    pending: ({ server }) =>
      server.role === 'Leader' &&
      !votersOf(server.configuration).includes(server.self) &&
      configurations(server).uncommitted === 0,
    // An operator's transfer restarts the wait, and so does a disk that is too busy for the timer.
    closes: ({ event, before, after }) =>
      event.type === 'input' || (event.type === 'timer' && before === after),
    ticks: electionTicks,
  },
);
