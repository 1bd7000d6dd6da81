/** A host makes pages, and changes its version when it is told to: no page is cut off, and no order of before is obeyed. */

import { persist, send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { merged } from './flag.ts';
import { type Host, type HostStep, isCrashing, isOnItsWay, isServing } from './host-state.ts';
import {
  lastOne,
  type Memory,
  type Message,
  type MessageOf,
  type RolloutEffect,
} from './message.ts';
import { type Application, begin, finish } from './page.ts';

const ticks = { install: 10, patience: 20 } as const;

/** @spec Rollout!Drain */
export function drain(state: Host, { order }: MessageOf<'Order'>): HostStep {
  if (order.number <= state.memory.told.number) return undefined;
  const next = { ...state, memory: { ...state.memory, told: order } };
  return {
    state: next,
    effects: [persist(next.memory), ...whenIdle(next)],
  };
}

/** The version is changed when the last page is made. */
function whenIdle(state: Host): readonly RolloutEffect[] {
  if (!isOnItsWay(state) || state.work.size > 0) return [];
  return [setTimer('install', ticks.install)];
}

/** @spec Rollout!Install */
export function install(state: Host): HostStep {
  if (!isOnItsWay(state)) return undefined;
  const { restarts: _, ...kept } = state.memory;
  const memory = { ...kept, runs: kept.told };
  const next = { ...state, memory, served: 0, failed: 0 };
  return { state: next, effects: [persist(memory), obeyed(next)] };
}

function obeyed({ self: source, orchestrator: dest, memory }: Host): RolloutEffect {
  return send({ type: 'Obeyed', source, dest, number: memory.runs.number });
}

/** An order that comes again is answered again. */
function obey(before: Host, message: MessageOf<'Order'>): HostStep {
  const state = { ...before, isBack: false };
  return drain(state, message) ?? { state, effects: [obeyed(state)] };
}

/**
 * The host opens a page of its own before it answers, so that there is data where nobody else comes.
 * @spec Rollout!Report
 */
export function report(
  state: Host,
  { source: dest, step }: MessageOf<'Probe'>,
  works: boolean,
): HostStep {
  const [served, failed] = [state.served + 1, state.failed + (works ? 0 : 1)];
  const crashes = isCrashing(state.memory) ? ({ isCrashing: true } as const) : {};
  return {
    state,
    effects: [send({ type: 'Report', source: state.self, dest, step, served, failed, ...crashes })],
  };
}

/** @spec FeatureFlag!Learn */
export function learn(
  state: Host,
  { source: dest, board, flags, count }: MessageOf<'Board'>,
): HostStep {
  const noted = send({ type: 'Noted', source: state.self, dest, count });
  const table = merged(state.memory[board], flags);
  if (table === state.memory[board]) return { state, effects: [noted] };
  const memory = { ...state.memory, [board]: table };
  return { state: { ...state, memory }, effects: [persist(memory), noted] };
}

function comeBack(state: Host): Step<Host, RolloutEffect> {
  if (isOnItsWay(state)) return { state, effects: whenIdle(state) };
  const { self: source, orchestrator: dest } = state;
  return {
    state: { ...state, isBack: true },
    effects: [send({ type: 'Hello', source, dest }), setTimer('patience', ticks.patience)],
  };
}

/** A crash wipes the counts of pages and errors, so restarts are counted on disk. */
function countRestart(step: Step<Host, RolloutEffect>): Step<Host, RolloutEffect> {
  const { state, effects } = step;
  if (state.memory.runs.number === 0 || isCrashing(state.memory)) return step;
  const memory = { ...state.memory, restarts: (state.memory.restarts ?? 0) + 1 };
  return { state: { ...state, memory }, effects: [...effects, persist(memory)] };
}

export type HostProgram = Program<Host, Message, Memory, never, never, RolloutEffect>;

export interface HostSetting {
  readonly orchestrator: NodeId;
  readonly first: string;
  readonly application: Application;
}

export function hostProgram({ orchestrator, first, application }: HostSetting): HostProgram {
  const at = { number: 0, version: { number: 0, build: first } };
  const before: Memory = { runs: at, told: at, share: new Map(), switch: new Map() };
  return {
    /** @spec FeatureFlag!Start */
    start(self, records) {
      const memory = records.at(-1);
      const idle = { self, orchestrator, isBack: false, work: new Map(), served: 0, failed: 0 };
      return memory === undefined
        ? { state: { ...idle, memory: before }, effects: [] }
        : countRestart(comeBack({ ...idle, memory }));
    },
    compacted: lastOne,
    receive(state, message) {
      switch (message.type) {
        case 'Order':
          return obey(state, message);
        case 'Probe': {
          const { build } = state.memory.runs.version;
          return report(state, message, application({ build: asText(build), host: state.self }));
        }
        case 'Board':
          return learn(state, message);
        case 'Ping': {
          const pong = send({ type: 'Pong', source: state.self, dest: message.source });
          return isServing(state) ? { state, effects: [pong] } : undefined;
        }
        case 'Open':
          return isServing(state) ? begin(state, message) : undefined;
        default:
          return undefined;
      }
    },
    timeout(state, timer) {
      const [due, client] = timerParts(timer);
      if (due === 'patience') return { state: { ...state, isBack: false }, effects: [] };
      if (due === 'install') return install(state);
      const finished = finish(state, client, application);
      return (
        finished && { ...finished, effects: [...finished.effects, ...whenIdle(finished.state)] }
      );
    },
  };
}
