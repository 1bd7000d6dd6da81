/**
 * Checks of the mechanisms below the specifications: flow control, the reorder buffer, gossip and
 * anti-entropy.
 */
import {
  type NodeId,
  type NodeStep,
  nodeInvariant,
  sameData,
  stepProperty,
  within,
} from 'lockstep/model';
import {
  countOf,
  deliveredCount,
  haveOf,
  isRemoved,
  keptOf,
  knownOf,
  type Member,
  remainingIn,
} from '../../impl/broadcast/member.ts';
import type { Operation, Poll } from '../../impl/broadcast/member-program.ts';
import type {
  AppMessage,
  Delivery,
  DiskRecord,
  Message,
  MessageOf,
} from '../../impl/broadcast/message.ts';
import { operationBytesMax, sizeOf } from '../../impl/lib/validation/shape.ts';
import { messageIn, messageReaders, operationIn, outcomeIn, recordsIn } from '../lib/step-io.ts';

type Step = NodeStep<Member>;
const { sent } = messageReaders<Message>();

export function isFull({ isSubscribed, inbox, setting }: Member): boolean {
  return isSubscribed && inbox.length >= setting.inboxMax;
}

const isPaused = (state: Member): boolean => isFull(state) && state.open === undefined;
const isActive = (state: Member): boolean => !isRemoved(state) && state.kept.flat().length > 0;

const bufferedIn = ({ buffered }: Member): readonly AppMessage[] =>
  buffered.flatMap((copies) => [...copies.values()]);

const missingBefore = (state: Member, { origin, number }: AppMessage): number =>
  number - countOf(state, origin) - 1;

function lacks(state: Member, peer: NodeId, { origin, number }: AppMessage): boolean {
  return (knownOf(state, peer)[state.setting.nodes.indexOf(origin)] ?? 0) < number;
}

function forwards({ setting, self }: Member, { origin }: AppMessage): boolean {
  return origin === self || setting.kind !== 'best effort';
}

function laggingIn(state: Member): readonly NodeId[] {
  return remainingIn(state).filter((peer) =>
    haveOf(state).some((count, index) => (knownOf(state, peer)[index] ?? 0) < count),
  );
}

function storedIn(step: Step): readonly AppMessage[] {
  return recordsIn<DiskRecord>(step.effects).flatMap((record) =>
    record.type === 'held' ? record.post : [],
  );
}

const messageOf = ({ event }: Step): Message | undefined => messageIn<Message>(event);
const operationOf = ({ event }: Step): Operation | undefined => operationIn<Operation>(event);

const bytesOf = (deliveries: readonly Delivery[]): number =>
  deliveries.reduce((sum, delivery) => sum + sizeOf(delivery), 0);

export const invariants = [
  nodeInvariant<Member>(
    'a node keeps at most a window of its own messages',
    () => true,
    (state) => keptOf(state, state.self).length <= state.setting.window,
  ),
  nodeInvariant<Member>(
    'a copy is buffered only behind a gap of at most reorderMax, or a full inbox',
    (state) => !isRemoved(state),
    (state) =>
      bufferedIn(state)
        .map((post) => missingBefore(state, post))
        .every((gap) => gap >= (isPaused(state) ? 0 : 1) && gap <= state.setting.reorderMax),
  ),
];

export const stepProperties = [
  stepProperty<Member>(
    'a repair sends at most a window of copies, and some if the peer lacks any',
    (step) => /^Compared?$/.test(messageOf(step)?.type ?? '') && !isRemoved(step.before),
    (step) => {
      const { after } = step;
      const { source } = messageOf(step) as Message;
      const isOwed = (post: AppMessage): boolean =>
        lacks(after, source, post) && forwards(after, post);
      const copies = sent(step, 'Copy').map(({ post }) => post);
      return (
        copies.length <= after.setting.window &&
        (copies.some(isOwed) || !after.kept.flat().some(isOwed))
      );
    },
  ),
  stepProperty<Member>(
    'a copy within reorderMax does not have to be sent again',
    (step) => messageOf(step)?.type === 'Copy' && !isRemoved(step.before),
    (step) => {
      const { before, after } = step;
      const { post } = messageOf(step) as MessageOf<'Copy'>;
      const isNear = missingBefore(before, post) <= before.setting.reorderMax;
      const lost = [...bufferedIn(before), ...(isNear ? [post] : [])].find(
        (one) =>
          missingBefore(after, one) >= 0 &&
          !bufferedIn(after).some(
            (kept) => kept.origin === one.origin && kept.number === one.number,
          ),
      );
      return lost === undefined || `'${lost.value}' is neither stored nor buffered`;
    },
  ),
  stepProperty<Member>(
    'a new message is relayed to `fanout` peers, or to all that may lack it',
    (step) => storedIn(step).length > 0,
    (step) =>
      storedIn(step).every((post) => {
        const { after } = step;
        const { size } = new Set(
          sent(step, 'Copy').flatMap((copy) => (sameData(copy.post, post) ? copy.dest : [])),
        );
        const owed = remainingIn(after).filter(
          (peer) => lacks(after, peer, post) && forwards(after, post),
        );
        return (
          size === after.setting.fanout || (size < after.setting.fanout && size >= owed.length)
        );
      }),
  ),
  stepProperty<Member>(
    'a removed node, or one with a full inbox, stores no message',
    (step) => storedIn(step).length > 0,
    (step) => {
      const operation = operationOf(step);
      const acknowledged = operation?.type === 'poll' ? operation.after : 0;
      const inbox = step.before.inbox.filter(({ position }) => position > acknowledged);
      return !isPaused({ ...step.before, inbox }) && !isRemoved(step.before);
    },
  ),
  stepProperty<Member>(
    'a broadcast is refused only by a removed node, a full window or a full inbox',
    (step) => operationOf(step)?.type === 'broadcast' && outcomeIn(step)?.type === 'fail',
    ({ before }) =>
      isRemoved(before) ||
      isFull(before) ||
      keptOf(before, before.self).length >= before.setting.window,
  ),
  stepProperty<Member>(
    'a poll fails only beyond the last delivery, and its reply fits into a frame',
    (step) => operationOf(step)?.type === 'poll',
    (step) => {
      const outcome = outcomeIn(step);
      if ((operationOf(step) as Poll).after > deliveredCount(step.before))
        return outcome?.type === 'fail';
      return outcome?.type === 'ok' && bytesOf(outcome.output as Delivery[]) <= operationBytesMax;
    },
  ),
];

/** A peer waits at most for the rest of one pass over all peers, and for the next pass. */
export function roundsPerPeer(nodes: number, fanout: number): number {
  return fanout >= nodes - 1 ? 1 : 2 * Math.ceil((nodes - 1) / fanout);
}

export const timed = [
  within<Member>('anti-entropy passes over no peer that may lack a message', {
    pending: (state) => (isActive(state) ? laggingIn(state) : []),
    closes: (step) => sent(step, 'Compare').map(({ dest }) => dest),
    ticks: ({ setting: { nodes, fanout, gossipTicks } }) =>
      roundsPerPeer(nodes.length, fanout) * gossipTicks,
  }),
];
