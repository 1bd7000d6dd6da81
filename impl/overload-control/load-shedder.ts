/**
 * The load shedder at the entrance of the service. Clients do not obey backpressure, so excess
 * requests are refused here, before any work is done for them. It keeps no state for an admitted
 * request: the last stage replies.
 */

import { type BlockTaken, lastNumber } from '../lib/client/request-numbers.ts';
import { send } from '../lib/effects.ts';
import type { NodeId, Program, Step, Time } from '../protocol.ts';
import {
  type AdmissionQueue,
  advance,
  emptyQueue,
  enqueue,
  serviceOrder,
  without,
} from './admission-queue.ts';
import { type Credits, earn, renew, spend } from './credits.ts';
import {
  hello,
  type Job,
  type Message,
  type MessageOf,
  type OverloadEffect,
  type Setting,
} from './message.ts';
import { type TimerRule, timersFor } from './timers.ts';

export interface LoadShedder {
  readonly self: NodeId;
  readonly queue: AdmissionQueue<Job>;
  /** The time up to which the beats of the queue have been counted. */
  readonly countedAt: number;
  /** The credits for the first stage. */
  readonly credits: Credits;
}

type ShedderStep = Step<LoadShedder, OverloadEffect>;

/** @spec LoadShedding!Arrive */
export function arrive(
  before: LoadShedder,
  message: MessageOf<'Call'>,
  setting: Setting,
): ShedderStep {
  const { source: client, number, body, urgent } = message;
  const { queue, refused } = enqueue(
    before.queue,
    { client, number, body, urgent, age: 0 },
    setting,
  );
  return dispatch(before, { ...before, queue }, { refused }, setting);
}

/** The timer of a busy process fires late, so it counts all beats that have passed.
 *  @spec LoadShedding!Tick */
export function tick(before: LoadShedder, setting: Setting, now = 0): ShedderStep {
  const beats = Math.max(1, Math.floor((now - before.countedAt) / setting.beatTicks));
  const countedAt = Math.min(now, before.countedAt + beats * setting.beatTicks);
  let { queue } = before;
  let refused: readonly Job[] = [];
  for (let beat = 0; beat < beats && queue.waiting.length > 0; beat++) {
    const next = advance(queue, setting);
    [queue, refused] = [next.queue, refused.concat(next.refused)];
  }
  return dispatch(before, { ...before, queue, countedAt }, { refused, fired: 'beat' }, setting);
}

/** @spec LoadShedding!HandOn */
export function handOn(state: LoadShedder, setting: Setting): ShedderStep | undefined {
  const [next] = serviceOrder(state.queue, setting);
  const credits = spend(state.credits);
  if (next === undefined || credits === undefined) return undefined;
  // The stage's limit must follow its own latency, without the queueing time.
  const job = { ...next, age: 0 };
  const dest = setting.stages[0].name;
  return {
    state: { ...state, queue: without(state.queue, [next]), credits },
    effects: [send({ type: 'Work', source: state.self, dest, job })],
  };
}

interface Cause {
  readonly refused?: readonly Job[];
  /** The timer that caused this step. */
  readonly fired?: string;
}

/** Sends the refusals, and then admits requests while there are credits. */
function dispatch(
  before: LoadShedder,
  now: LoadShedder,
  { refused = [], ...cause }: Cause,
  setting: Setting,
): ShedderStep {
  const effects = refused.map((job) => refuse(before, job, setting));
  let state = now;
  for (let step = handOn(state, setting); step !== undefined; step = handOn(state, setting)) {
    state = step.state;
    effects.push(...step.effects);
  }
  const timers = timersFor(timerRules(setting), { before, now: state, ...cause });
  return { state, effects: [...effects, ...timers] };
}

const timerRules = ({ beatTicks, renewTicks }: Setting): readonly TimerRule<LoadShedder>[] => [
  { timer: 'beat', ticks: beatTicks, isNeeded: ({ queue }) => queue.waiting.length > 0 },
  { timer: 'renew', ticks: renewTicks, isNeeded: ({ credits }) => credits.count === 0 },
];

/** The longer the queue has stood, the later the client should come back. */
function refuse(
  { self, queue }: LoadShedder,
  { client, number }: Job,
  { beatTicks }: Setting,
): OverloadEffect {
  const result = { type: 'refused', comeBackTicks: (queue.standing + 1) * beatTicks } as const;
  return send({ type: 'Reply', source: self, dest: client, number, result });
}

export type ShedderProgram = Program<
  LoadShedder,
  Message,
  BlockTaken,
  never,
  never,
  OverloadEffect
>;

export function shedderProgram(setting: Setting): ShedderProgram {
  const first = setting.stages[0].name;
  return {
    start(self, records) {
      const credits = renew(lastNumber(records));
      const now = { self, queue: emptyQueue, countedAt: 0, credits };
      const timers = timersFor(timerRules(setting), { now });
      return { state: now, effects: [...hello(self, first, credits), ...timers] };
    },
    receive(before, message, { monotonic }: Time) {
      const state = before.queue.waiting.length > 0 ? before : { ...before, countedAt: monotonic };
      if (message.type === 'Call') return arrive(state, message, setting);
      if (message.type !== 'Credit') return undefined;
      return dispatch(state, { ...state, credits: earn(state.credits, message) }, {}, setting);
    },
    timeout(before, fired, now: Time) {
      if (fired === 'beat') return tick(before, setting, now.monotonic);
      const credits = renew(before.credits.life);
      const { state, effects } = dispatch(before, { ...before, credits }, { fired }, setting);
      return { state, effects: [...hello(before.self, first, credits), ...effects] };
    },
  };
}
