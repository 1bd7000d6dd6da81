/**
 * Maps worlds of impl/read-consistency to ReadIndex.tla. Terms and confirmations are read from the
 * messages, and not from a leader's count.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  type World,
} from 'lockstep/model';
import { replicaOf } from '../../impl/raft/embedded-server.ts';
import { revisionOf } from '../../impl/read-consistency/store.ts';
import { byReplica } from './scopes.ts';
import {
  newMessages,
  newReplies,
  requestOf,
  roundOf,
  termOf,
  trafficOf,
  unseenEvents,
} from './traffic.ts';
import { replicaIn } from './workload.ts';

const spec = defineSignature({
  module: 'ReadIndex',
  variables: [
    'term',
    'leads',
    'applied',
    'round',
    'confirmed',
    'replies',
    'elected',
    'known',
    'reads',
  ],
  actions: {
    Advance: ['r', 't'],
    Elect: ['r'],
    Commit: ['r', 'n'],
    StepDown: ['r'],
    AskReadIndex: ['r'],
    Confirm: ['q', 'r', 'k'],
    Reply: ['r', 'k', 'n'],
  },
});
type Action = ActionOf<typeof spec>;

export const readIndexMapping = spec.mapping({
  strict: true,
  hidden: ['elected', 'known', 'reads'],
  abstraction: (world) => {
    const { terms, rounds, replies } = trafficOf(world);
    return {
      term: byReplica(world, (node) => terms.get(node) ?? 1),
      leads: byReplica(world, (node) => termLed(world, node)),
      applied: byReplica(world, (node) => appliedAt(world, node)),
      round: byReplica(world, (node) => roundAt(world, node)),
      confirmed: byReplica(world, (leader) => {
        const term = termLed(world, leader);
        return byReplica(world, (node) => rounds.get(`${term} ${leader} ${node}`) ?? 0);
      }),
      replies: replies.strong ?? 0,
    };
  },
  actions: {
    ...unseenEvents,
    deliver: actionsOf,
    timer: actionsOf,
    sync: actionsOf,
    input: actionsOf,
    crash: ({ node, after }) => (after.protocol.clients.includes(node) ? [] : ['StepDown', node]),
  },
});

function actionsOf(step: MappingContext): readonly Action[] {
  const { node, before, after } = step;
  if (after.protocol.clients.includes(node)) return [];
  const led = termLed(before, node);
  const leads = termLed(after, node);
  const actions = leaderActions(step);
  if (led > 0 && leads !== led) actions.push(['StepDown', node]);
  for (const message of newMessages(step)) {
    const term = termOf(message);
    if (term > (trafficOf(before).terms.get(node) ?? 1)) actions.push(['Advance', node, term]);
    if (message.type !== 'AppendEntriesResponse' || message.round === 0) continue;
    if (termLed(before, message.dest) === term)
      actions.push(['Confirm', node, message.dest, message.round]);
  }
  if (leads > 0 && leads !== led) actions.push(['Elect', node]);
  return actions;
}

function leaderActions(step: MappingContext): Action[] {
  const { node, before, after } = step;
  const actions: Action[] = [];
  const replies = newReplies(step, 'strong');
  // After a crash in the middle of the step, only a reply shows what the leader had applied.
  const revision = replicaIn(after, node) ? appliedAt(after, node) : (replies[0]?.at ?? 0);
  if (revision > appliedAt(before, node)) actions.push(['Commit', node, revision]);
  const old = replicaIn(before, node);
  for (const reply of replies)
    actions.push(['Reply', node, roundOf(old, requestOf(old, reply)) ?? 0, reply.at]);
  for (let round = roundAt(before, node); round < roundAt(after, node); round++)
    actions.push(['AskReadIndex', node]);
  return actions;
}

function termLed(world: World, node: NodeId): number {
  const server = replicaIn(world, node)?.raft.server;
  return server?.role === 'Leader' ? server.currentTerm : 0;
}

function appliedAt(world: World, node: NodeId): number {
  const raft = replicaIn(world, node)?.raft;
  if (raft === undefined || replicaOf(raft).leadingTerm === null) return 0;
  return revisionOf(raft.stable.machine.store);
}

function roundAt(world: World, node: NodeId): number {
  return replicaIn(world, node)?.raft.server.round ?? 0;
}
