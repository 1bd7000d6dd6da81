/** Checks of the mechanisms below the specifications: flow control, the reorder buffer, gossip and anti-entropy. */
import {
  type Effect,
  type NodeId,
  type NodeStep,
  nodeInvariant,
  notBefore,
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
import { isMajority } from '../../impl/lib/quorum.ts';
import { operationBytesMax, sizeOf } from '../../impl/lib/validation/shape.ts';

type Step = NodeStep<Member>;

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

function sent<Type extends Message['type']>(effects: readonly Effect[], type: Type) {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type
      ? (effect.message as MessageOf<Type>)
      : [],
  );
}

function writtenIn({ effects }: Step): readonly DiskRecord[] {
  return effects.flatMap((one) => (one.kind === 'persist' ? (one.record as DiskRecord) : []));
}

function storedIn(step: Step): readonly AppMessage[] {
  return writtenIn(step).flatMap((record) => (record.type === 'held' ? record.post : []));
}

const messageOf = ({ event }: Step): Message | undefined =>
  event.type === 'deliver' ? (event.message as Message) : undefined;
const operationOf = ({ event }: Step): Operation | undefined =>
  event.type === 'call' ? (event.operation as Operation) : undefined;
const outcomeOf = ({ effects }: Step) => effects.find((one) => one.kind === 'complete')?.outcome;

/** Whether the messages go to `fanout` distinct candidates, or to all if there are fewer. */
function reachFanout(messages: readonly Message[], candidates: readonly NodeId[], state: Member) {
  const peers = messages.map(({ dest }) => dest);
  const chosen = candidates.filter((peer) => peers.includes(peer));
  const wanted = Math.min(state.setting.fanout, candidates.length);
  return peers.length === wanted && chosen.length === wanted;
}

/** Whether the node may announce this many messages of the origin with this index as stable. */
function isStable(state: Member, index: number, count: number): boolean {
  const { nodes, kind } = state.setting;
  const having = nodes.filter((node) => (knownOf(state, node)[index] ?? 0) >= count);
  if (kind === 'uniform' && !isMajority(having.length, nodes.length)) return false;
  return remainingIn(state).every((node) => having.includes(node));
}

function isSameSet(some: readonly NodeId[], others: readonly NodeId[]): boolean {
  return some.toSorted().join() === others.toSorted().join();
}

const bytesOf = (deliveries: readonly Delivery[]): number =>
  deliveries.reduce((sum, delivery) => sum + sizeOf(delivery), 0);

export const invariants = [
  nodeInvariant<Member>(
    'a node keeps at most a window of its own messages',
    () => true,
    (state) => keptOf(state, state.self).length <= state.setting.window,
  ),
  nodeInvariant<Member>(
    'a broadcast is open only until its node delivers it',
    () => true,
    ({ open, delivered, setting, self }) =>
      open === undefined || (delivered[setting.nodes.indexOf(self)] ?? 0) < open,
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
    'a comparison sends all that the other node lacks, up to the window',
    (step) => /^Compared?$/.test(messageOf(step)?.type ?? '') && !isRemoved(step.before),
    (step) => {
      const { before, after, effects } = step;
      const { source } = messageOf(step) as Message;
      const lacking = before.kept
        .flat()
        .filter((post) => lacks(after, source, post) && forwards(after, post));
      const copies = sent(effects, 'Copy').map(({ post }) => post);
      const skipped = lacking.find(
        (post) =>
          !copies.includes(post) &&
          copies.some(({ origin, number }) => origin === post.origin && number > post.number),
      );
      if (skipped !== undefined) return `'${skipped.value}' is skipped, which leaves a gap`;
      return (
        copies.length === Math.min(lacking.length, before.setting.window) ||
        `${source} lacks ${lacking.length} messages, and is sent ${copies.length}`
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
    'a new message is relayed to `fanout` peers that may lack it',
    (step) => storedIn(step).length > 0,
    (step) =>
      storedIn(step).every((post) => {
        const { after, effects } = step;
        const copies = sent(effects, 'Copy').filter((copy) => copy.post === post);
        const peers = remainingIn(after).filter((peer) => lacks(after, peer, post));
        return reachFanout(copies, forwards(after, post) ? peers : [], after);
      }),
  ),
  stepProperty<Member>(
    'a round of anti-entropy contacts `fanout` peers that may lack a message',
    // Some scopes of refine switch anti-entropy off.
    ({ event, effects }) => event.type === 'timer' && effects.length > 0,
    ({ before, effects }) => reachFanout(sent(effects, 'Compare'), laggingIn(before), before),
  ),
  stepProperty<Member>(
    'anti-entropy contacts a peer again only in its next pass over all peers',
    ({ event, effects }) => event.type === 'timer' && effects.length > 0,
    ({ before, after, effects }) => {
      const peers = sent(effects, 'Compare').map(({ dest }) => dest);
      const repeated = peers.filter((peer) => before.visited.includes(peer));
      const visited = [...before.visited, ...peers];
      const isPassOver = laggingIn(before).every((peer) => visited.includes(peer));
      if (isPassOver) return isSameSet(after.visited, repeated);
      return repeated.length === 0 && isSameSet(after.visited, visited);
    },
  ),
  stepProperty<Member>(
    'a digest announces every stable message, with the uniform kind once a majority has it',
    (step) => messageOf(step) !== undefined && !isRemoved(step.before),
    ({ after, effects }) =>
      [...sent(effects, 'Ack'), ...sent(effects, 'Compared')].every(({ stable }) =>
        stable.every(
          (count, index) => isStable(after, index, count) && !isStable(after, index, count + 1),
        ),
      ),
  ),
  stepProperty<Member>(
    'the random generator counts one draw for each relay that leaves out a peer',
    (step) => storedIn(step).length > 0,
    (step) => {
      const { before, after } = step;
      const choices = storedIn(step).filter(
        (post) =>
          forwards(after, post) &&
          remainingIn(after).filter((peer) => lacks(after, peer, post)).length >
            after.setting.fanout,
      );
      return after.draws === before.draws + choices.length;
    },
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
    (step) => operationOf(step)?.type === 'broadcast' && outcomeOf(step)?.type === 'fail',
    ({ before }) =>
      isRemoved(before) ||
      isFull(before) ||
      keptOf(before, before.self).length >= before.setting.window,
  ),
  stepProperty<Member>(
    'a poll returns every delivery that is in the inbox and not acknowledged, or as many as fit into a reply',
    (step) => operationOf(step)?.type === 'poll',
    (step) => {
      const { before, after } = step;
      const { after: position } = operationOf(step) as Poll;
      const outcome = outcomeOf(step);
      if (position > deliveredCount(before)) return outcome?.type === 'fail';
      const gone = Math.max(position, deliveredCount(before) - before.inbox.length);
      if (outcome?.type !== 'ok') return false;
      const reply = outcome.output as readonly Delivery[];
      if (reply.some((delivery, index) => delivery.position !== gone + index + 1)) return false;
      if (bytesOf(reply) > operationBytesMax) return `the reply has ${bytesOf(reply)} bytes`;
      return (
        reply.length === deliveredCount(after) - gone ||
        bytesOf(after.inbox.slice(0, reply.length + 1)) > operationBytesMax
      );
    },
  ),
  stepProperty<Member>(
    "a subscriber's poll that acknowledges nothing new writes no acknowledgement",
    (step) => operationOf(step)?.type === 'poll' && step.before.isSubscribed,
    (step) => {
      const { after: acknowledged } = operationOf(step) as Poll;
      return (
        step.before.inbox.some(({ position }) => position <= acknowledged) ||
        writtenIn(step).every(({ type }) => type !== 'acknowledged')
      );
    },
  ),
];

/** A peer waits at most for the rest of one pass over all peers, and for the next pass. */
export function roundsPerPeer(nodes: number, fanout: number): number {
  return fanout >= nodes - 1 ? 1 : 2 * Math.ceil((nodes - 1) / fanout);
}

export const timed = [
  within<Member>('a node that keeps messages runs anti-entropy periodically', {
    pending: isActive,
    closes: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.gossipTicks,
  }),
  notBefore<Member>('rounds of anti-entropy are a period apart', {
    opens: ({ event }) => event.type === 'timer',
    forbids: ({ event }) => event.type === 'timer',
    ticks: ({ setting }) => setting.gossipTicks,
  }),
  within<Member>('anti-entropy passes over no peer that may lack a message', {
    pending: (state) => (isActive(state) ? laggingIn(state) : []),
    closes: ({ effects }) => sent(effects, 'Compare').map(({ dest }) => dest),
    ticks: ({ setting: { nodes, fanout, gossipTicks } }) =>
      roundsPerPeer(nodes.length, fanout) * gossipTicks,
  }),
];
