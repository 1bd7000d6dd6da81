/**
 * Maps worlds of impl/read-consistency to ReadClocks.tla. A promise, a lease and a bound have the
 * duration of their timer until they run out. A lease and a bound run out when the timer is due,
 * even if a pause keeps it from firing.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  timeOf,
  type World,
} from 'lockstep/model';
import type { ServerMessage } from '../../impl/raft/message.ts';
import type { Message } from '../../impl/read-consistency/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { byReplica, marginOf, replayedOptions, replicasOf } from './scopes.ts';
import { settings } from './settings.ts';
import { hasOwnIndex, newReplies, requestOf, roundOf, trafficOf, unseenEvents } from './traffic.ts';
import { replicaIn } from './workload.ts';

const spec = defineSignature({
  module: 'ReadClocks',
  variables: [
    'voted',
    'promise',
    'lease',
    'bound',
    'replies',
    'promised',
    'leaseLag',
    'boundLag',
    'ended',
  ],
  actions: {
    Vote: ['r', 't'],
    Join: ['r', 't'],
    Promise: ['q'],
    Confirm: ['q', 'r'],
    PromiseEnds: ['r'],
    AskLease: ['r', 'k', 't'],
    DropLease: ['r'],
    ReadByLease: ['r'],
    ReadByIndex: ['r'],
    AskBound: ['r', 'k'],
    ReceiveBound: ['r', 'n'],
    DropBound: ['r'],
    ReadByBound: ['r', 'n'],
  },
});
type Action = ActionOf<typeof spec>;
const { received } = messageReaders<Message | ServerMessage>();

/** The size of `Request`. An identifier only has to differ from the one before. */
const requests = 7;
const noLease = { request: 0, term: 0, left: 0 };
const noBound = { request: 0, revision: 0, left: 0 };

export const clocksMapping = spec.mapping({
  strict: true,
  hidden: ['promised', 'leaseLag', 'boundLag', 'ended'],
  abstraction: (world) => {
    const { votes, replies } = trafficOf(world);
    return {
      voted: byReplica(world, (node) => votes.get(node) ?? 1),
      promise: byReplica(world, (node) => promiseAt(world, node)),
      lease: byReplica(world, (node) => leaseAt(world, node) ?? noLease),
      bound: byReplica(world, (node) => boundAt(world, node) ?? noBound),
      replies: (replies.lease ?? 0) + (replies.bounded ?? 0),
    };
  },
  actions: {
    ...unseenEvents,
    deliver: actionsOf,
    timer: actionsOf,
    sync: actionsOf,
    input: actionsOf,
    elapse: (step) => replicasOf(step.after).flatMap((node) => endings({ ...step, node })),
    restart: ({ node, after }) =>
      !after.protocol.clients.includes(node) && replicaIn(after, node)?.raft.isNew
        ? ['PromiseEnds', node]
        : [],
    crash: ({ node, after }) =>
      after.protocol.clients.includes(node)
        ? []
        : [
            ['DropLease', node],
            ['DropBound', node],
            ['Promise', node],
          ],
  },
});

function actionsOf(step: MappingContext): readonly Action[] {
  if (step.after.protocol.clients.includes(step.node)) return [];
  return [endings, votes, promises, beginnings, reads].flatMap((part) => part(step));
}

/** The rule for a crash handles everything that the crash ends. */
function endings({ node, before, after }: MappingContext): readonly Action[] {
  if (replicaIn(after, node) === undefined) return [];
  const lease = leaseAt(before, node);
  const bound = boundAt(before, node);
  const actions: Action[] = [];
  if (lease && lease.request !== leaseAt(after, node)?.request) actions.push(['DropLease', node]);
  if (bound && bound.request !== boundAt(after, node)?.request) actions.push(['DropBound', node]);
  return actions;
}

function beginnings({ node, before, after }: MappingContext): readonly Action[] {
  const lease = leaseAt(after, node);
  const bound = boundAt(after, node);
  const actions: Action[] = [];
  if (lease && lease.request !== leaseAt(before, node)?.request)
    actions.push(['AskLease', node, lease.request, lease.term]);
  if (bound && bound.request !== boundAt(before, node)?.request)
    actions.push(['AskBound', node, bound.request]);
  return actions;
}

/**
 * A vote is sent once it is durable. By then the replica may have accepted the winner, or moved on
 * to a later term.
 */
function votes({ node, before, after }: MappingContext): readonly Action[] {
  const term = trafficOf(after).votes.get(node) ?? 1;
  if (term === (trafficOf(before).votes.get(node) ?? 1)) return [];
  const { currentTerm = 0, leader = null } = replicaIn(before, node)?.raft.server ?? {};
  const isLate = currentTerm > term || (currentTerm === term && leader !== null);
  const isTransfer = (after.network.everSent as readonly ServerMessage[]).some(
    (sent) => sent.type === 'RequestVoteRequest' && sent.term === term && sent.transfer === true,
  );
  return [[isLate || isTransfer ? 'Join' : 'Vote', node, term]];
}

/** A replica promises not to vote for a while whenever it hears from a current leader. */
function promises(step: MappingContext): readonly Action[] {
  const { event, node, before, after } = step;
  if (event.type === 'timer' && event.timer === 'promise') return [['PromiseEnds', node]];
  const request = received(step, 'AppendEntriesRequest');
  if (request === undefined || !startsPromise(step, request.term)) return [];
  if (confirmsLease(before, request)) return [['Confirm', node, request.source]];
  return promiseAt(before, node) === promiseAt(after, node) ? [] : [['Promise', node]];
}

/** Whether the replica accepts a leader of this term, and restarts the timer of its promise. */
function startsPromise({ node, before, after, effects }: MappingContext, term: number): boolean {
  const currentTerm = replicaIn(before, node)?.raft.server.currentTerm;
  if (currentTerm === undefined || term < currentTerm) return false;
  // A replica that crashes within the step promises at its restart, so the crash counts too.
  const hasCrashed = replicaIn(after, node) === undefined;
  return (
    hasCrashed || effects.some((effect) => effect.kind === 'setTimer' && effect.timer === 'promise')
  );
}

/** Whether the leader sent this request after it asked for the lease that it has now. */
function confirmsLease(
  world: World,
  request: Extract<ServerMessage, { readonly type: 'AppendEntriesRequest' }>,
): boolean {
  const leader = replicaIn(world, request.source);
  const leaseRound = roundOf(leader, leader?.host.lease?.round) ?? Number.POSITIVE_INFINITY;
  return leaseAt(world, request.source)?.term === request.term && request.round >= leaseRound;
}

function reads(step: MappingContext): readonly Action[] {
  const { node, before, after } = step;
  const old = replicaIn(before, node);
  const answer = received(step, 'Value');
  const actions: Action[] = [];
  if (answer && boundAt(before, node) && answer.number === old?.host.bound?.number)
    actions.push(['ReceiveBound', node, answer.at]);
  for (const reply of newReplies(step, 'bounded'))
    actions.push(
      hasOwnIndex(before, reply) ? ['ReadByIndex', node] : ['ReadByBound', node, reply.at],
    );
  for (const reply of newReplies(step, 'lease')) {
    const id = requestOf(old, reply);
    // The read had a round of heartbeats of its own, which this step has completed.
    const hadOwnRound =
      roundOf(old, id) !== undefined && roundOf(replicaIn(after, node), id) === undefined;
    actions.push([hadOwnRound ? 'ReadByIndex' : 'ReadByLease', node]);
  }
  return actions;
}

/** A promise may last longer than it must. A replica that is down promises at its restart. */
function promiseAt(world: World, node: NodeId): number {
  const { leaseTicks } = settings.of(world) ?? replayedOptions;
  const { up, timers } = world.nodes.get(node) ?? {};
  return Math.min(up ? (timers?.get('promise') ?? 0) : Infinity, leaseTicks + marginOf(leaseTicks));
}

function leaseAt(world: World, node: NodeId): typeof noLease | undefined {
  const replica = replicaIn(world, node);
  const left = durationOf(world, node, 'lease');
  if (replica?.host.lease === undefined || left === 0) return undefined;
  const term = replica.raft.server.currentTerm;
  return { request: replica.host.lease.round % requests, term, left };
}

function boundAt(world: World, node: NodeId): typeof noBound | undefined {
  const bound = replicaIn(world, node)?.host.bound;
  const left = durationOf(world, node, 'bound');
  if (bound === undefined || left === 0) return undefined;
  return { request: bound.number % requests, revision: bound.revision ?? 0, left };
}

/** The timer's duration, of which a replica may use less than its option allows; 0 once due. */
function durationOf(world: World, node: NodeId, timer: 'lease' | 'bound'): number {
  const { timers, clock } = world.nodes.get(node) ?? {};
  const due = world.protocol.readsClock ? clock?.due.get(timer) : undefined;
  const ticks = timers?.get(timer);
  if (ticks === undefined || (due ?? Infinity) <= timeOf(world, node).monotonic) return 0;
  return Math.max(ticks, (settings.of(world) ?? replayedOptions)[`${timer}Ticks`]);
}
