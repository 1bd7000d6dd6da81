/**
 * A server with a bounded FIFO queue, which executes one call at a time. It drops calls that it
 * cannot finish by their deadline. Otherwise an overload would outlast its cause
 * (specs/retry-budget/MetastableQueue.tla). A busy process fires its timers late, so the server
 * also reads its clock before it starts a call, and before it commits one.
 */

import { cancelTimer, persist, setTimer } from '../lib/effects.ts';
import { withFallbackClock } from '../lib/fallback-clock.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Step, Time } from '../protocol.ts';
import {
  type CallEffect,
  type Done,
  keyOf,
  type Message,
  type MessageOf,
  type Receipts,
  respond,
  type Setting,
} from './message.ts';

interface Job {
  /** The request's number and sender: `3 front`. */
  readonly key: string;
  readonly body: string;
  /** On the monotonic clock. */
  readonly deadline: number;
}

export interface Server {
  readonly self: NodeId;
  readonly queue: readonly Job[];
  readonly receipts: number;
  /** When the current call began. */
  readonly startedAt: number;
  /**
   * The most by which recent calls took longer than `workTicks`, since the queue was last empty.
   */
  readonly overrunTicks: number;
}

/** The share of an overrun that is still expected one call later. */
const overrunDecay = 0.9;

type ServerStep = Step<Server, CallEffect> | undefined;

/** Retry-After is the time that the current queue needs. */
function refuse(state: Server, key: string, workTicks: number): CallEffect {
  return respond(state.self, key, { type: 'refused', after: state.queue.length * workTicks });
}

/** @spec Retries!Accept */
export function accept(
  state: Server,
  message: MessageOf<'Request'>,
  { queueMax, workTicks }: Setting,
  now = 0,
): ServerStep {
  const { queue } = state;
  const key = keyOf(message);
  const slackTicks = message.left - workTicks;
  if (queue.length >= queueMax || slackTicks < 0)
    return { state, effects: [refuse(state, key, workTicks)] };
  const next = {
    ...state,
    ...(queue.length === 0 && { startedAt: now, overrunTicks: 0 }),
    queue: [...queue, { key, body: message.body, deadline: now + message.left }],
  };
  const late = setTimer(`late ${key}`, slackTicks);
  return { state: next, effects: queue.length > 0 ? [late] : work(next, workTicks) };
}

/**
 * Starts the first call of the queue. It starts in time, so its deadline needs no timer any more.
 */
function work({ queue: [job] }: Server, ticks: number): readonly CallEffect[] {
  if (job === undefined) return [cancelTimer('work')];
  return [cancelTimer(`late ${job.key}`), setTimer('work', ticks)];
}

/**
 * The calls that could still end in time if they started now. Under overload the first of them has
 * no time to spare, so without the expected overrun every call would be worked on and then refused.
 */
function kept({ queue, overrunTicks }: Server, workTicks: number, now: number): readonly Job[] {
  return queue.filter(({ deadline }) => now + workTicks + overrunTicks <= deadline);
}

/** Refuses the calls that would end too late, and starts the first of the others. */
function startNext(before: Server, workTicks: number, now: number): Step<Server, CallEffect> {
  const state = { ...before, startedAt: now, queue: kept(before, workTicks, now) };
  const inTime = new Set(state.queue);
  const refusals = before.queue
    .filter((job) => !inTime.has(job))
    .flatMap(({ key }) => [cancelTimer(`late ${key}`), refuse(state, key, workTicks)]);
  return { state, effects: [...refusals, ...work(state, workTicks)] };
}

/** @spec Retries!Finish */
export function finish(before: Server, setting: Setting, now = 0): ServerStep {
  const [job, ...queue] = before.queue;
  if (job === undefined) return undefined;
  const { key, body, deadline } = job;
  const overrun = now - before.startedAt - setting.workTicks;
  const overrunTicks = Math.max(overrun, overrunDecay * before.overrunTicks);
  if (now > deadline) return dropAndRefuse({ ...before, overrunTicks }, key, setting, now);
  const receipt = before.receipts + 1;
  const { state, effects } = startNext(
    { ...before, queue, receipts: receipt, overrunTicks },
    setting.workTicks,
    now,
  );
  return {
    state,
    effects: [persist({ body }), respond(state.self, key, { type: 'done', receipt }), ...effects],
  };
}

/** The call can no longer finish in time, or its caller has cancelled it.
 *  @spec Retries!Drop */
export function drop(
  before: Server,
  key: string,
  { workTicks }: Setting,
  now = 0,
): Step<Server, CallEffect> {
  const at = before.queue.findIndex((job) => job.key === key);
  const state = { ...before, queue: before.queue.filter((job) => job.key !== key) };
  return at === 0
    ? startNext(state, workTicks, now)
    : { state, effects: [cancelTimer(`late ${key}`)] };
}

/** The caller is still waiting, and learns that the call was not executed. */
function dropAndRefuse(before: Server, key: string, setting: Setting, now: number): ServerStep {
  const step = drop(before, key, setting, now);
  return { ...step, effects: [...step.effects, refuse(step.state, key, setting.workTicks)] };
}

/** The input by which the application fails the current call, without any effect. */
export interface Fail {
  readonly type: 'fail';
}

function receiptsIn(records: readonly (Done | Receipts)[]): number {
  return records.reduce((sum, record) => sum + ('receipts' in record ? record.receipts : 1), 0);
}

export type ServerProgram = Program<Server, Message, Done | Receipts, never, Fail, CallEffect>;

export function serverProgram(setting: Setting): ServerProgram {
  const program: ServerProgram = {
    start: (self, records) => ({
      state: { self, queue: [], receipts: receiptsIn(records), startedAt: 0, overrunTicks: 0 },
      effects: [],
    }),
    compacted: (_self, records) => [{ receipts: receiptsIn(records) }],
    receive(state, message, { monotonic }: Time) {
      return message.type === 'Request'
        ? accept(state, message, setting, monotonic)
        : drop(state, keyOf(message), setting, monotonic);
    },
    timeout(state, timer, { monotonic }: Time) {
      const [what, key] = timerParts(timer);
      return what === 'work'
        ? finish(state, setting, monotonic)
        : dropAndRefuse(state, key, setting, monotonic);
    },
    input: (state, _fail, { monotonic }: Time) =>
      state.queue[0] && dropAndRefuse(state, state.queue[0].key, setting, monotonic),
  };
  return withFallbackClock(program, { ticks: () => 0 });
}
