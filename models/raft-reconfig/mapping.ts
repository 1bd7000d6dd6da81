/** The actions of RaftReconfig.tla for each event. Raft's own model checks the messages; here only their effects count. */
import { type ActionOf, defineSignature, type MappingContext } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Input } from '../../impl/raft/node/node.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { inputsOf } from '../raft/instant-disk.ts';
import { sent } from '../raft/steps.ts';
import { abstraction, isDown, roleOf } from './abstraction.ts';
import { type DurableStep, durableSteps } from './history.ts';
import { optionsOf } from './scopes.ts';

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
  abstraction,
  actions: {
    deliver: (context) =>
      actionsOf(context, { type: 'message', message: context.event.message as Message }),
    timer: (context) => actionsOf(context, { type: 'timer', timer: context.event.timer }),
    input: (context) => actionsOf(context, context.event.input as Input),
    sync: (context) =>
      actionsOf(context, { type: 'synced', tag: context.event.tag, outcome: 'ok' }),
    crash: ({ before, node }) => (before.protocol.clients.includes(node) ? [] : ['Crash', node]),
    restart: ({ node }) => ['Survive', node],
  },
});

function actionsOf({ before, node }: MappingContext, input: Input): readonly Action[] {
  if (before.protocol.clients.includes(node)) return [];
  if (isDown(before, node)) return [['Survive', node]];
  const state = before.nodes.get(node)?.state as Node;
  const options = optionsOf(before);
  const steps = inputsOf(before, options, { node: state, input }).flatMap((one) =>
    durableSteps(options, one.node, one.input),
  );
  return steps.flatMap((step) => {
    const action = namedAction(step) ?? answered(step) ?? demoted(step);
    return action === undefined ? [] : [action];
  });
}

function namedAction({ action, state: { self, commitIndex } }: DurableStep): Action | undefined {
  const [name, , argument] = action ?? [];
  switch (name) {
    case 'StartElection':
    case 'HandleTimeoutNowRequest':
      return ['Campaign', self];
    case 'AdvanceCommit':
      return [name, self, commitIndex];
    case 'BecomeLeader':
    case 'ClientRequest':
    case 'LeaveJoint':
    case 'Resign':
      return [name, self];
    case 'AddLearner':
    case 'PromoteLearner':
    case 'RemoveServer':
      return [name, self, argument];
    case 'EnterJoint':
      return [name, self, new Set(argument as readonly string[])];
    default:
      return undefined;
  }
}

/** A granted vote, or the answer to a leader of the server's term or a later one. */
function answered(step: DurableStep): Action | undefined {
  const { self, currentTerm } = step.state;
  const [answer] = sent(
    step,
    'RequestVoteResponse',
    'AppendEntriesResponse',
    'InstallSnapshotResponse',
  );
  const request = step.action?.[2] as { readonly term: number };
  if (answer === undefined || request.term < currentTerm) return undefined;
  if (answer.type !== 'RequestVoteResponse')
    return ['Replicate', self, currentTerm, answer.matchIndex];
  return answer.voteGranted ? ['Vote', self, answer.dest, currentTerm] : undefined;
}

function demoted({ from, state }: DurableStep): Action | undefined {
  if (state.currentTerm > from.currentTerm) return ['LearnTerm', state.self, state.currentTerm];
  return roleOf(state) === roleOf(from) ? undefined : ['StepDown', state.self];
}
