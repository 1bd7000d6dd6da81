/**
 * Infers the actions of RaftReconfig.tla from what a server has received and sent, and how its
 * variables have changed. Raft's own model checks the messages; here only their effects count.
 */
import { type ActionOf, defineSignature, type MappingContext } from 'lockstep/model';
import type { Configuration } from '../../impl/raft/command.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { entryAt, isQuorum } from '../../impl/raft/server.ts';
import { type Change, changeOf, durableChanges } from '../raft/observed-steps.ts';
import { abstraction, isDown, roleOf } from './abstraction.ts';
import { installing, newIndexes } from './history.ts';
import { votersOf } from './properties.ts';

const spec = defineSignature({
  module: 'RaftReconfig',
  variables: [
    'currentTerm',
    'votedFor',
    'role',
    'votes',
    'log',
    'configuration',
    'matchIndex',
    'ledger',
  ],
  actions: {
    Campaign: ['s'],
    Vote: ['s', 'c', 't'],
    BecomeLeader: ['s'],
    LearnTerm: ['s', 't'],
    StepDown: ['s'],
    ClientRequest: ['s'],
    Replicate: ['s', 't', 'n'],
    AdvanceCommit: ['s', 'n'],
    AddLearner: ['s', 'p'],
    PromoteLearner: ['s', 'p'],
    RemoveServer: ['s', 'p'],
    EnterJoint: ['s', 'voters'],
    LeaveJoint: ['s'],
    Resign: ['s'],
    Crash: ['s'],
    Survive: ['s'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction,
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    input: actionsOf,
    sync: actionsOf,
    crash: ({ before, node }) => (before.protocol.clients.includes(node) ? [] : ['Crash', node]),
    restart: ({ before, node }) =>
      before.protocol.clients.includes(node) ? [] : ['Survive', node],
  },
});

function actionsOf(context: MappingContext): readonly Action[] {
  const { before, after, node } = context;
  if (before.protocol.clients.includes(node)) return [];
  if (isDown(before, node)) return [['Survive', node]];
  const was = before.nodes.get(node)?.state as Node;
  const is = (after.nodes.get(node)?.state ?? was) as Node;
  const counted = installing(was);
  const early = installing(is);
  const { earlier, last } = durableChanges(context);
  return [
    ...earlier.slice(counted ? 1 : 0),
    ...last,
    ...(early && early !== counted ? [changeOf(is.stable, early)] : []),
  ].flatMap((change) => {
    const first = answered(change) ?? changedRole(change);
    return [...(first ? [first] : []), ...(change.to.role === 'Leader' ? led(change) : [])];
  });
}

/**
 * A granted vote, or the answer to a leader of the server's term or a later one. The scopes of
 * refine lose refusals.
 */
function answered({ to: { self, currentTerm }, message, sent }: Change): Action | undefined {
  const vote = sent.find((one) => one.type === 'RequestVoteResponse' && one.voteGranted);
  if (vote !== undefined) return ['Vote', self, vote.dest, currentTerm];
  const matched = sent.flatMap((one) => ('matchIndex' in one ? one.matchIndex : []));
  if (matched.length === 0 && message?.type !== 'AppendEntriesRequest') return undefined;
  if ((message as { readonly term: number }).term < currentTerm) return undefined;
  return ['Replicate', self, currentTerm, Math.max(0, ...matched)];
}

function changedRole({ from, to, message }: Change): Action | undefined {
  const { self, currentTerm } = to;
  if (currentTerm > from.currentTerm)
    return to.votedFor === self ? ['Campaign', self] : ['LearnTerm', self, currentTerm];
  if (roleOf(to) === roleOf(from) || to.role === 'Leader') return undefined;
  const isRemoved = from.role === 'Leader' && !votersOf(from.configuration).includes(self);
  const isForced = message?.type !== undefined || !isQuorum(from, from.recentActive);
  return [isRemoved && !isForced ? 'Resign' : 'StepDown', self];
}

/**
 * One action for each new entry. If a change also commits, it commits the earlier entries before
 * each new one.
 */
function led({ from, to }: Change): readonly Action[] {
  const { self } = to;
  let { commitIndex, configuration } = from;
  const actions: Action[] = from.role === 'Leader' ? [] : [['BecomeLeader', self]];
  const commit = (index: number): void => {
    if (index <= commitIndex) return;
    actions.push(['AdvanceCommit', self, index]);
    commitIndex = index;
  };
  // BecomeLeader appends the first entry of a term.
  for (const index of newIndexes(from, to).slice(actions.length)) {
    commit(Math.min(index - 1, to.commitIndex));
    const next = entryAt(to, index)?.configuration;
    actions.push(next ? reconfigured(self, configuration, next) : ['ClientRequest', self]);
    configuration = next ?? configuration;
  }
  commit(to.commitIndex);
  return actions;
}

function reconfigured(self: string, old: Configuration, next: Configuration): Action {
  if (next.outgoing.length > 0) return ['EnterJoint', self, new Set(next.voters)];
  if (old.outgoing.length > 0) return ['LeaveJoint', self];
  const promoted = next.voters.find((one) => !old.voters.includes(one));
  if (promoted !== undefined) return ['PromoteLearner', self, promoted];
  const added = next.learners.find((one) => !old.learners.includes(one));
  if (added !== undefined) return ['AddLearner', self, added];
  const members = [...next.voters, ...next.learners];
  const removed = [...old.voters, ...old.learners].find((one) => !members.includes(one));
  // No action appends an unchanged configuration, so the specification rejects that step.
  return ['RemoveServer', self, removed ?? self];
}
