/** Properties of what RaftReconfig.tla leaves out: who campaigns, who receives the log, and what becomes of removed servers. */
import { type NodeId, nodeInvariant, sameData, stepProperty } from 'lockstep/model';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { fire, react } from '../../impl/raft/node/reaction.ts';
import { lastIndex, others } from '../../impl/raft/server.ts';
import { nodeOptions } from '../../impl/raft-reconfig/raft-reconfig.ts';
import { fires, isReady, isServer, leads, sent } from '../raft/steps.ts';
import { requestProperties, verdict } from './request-properties.ts';
import { lastTermOf, type Setting } from './scopes.ts';
import {
  configurations,
  isRemovedLeader,
  leaderLearns,
  membersOf,
  type Step,
  votersOf,
} from './views.ts';

const invariants = [
  nodeInvariant<Node>(
    'a server uses its latest configuration, and its state machine the latest committed one',
    isServer,
    ({ server }) => {
      const { all, uncommitted } = configurations(server);
      return (
        sameData(server.configuration, all.at(-1)) &&
        server.configurationIndex > server.commitIndex === uncommitted > 0 &&
        sameData(server.machine.configuration ?? server.bootstrap, all.at(-1 - uncommitted))
      );
    },
  ),
  nodeInvariant<Node>(
    'no request waits that the leader could decide, and each client has one at most',
    leads,
    ({ server }) => {
      const { changes, leaving } = server;
      return (
        changes.every(({ request, goal }) => verdict(server, request.operation, goal) === 'wait') &&
        new Set(changes.map(({ request }) => request.client)).size === changes.length &&
        new Set(leaving).size === leaving.length
      );
    },
  ),
  nodeInvariant<Node>(
    'the entry that ends a change carries its request, and the entry that enters joint consensus does not',
    isServer,
    ({ server: { log } }) =>
      log.every(
        ({ configuration, command }) =>
          !configuration || configuration.outgoing.length > 0 === (command === 'NoOp'),
      ),
  ),
];

const reaches = (step: Step): readonly NodeId[] =>
  sent(step, 'AppendEntriesRequest', 'SnapshotChunk', 'InstallSnapshotRequest').map(
    ({ dest }) => dest,
  );

const members = [
  stepProperty<Node>(
    'at its election timeout a server forgets its leader, and campaigns exactly if it may still be a voter',
    (step) =>
      fires(step, 'election') &&
      isReady(step.before) &&
      step.before.server.currentTerm !== lastTermOf(step.world),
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
  ),
  stepProperty<Node>(
    'a server has an election timer if it follows a leader or is a voter',
    ({ after }) => isReady(after) && !leads(after),
    ({ node, after: { server }, world }) =>
      (server.leader === null && !votersOf(server.configuration).includes(node)) ||
      world.nodes.get(node)?.timers.size === 1,
  ),
  stepProperty<Node>(
    'a candidate asks exactly the other voters',
    (step) => sent(step, 'RequestVoteRequest').length > 0 && step.after.server.role === 'Candidate',
    (step) => {
      const { server } = step.after;
      const voters = others(server).filter((name) => votersOf(server.configuration).includes(name));
      return sameData(
        sent(step, 'RequestVoteRequest').map(({ dest }) => dest),
        voters,
      );
    },
  ),
  stepProperty<Node>(
    'a heartbeat goes to the members and to the servers that are leaving, and to no others',
    (step) => fires(step, 'heartbeat') && isReady(step.before),
    (step) => {
      const { configuration, leaving } = step.before.server;
      const wanted = [...membersOf(configuration), ...leaving];
      return others(step.before.server).every(
        (name) => reaches(step).includes(name) === wanted.includes(name),
      );
    },
  ),
];

const leavingServers = (options: NodeOptions) => [
  stepProperty<Node>(
    'a leader keeps sending to the servers that the latest configuration has removed, and so does its successor',
    ({ before, after }) =>
      leads(after) &&
      (!leads(before) || after.server.configuration !== before.server.configuration),
    ({ node, before, after: { server } }) => {
      // A sole voter commits at once, so it may append several configurations in one step.
      const appended = server.log
        .slice(Math.max(0, lastIndex(before.server) - server.snapshot.index))
        .filter((entry) => entry.configuration).length;
      const changes = Math.max(1, appended + (leads(before) ? 0 : 1));
      const removed = configurations(server)
        .all.slice(-1 - changes)
        .map(membersOf)
        .flatMap((members, index, all) =>
          members.filter((name) => all[index + 1]?.includes(name) === false),
        );
      const known = leads(before) ? before.server.leaving : [];
      return (
        removed.every((name) => name === node || server.leaving.includes(name)) &&
        server.leaving.every((name) => removed.includes(name) || known.includes(name))
      );
    },
  ),
  stepProperty<Node>(
    'a PreVote leaves the leader in office, and makes it send its log to a server that is no member',
    leaderLearns,
    ({ after: { server } }) =>
      others(server).every((source) => {
        const ask = {
          term: server.currentTerm + 1,
          lastLogIndex: lastIndex(server),
          lastLogTerm: server.currentTerm,
        };
        const steps = react(options, server, {
          type: 'PreVoteRequest',
          source,
          dest: server.self,
          ...ask,
        });
        const { role, leaving, needsBroadcast } = steps.at(-1)?.state ?? server;
        const isKnown = [...membersOf(server.configuration), ...server.leaving].includes(source);
        return (
          role === 'Leader' &&
          server.leaving.every((name) => leaving.includes(name)) &&
          (isKnown ? leaving === server.leaving : leaving.includes(source) && needsBroadcast)
        );
      }),
  ),
  stepProperty<Node>(
    'a leader keeps a removed server exactly while that server answers and lacks its committed removal',
    ({ after }) => leads(after) && after.server.leaving.length > 0,
    ({ after: { server } }) => {
      const next = fire(options, server, 'quorum').find(({ action }) => action === null)?.state;
      const { recentActive, matchIndex, configurationIndex, commitIndex } = server;
      const lacks = (name: NodeId) =>
        commitIndex < configurationIndex || (matchIndex[name] ?? 0) < configurationIndex;
      return (
        next === undefined ||
        sameData(
          next.leaving,
          server.leaving.filter((name) => recentActive.includes(name) && lacks(name)),
        )
      );
    },
  ),
];

const transfersLeadership = stepProperty<Node>(
  'a leader transfers leadership when its removal is committed, to a voter with the longest log',
  (step) =>
    leads(step.before) &&
    leads(step.after) &&
    step.event.type !== 'input' &&
    step.before.server.transferee === null,
  ({ after: { server } }) => {
    const { transferee, matchIndex, configuration } = server;
    if (transferee === null || !isRemovedLeader(server))
      return transferee === null && !isRemovedLeader(server);
    const longest = Math.max(...configuration.voters.map((name) => matchIndex[name] ?? 0));
    return configuration.voters.includes(transferee) && matchIndex[transferee] === longest;
  },
);

export function propertiesOf(setting: Setting) {
  const options = nodeOptions(setting);
  return {
    invariants,
    stepProperties: [
      ...requestProperties(options, setting.roundsMax),
      ...members,
      ...leavingServers(options),
      transfersLeadership,
    ],
  };
}
