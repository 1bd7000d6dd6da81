/**
 * A stage works on one request after another. Then it hands it on to the next stage or, if it is the last one, answers the client.
 * It refuses nothing, since it has given a credit for each request that comes. While the next stage gives none, it keeps what it
 * has, and so it gives none either.
 */

import { type BlockTaken, lastNumber } from '../lib/client/request-numbers.ts';
import { persist, send } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { type Credits, earn, grant, greet, noCredits, renew, spend, take } from './credits.ts';
import { type Learned, type LearningLimits, learn } from './limit.ts';
import {
  type Done,
  hello,
  type Job,
  type Message,
  type MessageOf,
  type OverloadEffect,
} from './message.ts';
import { timersFor, type Use } from './timers.ts';

export interface Stage {
  readonly self: NodeId;
  /** The oldest first. */
  readonly jobs: readonly Job[];
  /** So many of them are ready, and wait for the next stage. */
  readonly ready: number;
  readonly learned: Learned;
  /** What the stage ahead has, as far as this one knows. */
  readonly given: Credits;
  /** What the next stage has room for. */
  readonly credits: Credits;
}

export interface StageSetting {
  /** The stage ahead of it, or the door. */
  readonly previous: NodeId;
  /** Undefined: it is the last one. */
  readonly next: NodeId | undefined;
  readonly workTicks: number;
  readonly beatTicks: number;
  readonly renewTicks?: number;
  readonly limit: number;
  readonly learning?: LearningLimits;
}

type StageStep = Step<Stage, OverloadEffect>;

function accept(before: Stage, { job }: MessageOf<'Work'>, setting: StageSetting): StageStep {
  const given = take(before.given);
  return goOn(before, { ...before, given, jobs: [...before.jobs, job] }, setting);
}

/** @spec LoadShedding!Finish
 *  @spec Backpressure!Finish */
export function finish(before: Stage, setting: StageSetting): StageStep {
  return goOn(before, { ...before, ready: before.ready + 1 }, setting, 'work');
}

function grow(before: Stage, setting: StageSetting): StageStep {
  const jobs = before.jobs.map((job) => ({ ...job, age: job.age + 1 }));
  return goOn(before, { ...before, jobs }, setting, 'beat');
}

/** What is ready leaves, and there is room for more. `fired`: the timer that is no longer set. */
function goOn(before: Stage, now: Stage, setting: StageSetting, fired?: string): StageStep {
  const effects: OverloadEffect[] = [];
  let state = now;
  for (let step = leave(state, setting); step !== undefined; step = leave(state, setting)) {
    state = step.state;
    effects.push(...step.effects);
  }
  const room = state.learned.limit - state.jobs.length;
  const more = grant(state.given, room);
  if (more !== undefined) {
    state = { ...state, given: { ...more, count: room } };
    effects.push(send({ type: 'Credit', source: state.self, dest: setting.previous, ...more }));
  }
  const timers = timersFor(usesOf(setting), {
    before,
    now: state,
    ...(fired === undefined ? {} : { fired }),
  });
  return { state, effects: [...effects, ...timers] };
}

function leave(state: Stage, { next: dest, learning }: StageSetting): StageStep | undefined {
  const [job, ...jobs] = state.jobs;
  if (job === undefined || state.ready === 0) return undefined;
  const credits = dest === undefined ? noCredits : spend(state.credits);
  if (credits === undefined) return undefined;
  const { self: source, ready } = state;
  const learned =
    learning === undefined
      ? state.learned
      : learn(state.learned, { beats: job.age, others: jobs.length }, learning);
  return {
    state: { ...state, jobs, ready: ready - 1, learned, credits },
    effects:
      dest === undefined
        ? answer(source, job)
        : [send({ type: 'Work', source, dest, job: { ...job, age: 0 } })],
  };
}

function answer(source: NodeId, { client, number, body }: Job): readonly OverloadEffect[] {
  return [
    persist({ type: 'done', client, number, body }),
    send({ type: 'Reply', source, dest: client, number, result: { type: 'done' } }),
  ];
}

const usesOf = (setting: StageSetting): readonly Use<Stage>[] => [
  {
    timer: 'work',
    ticks: setting.workTicks,
    isNeeded: ({ jobs, ready }) => jobs.length > ready,
  },
  {
    timer: 'beat',
    ticks: setting.learning && setting.beatTicks,
    isNeeded: ({ jobs }) => jobs.length > 0,
  },
  {
    timer: 'renew',
    ticks: setting.next === undefined ? undefined : setting.renewTicks,
    isNeeded: ({ credits }) => credits.count === 0,
  },
];

export type StageProgram = Program<Stage, Message, BlockTaken | Done, never, never, OverloadEffect>;

export function stageProgram(setting: StageSetting): StageProgram {
  const { next, limit } = setting;
  /** The last stage has nobody to greet. */
  const greeting = (self: NodeId, credits: Credits) =>
    next === undefined ? [] : hello(self, next, credits);
  return {
    /** @spec Backpressure!Start */
    start(self, records) {
      const blocks = records.filter((record) => record === 'block of numbers');
      const credits = renew(lastNumber(blocks));
      const learned = { limit, calm: 0 };
      const now = { self, jobs: [], ready: 0, learned, given: noCredits, credits };
      const timers = timersFor(usesOf(setting), { now });
      return { state: now, effects: [...greeting(self, credits), ...timers] };
    },
    // The records of requests stand for an application's writes. The stage itself needs none of them.
    compacted: (_self, records) => records.filter((record) => record === 'block of numbers'),
    receive(state, message) {
      switch (message.type) {
        case 'Work':
          return accept(state, message, setting);
        case 'Hello':
          return goOn(state, { ...state, given: greet(message.life) }, setting);
        case 'Credit':
          return goOn(state, { ...state, credits: earn(state.credits, message) }, setting);
        default:
          return undefined;
      }
    },
    timeout(before, timer) {
      if (timer === 'work') return finish(before, setting);
      if (timer === 'beat') return grow(before, setting);
      const credits = renew(before.credits.life);
      const { state, effects } = goOn(before, { ...before, credits }, setting, timer);
      return { state, effects: [...greeting(before.self, credits), ...effects] };
    },
  };
}
