/**
 * Infers the actions of Raft.tla from what a server has received, what it has sent, and how its
 * variables have changed. The specification sees a step only when it is durable, so many events
 * have no action, and the end of a sync has several.
 */
import type { Effect, MappingContext } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { entryAt, lastIndex, type Read, type Server } from '../../impl/raft/server.ts';
import { messagesIn } from '../lib/step-io.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import { nodeOf } from './abstraction.ts';

export interface Change {
  readonly from: Server;
  readonly to: Server;
  readonly message: Message | undefined;
  readonly sent: readonly Message[];
  /** The buffered requests, of which it may have handled some after the message. */
  readonly early?: Node['early'];
}

export interface Observed {
  /** Without its first argument, the server. Absent for a message that Raft.tla does not have. */
  readonly action?: readonly [name: string, ...args: (Message | Read | string | number)[]];
  readonly sent?: Message | undefined;
  /** The entry of `Apply`. */
  readonly entry?: ReturnType<typeof entryAt>;
}

const sendsIn = (effects: readonly Effect[]): readonly Message[] => messagesIn<Message>(effects);

/**
 * The waiting steps up to the last one whose message left before a crash. A broadcast counts from
 * its first copy.
 */
export function announced({ waiting }: Node, effects: readonly Effect[]): Node['waiting'] {
  let left = sendsIn(effects).length;
  return waiting.filter((step) => {
    const isReached = left > 0;
    left -= step.effects.length;
    return isReached;
  });
}

/**
 * The steps that become durable in an event, each with the server after it or after a later step of
 * the same input.
 */
export function observedSteps(context: MappingContext): readonly (Observed & Pick<Change, 'to'>)[] {
  const { earlier, last, isCut } = durableChanges(context);
  const stepsOf = (change: Change) => explain(change).map((step) => ({ ...step, to: change.to }));
  const final = last.flatMap(stepsOf);
  return [
    ...earlier.flatMap(stepsOf),
    ...(isCut ? final.slice(0, final.findLastIndex(({ sent }) => sent) + 1) : final),
  ];
}

/** The change of a waiting step, which keeps the message that it has handled. */
export function changeOf(
  from: Server,
  { state, action, effects }: Node['waiting'][number],
): Change {
  return { from, to: state, message: action?.[2] as Message, sent: sendsIn(effects) };
}

/**
 * What becomes durable in an event: the steps that had waited, and then the rest as one change. A
 * crash may cut that one.
 */
export function durableChanges(
  context: MappingContext,
): Record<'earlier' | 'last', readonly Change[]> & { readonly isCut?: boolean } {
  const { before, node, event, effects } = context;
  const [was, is] = [before, uninterrupted(context)].map(
    (world) => nodeOf(world, node).state as Node | undefined,
  );
  if (was?.mode !== 'running' || is === undefined) return { earlier: [], last: [] };
  const isCut = 'crashAfter' in event && event.crashAfter !== undefined;
  const released = isCut
    ? announced(was, effects)
    : was.waiting.filter((step) => !is.waiting.includes(step));
  const serverBefore = (at: number) => released[at - 1]?.state ?? was.stable;
  const earlier = released.map((step, at) => changeOf(serverBefore(at), step));
  const rest = sendsIn(effects).slice(released.flatMap((step) => step.effects).length);
  const given = event.type === 'input' ? Object(event.input) : event;
  const message = given.message ?? was.checkpoint?.why;
  const last = {
    from: serverBefore(released.length),
    to: is.stable,
    message,
    sent: rest,
    early: was.early,
  };
  const isVisible = ({ from, to, sent }: Change) => from !== to || sent.length > 0;
  return { earlier: earlier.filter(isVisible), last: [last].filter(isVisible), isCut };
}

const when = (holds: unknown, step: Observed): readonly Observed[] => (holds ? [step] : []);

/**
 * The handler of the message, the actions that it has enabled, and then one for each further
 * message.
 */
function explain(change: Change): readonly Observed[] {
  const { from, to, message } = change;
  const unexplained = [...change.sent];
  const take = (fits: (sent: Message) => boolean): Message | undefined =>
    unexplained.some(fits) ? unexplained.splice(unexplained.findIndex(fits), 1)[0] : undefined;
  const led = from.role === 'Leader';
  const leads = to.role === 'Leader';
  const campaigns = to.currentTerm > from.currentTerm && to.votedFor === to.self;
  const preVote = take(({ type }) => type === 'PreVoteRequest');
  const first = Math.max(from.applied, to.snapshot.index) + 1;
  const isCompacted = to.snapshot.index > from.snapshot.index && to.snapshot.index <= from.applied;
  const reads = message?.type === 'ClientRequest' ? [message] : from.earlyReads;
  return [
    ...handled(change, take),
    ...when(preVote || (to.role === 'PreCandidate' && from.role !== to.role), {
      action: ['Timeout'],
      sent: preVote,
    }),
    ...when(led && !leads && to.currentTerm === from.currentTerm, { action: ['StepDown'] }),
    ...when(isCompacted, { action: ['TakeSnapshot', to.snapshot.index] }),
    ...when(campaigns && message?.type !== 'TimeoutNowRequest', { action: ['StartElection'] }),
    ...when(leads && !led, { action: ['BecomeLeader'] }),
    ...when(leads && to.commitIndex > from.commitIndex, { action: ['AdvanceCommit'] }),
    ...Array.from({ length: to.applied + 1 - first }, (_, offset): Observed => {
      const entry = entryAt(to, first + offset);
      return {
        action: ['Apply'],
        entry,
        sent: take((one) => answers(one, Object(entry?.command))),
      };
    }),
    ...reads.flatMap((read) => when(to.round > from.round, { action: ['ReadRequest', read] })),
    ...unexplained.map((sent) => ({ ...senderOf(sent, change), sent })),
  ];
}

function answers(sent: Message, { client, number }: Read['request']): boolean {
  if (sent.type === 'SessionExpired') return sent.dest === client && sent.number === number;
  return sent.type === 'ClientResponse' && sent.dest === client && sent.request.number === number;
}

function handled(
  { from, to, message, early = [] }: Change,
  take: (fits: (sent: Message) => boolean) => Message | undefined,
): readonly Observed[] {
  if (message?.type === undefined || message.type.startsWith('SnapshotChunk')) return [];
  if (message.type === 'ClientRequest')
    return when(lastIndex(to) > lastIndex(from), { action: ['ClientRequest', message] });
  const sent = take(({ type }) => type === message.type.replace('Request', 'Response'));
  // The last chunk of a snapshot counts only when the server has all the others on its disk.
  if (!sent && message.type === 'InstallSnapshotRequest') return [];
  const drained = early.flatMap((request) => {
    const answer = take(
      (one) => one.type === 'AppendEntriesResponse' && one.prevLogIndex === request.prevLogIndex,
    );
    return when(answer, { action: ['HandleAppendEntriesRequest', request], sent: answer });
  });
  return [{ action: [`Handle${message.type}`, message], sent }, ...drained];
}

function senderOf(sent: Message, { from, to, message }: Change): Observed {
  const { type, dest } = sent;
  if (type === 'TimeoutNowRequest') return { action: ['TransferLeadership', dest] };
  if (type === 'InstallSnapshotRequest') return { action: ['InstallSnapshot', dest] };
  if (type === 'AppendEntriesRequest')
    return { action: ['AppendEntries', dest, sent.prevLogIndex + sent.entries.length] };
  if (type !== 'ClientResponse') return {};
  const { request } = sent;
  if (request.operation.type !== 'get') return message ? { action: ['RepeatAnswer', message] } : {};
  const fresh = { request, index: to.commitIndex, round: to.round, acks: [to.self] };
  const read = from.reads.find((open) => answers(sent, open.request)) ?? fresh;
  const confirms = message?.type === 'AppendEntriesResponse' && message.round >= read.round;
  return {
    action: ['AnswerRead', confirms ? { ...read, acks: [...read.acks, message.source] } : read],
  };
}
