/**
 * How Spanner orders transactions by timestamps (Corbett et al. 2012, sections 3, 4.1 and 4.2).
 * Each action of specs/newsql/TextbookSpanner.tla is a function here. It takes a node's state, and
 * returns the next state with a list of effects, or undefined if the action is not enabled.
 *
 * A shard holds one row, whose value is the name of its last writer. A coordinator runs one
 * transaction, which returns the values that it has found. No node crashes, and no message is lost.
 */
import { complete, send, setTimer } from '../lib/effects.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, Envelope, NodeId, Program, Protocol, Step, Time } from '../protocol.ts';

export interface Version {
  readonly writer: NodeId | null;
  readonly timestamp: number;
}

export interface Request extends Envelope {
  readonly type: 'Prepare' | 'Commit' | 'Abort' | 'Read';
  readonly timestamp: number;
}

export interface Reply extends Envelope {
  readonly type: 'Prepared' | 'Refused' | 'Value';
  readonly timestamp: number;
  readonly version: Version | null;
}

export interface Coordinator {
  readonly self: NodeId;
  readonly phase: 'new' | 'preparing' | 'waiting' | 'committed' | 'aborted' | 'reading' | 'read';
  readonly shards: ReadonlySet<NodeId>;
  readonly timestamp: number;
  readonly replies: ReadonlySet<Reply>;
}

export interface Shard {
  /** The row after each commit, oldest first. */
  readonly versions: readonly Version[];
  /** The prepared transaction, and its prepare timestamp. */
  readonly lock: { readonly owner: NodeId; readonly timestamp: number } | null;
  /** The highest timestamp at which the row was read or written. */
  readonly highest: number;
  readonly ended: ReadonlySet<NodeId>;
  /** The reads that wait until their timestamp is safe. */
  readonly waiting: readonly Request[];
}

export interface Transaction {
  readonly type: 'write' | 'read';
  readonly shards: readonly NodeId[];
}

type Next<Node> = Step<Node> | undefined;

// TrueTime (section 3)

/** No clock is wrong by more than this many ticks. */
export const epsilon = 4;

interface Interval {
  readonly earliest: number;
  readonly latest: number;
}

const earliest = (clock: number): number => clock - epsilon;

const latest = (clock: number): number => clock + epsilon;

/** TT.now(): an interval that contains the true time. */
function trueTime({ wall }: Time): Interval {
  return { earliest: earliest(wall), latest: latest(wall) };
}

// Read-write transactions (section 4.2.1)

/** @spec TextbookSpanner!BeginWrite */
export function beginWrite(coordinator: Coordinator, shards: readonly NodeId[]): Next<Coordinator> {
  if (coordinator.phase !== 'new' || shards.length === 0) return undefined;
  const state: Coordinator = { ...coordinator, phase: 'preparing', shards: new Set(shards) };
  return { state, effects: tell(state, 'Prepare') };
}

/** The prepare timestamp is above every read so far, so the commit cannot change what they saw. A
 *  locked shard refuses, because waiting could deadlock.
 *  @spec TextbookSpanner!Prepare */
export function prepare(shard: Shard, request: Request): Next<Shard> {
  const owner = request.source;
  if (shard.ended.has(owner) || shard.lock?.owner === owner) return undefined;
  if (shard.lock !== null) return { state: shard, effects: [reply(request, 'Refused', 0, null)] };
  const timestamp = shard.highest + 1;
  return {
    state: { ...shard, lock: { owner, timestamp } },
    effects: [reply(request, 'Prepared', timestamp, shard.versions.at(-1)!)],
  };
}

/** @spec TextbookSpanner!Collect */
export function collect(coordinator: Coordinator, message: Reply): Next<Coordinator> {
  if (message.type === 'Refused') return undefined;
  if (coordinator.phase !== 'preparing' && coordinator.phase !== 'reading') return undefined;
  if ([...coordinator.replies].some(({ source }) => source === message.source)) return undefined;
  const replies = new Set([...coordinator.replies, message]);
  return { state: { ...coordinator, replies }, effects: [] };
}

/** The start rule: the timestamp is not in the past. It must also suit every shard.
 *  @spec TextbookSpanner!ChooseTimestamp */
export function chooseTimestamp(coordinator: Coordinator, now: Interval): Next<Coordinator> {
  if (coordinator.phase !== 'preparing' || !hasAllReplies(coordinator)) return undefined;
  const prepareTimestamps = [...coordinator.replies].map(({ timestamp }) => timestamp);
  const timestamp = Math.max(now.latest, ...prepareTimestamps);
  const state: Coordinator = { ...coordinator, phase: 'waiting', timestamp };
  return { state, effects: [setTimer('commit wait', 1)] };
}

/** Commit wait: the locks stay, and the client waits, until the timestamp is certainly in the past.
 *  @spec TextbookSpanner!Commit */
export function commit(coordinator: Coordinator, now: Interval): Next<Coordinator> {
  if (coordinator.phase !== 'waiting') return undefined;
  if (coordinator.timestamp >= now.earliest) return undefined;
  const state: Coordinator = { ...coordinator, phase: 'committed' };
  return { state, effects: [...tell(state, 'Commit'), answer(state)] };
}

/** @spec TextbookSpanner!Abort */
export function abort(coordinator: Coordinator, message: Reply): Next<Coordinator> {
  if (message.type !== 'Refused' || coordinator.phase !== 'preparing') return undefined;
  const state: Coordinator = { ...coordinator, phase: 'aborted' };
  const failure = complete({ type: 'fail', reason: `${message.source} is locked` });
  return { state, effects: [...tell(state, 'Abort'), failure] };
}

/** A commit adds a version, and keeps the older ones for readers.
 *  @spec TextbookSpanner!Resolve */
export function resolve(shard: Shard, { type, source: writer, timestamp }: Request): Next<Shard> {
  if (shard.ended.has(writer)) return undefined;
  const state: Shard = {
    ...shard,
    ended: new Set([...shard.ended, writer]),
    lock: shard.lock?.owner === writer ? null : shard.lock,
    highest: Math.max(shard.highest, timestamp),
    versions: type === 'Commit' ? [...shard.versions, { writer, timestamp }] : shard.versions,
  };
  return { state, effects: [] };
}

// Read-only transactions (sections 4.1.3 and 4.1.4)

/** The start rule again: every commit that has finished lies below `latest`.
 *  @spec TextbookSpanner!BeginRead */
export function beginRead(
  coordinator: Coordinator,
  shards: readonly NodeId[],
  now: Interval,
): Next<Coordinator> {
  if (coordinator.phase !== 'new' || shards.length === 0) return undefined;
  const timestamp = now.latest;
  const state: Coordinator = {
    ...coordinator,
    phase: 'reading',
    shards: new Set(shards),
    timestamp,
  };
  return { state, effects: tell(state, 'Read') };
}

/** Safe time: the prepared transaction may still commit at its prepare timestamp or later, so a
 *  read at such a time is not enabled yet.
 *  @spec TextbookSpanner!Read */
export function read(shard: Shard, request: Request): Next<Shard> {
  const { timestamp } = request;
  if (shard.lock !== null && timestamp >= shard.lock.timestamp) return undefined;
  const version = shard.versions.findLast((older) => older.timestamp <= timestamp)!;
  return {
    state: { ...shard, highest: Math.max(shard.highest, timestamp) },
    effects: [reply(request, 'Value', timestamp, version)],
  };
}

/** @spec TextbookSpanner!EndRead */
export function endRead(coordinator: Coordinator): Next<Coordinator> {
  if (coordinator.phase !== 'reading' || !hasAllReplies(coordinator)) return undefined;
  return { state: { ...coordinator, phase: 'read' }, effects: [answer(coordinator)] };
}

// When each action is taken. `andThen(step, action)` continues a step with a further action, if
// that is enabled; without a first step it is undefined. `forEachItem` does so for each item of a
// list.

const coordinatorProgram: Program<Coordinator, Reply, never, Transaction, never, Effect> = {
  start: (self) => ({
    state: { self, phase: 'new', shards: new Set(), timestamp: 0, replies: new Set() },
    effects: [],
  }),
  call: (state, { type, shards }, time: Time) =>
    type === 'write' ? beginWrite(state, shards) : beginRead(state, shards, trueTime(time)),
  receive: (state, message, time: Time) =>
    abort(state, message) ??
    andThen(
      collect(state, message),
      (next) => chooseTimestamp(next, trueTime(time)) ?? endRead(next),
    ),
  timeout: (state, timer, time: Time) =>
    commit(state, trueTime(time)) ?? { state, effects: [setTimer(timer, 1)] },
};

const shardProgram: Program<Shard, Request, never, never, never, Effect> = {
  start() {
    const versions = [{ writer: null, timestamp: 0 }];
    return {
      state: { versions, lock: null, highest: 0, ended: new Set(), waiting: [] },
      effects: [],
    };
  },
  receive(shard, request) {
    if (request.type === 'Prepare') return prepare(shard, request);
    if (request.type === 'Read') return readOrWait(shard, request);
    return andThen(resolve(shard, request), (state) =>
      forEachItem({ state: { ...state, waiting: [] }, effects: [] }, state.waiting, readOrWait),
    );
  },
};

function readOrWait(shard: Shard, request: Request): Step<Shard> {
  const waiting = [...shard.waiting, request];
  return read(shard, request) ?? { state: { ...shard, waiting }, effects: [] };
}

export function textbookSpanner(
  shards: readonly NodeId[],
  transactions: readonly NodeId[],
): Protocol<typeof coordinatorProgram | typeof shardProgram> {
  return {
    name: 'textbook-spanner',
    nodes: [...shards, ...transactions],
    clients: transactions,
    readsClock: true,
    program: (node) => (shards.includes(node) ? shardProgram : coordinatorProgram),
  };
}

// Helpers

function hasAllReplies({ replies, shards }: Coordinator): boolean {
  return replies.size === shards.size;
}

function tell({ self: source, shards, timestamp }: Coordinator, type: Request['type']): Effect[] {
  return [...shards].map((dest) => send({ type, source, dest, timestamp }));
}

function reply(
  to: Request,
  type: Reply['type'],
  timestamp: number,
  version: Version | null,
): Effect {
  return send({ type, source: to.dest, dest: to.source, timestamp, version });
}

/** The value that the transaction has found at each shard. */
function answer({ replies }: Coordinator): Effect {
  const values = [...replies].map(({ source, version }) => [source, version!.writer]);
  return complete({ type: 'ok', output: Object.fromEntries(values) });
}
