/**
 * A server of a shard: the host of an embedded Raft server. It dispatches messages, timers and
 * Raft's events to the participant, the coordinator and the snapshot reads. A follower only serves
 * reads that are safe. A leader also runs a synchronized clock.
 */
import { newClock, poll, pollTimer, receiveReply } from '../clock-sync/clock.ts';
import type { TimeReply } from '../clock-sync/message.ts';
import { without } from '../lib/collections/sorted-map.ts';
import { setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId } from '../protocol.ts';
import type { Host, RaftEvent, Replica } from '../raft/embedded-server.ts';
import { noLocks } from '../two-phase-locking/locks.ts';
import { clockFault } from './clock-check.ts';
import {
  announce,
  commit,
  countAck,
  countVote,
  requestAbort,
  resendAsCoordinator,
  withoutCoordination,
} from './coordinator.ts';
import { type Context, inTurn, type Leader, type LeaderStep, toShard } from './leader.ts';
import { type Message, numberOf, type Tx } from './message.ts';
import type { Settings } from './options.ts';
import {
  abandonBelow,
  receiveOutcome,
  receivePrepare,
  receiveRead,
  recover,
  release,
  resendAsParticipant,
  takeLocks,
  vote,
  withChange,
} from './participant.ts';
import { shardOfServer, withLeader } from './routing.ts';
import type { Applied, Command, ShardState } from './shard-state.ts';
import { receiveSnapshotRead, serveWaitingReads, snapshotRead } from './snapshot-reads.ts';

/** Its own state is null unless it leads. */
export type ShardHost = Host<Leader | null, ShardState, Command, Applied, Message | TimeReply>;

type Event = RaftEvent<ShardState, Command, Applied>;

const resendTimer = 'resend';

const messageTypes = [
  'Read',
  'Prepare',
  'Vote',
  'Abort',
  'Outcome',
  'Ack',
  'Release',
  'SnapshotRead',
  'TimeReply',
] satisfies ShardHost['messageTypes'];

export function shardHost(settings: Settings, shard: number): ShardHost {
  const contextOf = ({ state, now }: Pick<Replica<ShardState>, 'state' | 'now'>): Context => ({
    settings,
    shard,
    state,
    now,
  });
  return {
    messageTypes,
    start: () => ({ state: null, effects: [] }),
    receive(leader, message, replica) {
      const context = contextOf(replica);
      if (leader !== null) return withFollowUps(context, receive(context, leader, message));
      if (message.type !== 'SnapshotRead') return undefined;
      if (clockFault(context, null, 'read') !== undefined) return undefined;
      const answer = snapshotRead(context, { self: replica.self, isLeader: false }, message);
      return answer && { state: null, effects: [answer] };
    },
    timeout(leader, timer, replica) {
      const context = contextOf(replica);
      return leader === null ? undefined : withFollowUps(context, timeout(context, leader, timer));
    },
    onEvent(leader, event, replica) {
      // The replica may have applied further entries. The lock table follows the log one entry at a
      // time.
      const context = contextOf(event.type === 'applied' ? { ...replica, ...event } : replica);
      if (event.type === 'startedLeading')
        return withFollowUps(context, changeLeader(context, replica.self, event.term));
      if (event.type === 'stoppedLeading') return { state: null, effects: [] };
      return leader === null ? undefined : withFollowUps(context, onEvent(context, leader, event));
    },
  };
}

/**
 * The new leader has applied all that earlier ones committed, so it can finish what they left in
 * doubt.
 * @spec NewSql!ChangeLeader
 */
export function changeLeader(context: Context, self: NodeId, term: number): LeaderStep {
  const empty: Leader = {
    self,
    clock: newClock(self, term),
    leaders: new Map(),
    locks: noLocks,
    transactions: new Map(),
    admitted: 0,
    current: new Map(),
    coordinations: new Map(),
    acks: new Map(),
    waitingReads: new Map(),
    closing: 0,
    isResending: false,
  };
  return inTurn([...context.state.prepared].reduce(recover, empty), [
    (next) => pollClock(context, next),
    (next) => resend(context, next),
  ]);
}

/**
 * Any step may have freed a lock or made a read safe. The timer runs only while there is something
 * to repeat or to time out.
 */
function withFollowUps(context: Context, step: LeaderStep | undefined): LeaderStep | undefined {
  if (step === undefined) return undefined;
  const { state, effects } = inTurn(step.state, [
    () => step,
    (next) => takeLocks(context, next),
    (next) => serveWaitingReads(context, next),
  ]);
  const pending = state.transactions.size + state.coordinations.size + context.state.committed.size;
  if (state.isResending || pending === 0) return { state, effects };
  const timer = setTimer(resendTimer, context.settings.resendTicks);
  return { state: { ...state, isResending: true }, effects: [...effects, timer] };
}

function receive(
  context: Context,
  leader: Leader,
  message: Message | TimeReply,
): LeaderStep | undefined {
  const { shards, clock: clockSettings } = context.settings;
  const shard = shardOfServer(shards, message.source);
  const informed =
    shard < 0 ? leader : { ...leader, leaders: withLeader(shards, leader.leaders, message.source) };
  switch (message.type) {
    case 'Read':
      return receiveRead(context, leader, message);
    case 'Prepare':
      return receivePrepare(context, leader, message);
    case 'Release':
      return { state: abandonBelow(leader, message.tx, numberOf(message.tx) + 1), effects: [] };
    case 'SnapshotRead':
      return receiveSnapshotRead(leader, message);
    case 'Vote':
      return countVote(context, informed, { ...message, shard });
    case 'Abort':
      return requestAbort(context, informed, message.tx);
    case 'Outcome':
      return receiveOutcome(context, informed, message);
    case 'Ack':
      return countAck(context, informed, { tx: message.tx, shard });
    case 'TimeReply': {
      const input = { reply: message, monotonic: context.now.monotonic };
      const clock = receiveReply(clockSettings, leader.clock, input);
      return clock && { state: { ...leader, clock }, effects: [] };
    }
    default:
      return undefined;
  }
}

function timeout(context: Context, leader: Leader, timer: string): LeaderStep | undefined {
  if (timer === pollTimer) return pollClock(context, leader);
  if (timer === resendTimer) return resend(context, { ...leader, isResending: false });
  return commit(context, leader, timerParts(timer)[1]);
}

function pollClock({ settings, now }: Context, leader: Leader): LeaderStep {
  return { state: leader, effects: poll(settings.clock, leader.clock, now.monotonic).effects };
}

function resend(context: Context, leader: Leader): LeaderStep {
  return inTurn({ ...leader, leaders: new Map() }, [
    (next) => resendAsParticipant(context, next),
    (next) => resendAsCoordinator(context, next),
  ]);
}

function onEvent(context: Context, leader: Leader, event: Event): LeaderStep | undefined {
  if (event.type === 'refused' && event.request.kind === 'propose')
    return { state: withdrawn(leader, event.request.command), effects: [] };
  if (event.type !== 'applied') return undefined;
  const { command, output: shards } = event;
  switch (command.type) {
    case 'prepare':
      if (!context.state.prepared.has(command.tx))
        return { state: release(leader, command.tx), effects: [] };
      return vote(context, withChange(leader, command.tx, { stage: 'prepared' }), command.tx);
    case 'commit':
    case 'abort':
      return ended(context, release(leader, command.tx), { ...command, shards });
    case 'forget':
      return { state: { ...leader, acks: without(leader.acks, command.tx) }, effects: [] };
    case 'close':
      return { state: leader, effects: [] };
  }
}

/**
 * A commit or an abort is applied. The coordinator announces it, and any other shard acknowledges a
 * commit.
 */
function ended(
  context: Context,
  leader: Leader,
  end: { readonly type: 'commit' | 'abort'; readonly tx: Tx; readonly shards: Applied },
): LeaderStep {
  const { type, tx, shards } = end;
  if (leader.coordinations.has(tx)) return announce(context, leader, end);
  const ack = { shard: shards[0] as number, body: { type: 'Ack', tx } } as const;
  const isDue = type === 'commit' && shards.length > 0;
  return { state: leader, effects: isDue ? toShard(context, leader, ack) : [] };
}

/**
 * Raft has refused a command, for example because its log is full. Repeated messages will lead to
 * it again.
 */
function withdrawn(leader: Leader, command: Command): Leader {
  if (command.type === 'close') return { ...leader, waitingReads: new Map(), closing: 0 };
  const { type, tx } = command;
  if (type === 'prepare') return release(leader, tx);
  if (type === 'forget') return { ...leader, acks: without(leader.acks, tx) };
  const isResolving = leader.transactions.get(tx)?.stage === 'resolving';
  return isResolving
    ? withChange(leader, tx, { stage: 'prepared' })
    : withoutCoordination(leader, tx);
}
