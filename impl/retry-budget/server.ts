/**
 * A server: a queue of calls, the first of which is worked on. It drops what it cannot do in time. If it did not, an overload
 * would stay when its cause is gone (specs/retry-budget/MetastableQueue.tla).
 */

import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import type { CallEffect, Done, Message, MessageOf, Receipts, Result, Setting } from './message.ts';

interface Job {
  /** Its caller's number for it, and the caller: `3 front`. */
  readonly key: string;
  readonly body: string;
}

export interface Server {
  readonly self: NodeId;
  readonly queue: readonly Job[];
  readonly receipts: number;
}

type ServerStep = Step<Server, CallEffect> | undefined;

const keyOf = ({ number, source }: { readonly number: number; readonly source: NodeId }) =>
  `${number} ${source}`;

function respond({ self: source }: Server, key: string, result: Result): CallEffect {
  const [number, dest] = timerParts(key);
  return send({ type: 'Response', source, dest, number: Number(number), result });
}

/** Its caller may ask again when the calls that are here are done. */
function refuse(state: Server, key: string, workTicks: number): CallEffect {
  return respond(state, key, { type: 'refused', after: state.queue.length * workTicks });
}

/** @spec Retries!Accept */
export function accept(
  state: Server,
  message: MessageOf<'Request'>,
  { queueMax, workTicks }: Setting,
): ServerStep {
  const { queue } = state;
  const key = keyOf(message);
  const spareTicks = message.left - workTicks;
  if (queue.length >= queueMax || spareTicks < 0)
    return { state, effects: [refuse(state, key, workTicks)] };
  const next = { ...state, queue: [...queue, { key, body: message.body }] };
  const late = setTimer(`late ${key}`, spareTicks);
  return { state: next, effects: queue.length > 0 ? [late] : work(next, workTicks) };
}

/** On the first one. It has begun in time, so it ends in time. */
function work({ queue: [job] }: Server, ticks: number): readonly CallEffect[] {
  if (job === undefined) return [cancelTimer('work')];
  return [cancelTimer(`late ${job.key}`), setTimer('work', ticks)];
}

/** @spec Retries!Finish */
export function finish(before: Server, { workTicks }: Setting): ServerStep {
  const [job, ...queue] = before.queue;
  if (job === undefined) return undefined;
  const { key, body } = job;
  const receipt = before.receipts + 1;
  const state = { ...before, queue, receipts: receipt };
  return {
    state,
    effects: [
      persist({ body }),
      respond(state, key, { type: 'done', receipt }),
      ...work(state, workTicks),
    ],
  };
}

/** It cannot be done in time, or its caller has cancelled it.
 *  @spec Retries!Drop */
export function drop(
  before: Server,
  key: string,
  { workTicks }: Setting,
): Step<Server, CallEffect> {
  const at = before.queue.findIndex((job) => job.key === key);
  const state = { ...before, queue: before.queue.filter((job) => job.key !== key) };
  const effects: readonly CallEffect[] =
    at === 0 ? work(state, workTicks) : [cancelTimer(`late ${key}`)];
  return { state, effects };
}

/** Whoever asked still waits, and learns that it was not done. */
function giveBack(before: Server, key: string, setting: Setting): ServerStep {
  const step = drop(before, key, setting);
  return { ...step, effects: [...step.effects, refuse(step.state, key, setting.workTicks)] };
}

/** From outside: the application cannot do the call that it works on, and has changed nothing. */
export interface Fail {
  readonly type: 'fail';
}

function receiptsIn(records: readonly (Done | Receipts)[]): number {
  return records.reduce((sum, record) => sum + ('receipts' in record ? record.receipts : 1), 0);
}

export type ServerProgram = Program<Server, Message, Done | Receipts, never, Fail, CallEffect>;

export function serverProgram(setting: Setting): ServerProgram {
  return {
    start: (self, records) => ({
      state: { self, queue: [], receipts: receiptsIn(records) },
      effects: [],
    }),
    compacted: (_self, records) => [{ receipts: receiptsIn(records) }],
    receive(state, message) {
      return message.type === 'Request'
        ? accept(state, message, setting)
        : drop(state, keyOf(message), setting);
    },
    timeout(state, timer) {
      const [what, key] = timerParts(timer);
      return what === 'work' ? finish(state, setting) : giveBack(state, key, setting);
    },
    input: (state) => state.queue[0] && giveBack(state, state.queue[0].key, setting),
  };
}
