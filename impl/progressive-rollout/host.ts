/**
 * A host serves pages, and upgrades when it is ordered to. It drains its requests first, and
 * ignores outdated orders.
 */

import { persist, send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import type { Counts } from './canary.ts';
import { merged } from './flag.ts';
import { type Host, type HostStep, isCrashing, isServing, isUpgrading } from './host-state.ts';
import {
  type HostRecord,
  lastRecord,
  type Message,
  type MessageOf,
  type RolloutEffect,
} from './message.ts';
import { type Application, begin, finish } from './page.ts';

const ticks = { install: 10, rejoin: 20 } as const;

/** @spec Rollout!Drain */
export function drain(state: Host, { order }: MessageOf<'Order'>): HostStep {
  if (order.number <= state.memory.told.number) return undefined;
  const next = { ...state, memory: { ...state.memory, told: order } };
  return {
    state: next,
    effects: [persist(next.memory), ...whenIdle(next)],
  };
}

/** The upgrade starts when the last request has finished. */
function whenIdle(state: Host): readonly RolloutEffect[] {
  if (!isUpgrading(state) || state.work.size > 0) return [];
  return [setTimer('install', ticks.install)];
}

/** @spec Rollout!Install */
export function install(state: Host): HostStep {
  if (!isUpgrading(state)) return undefined;
  const { restarts: _, ...kept } = state.memory;
  const memory = { ...kept, runs: kept.told };
  const next = { ...state, memory, served: 0, failed: 0 };
  return { state: next, effects: [persist(memory), obeyed(next)] };
}

function obeyed({ self: source, orchestrator: dest, memory }: Host): RolloutEffect {
  return send({ type: 'Obeyed', source, dest, number: memory.runs.number });
}

/** A duplicate or outdated order is answered with the order that the host runs. */
function receiveOrder(before: Host, message: MessageOf<'Order'>): HostStep {
  const state = { ...before, isRejoining: false };
  return drain(state, message) ?? { state, effects: [obeyed(state)] };
}

/**
 * Reports the health signal. It includes one synthetic request, so that an idle host has data too.
 * @spec Rollout!Report
 */
export function report(
  state: Host,
  { source: dest, step }: MessageOf<'Probe'>,
  works: boolean,
): HostStep {
  const { served, failed } = withProbe(state, works);
  const crashes = isCrashing(state.memory) ? ({ isCrashing: true } as const) : {};
  return {
    state,
    effects: [send({ type: 'Report', source: state.self, dest, step, served, failed, ...crashes })],
  };
}

/**
 * The first probe of a window resets the counts, so that the baseline covers the same period as the
 * canary.
 */
function reportBaseline(before: Host, probe: MessageOf<'ProbeBaseline'>, works: boolean): HostStep {
  const { source: dest, step, window, version } = probe;
  if (before.memory.runs.version.number !== version) return undefined;
  const state = window > before.window ? { ...before, window, served: 0, failed: 0 } : before;
  return {
    state,
    effects: [
      send({ type: 'Baseline', source: state.self, dest, step, ...withProbe(state, works) }),
    ],
  };
}

function withProbe({ served, failed }: Host, works: boolean): Counts {
  return { served: served + 1, failed: failed + (works ? 0 : 1) };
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

function rejoin(state: Host): Step<Host, RolloutEffect> {
  if (isUpgrading(state)) return { state, effects: whenIdle(state) };
  const { self: source, orchestrator: dest } = state;
  return {
    state: { ...state, isRejoining: true },
    effects: [send({ type: 'Hello', source, dest }), setTimer('rejoin', ticks.rejoin)],
  };
}

/** A crash wipes the counts of pages and errors, so restarts are counted on disk. */
function countRestart(step: Step<Host, RolloutEffect>): Step<Host, RolloutEffect> {
  const { state, effects } = step;
  if (state.memory.runs.number === 0 || isCrashing(state.memory)) return step;
  const memory = { ...state.memory, restarts: (state.memory.restarts ?? 0) + 1 };
  return { state: { ...state, memory }, effects: [...effects, persist(memory)] };
}

export type HostProgram = Program<Host, Message, HostRecord, never, never, RolloutEffect>;

export interface HostSetting {
  readonly orchestrator: NodeId;
  readonly first: string;
  readonly application: Application;
}

export function hostProgram({ orchestrator, first, application }: HostSetting): HostProgram {
  const at = { number: 0, version: { number: 0, build: first } };
  const before: HostRecord = { runs: at, told: at, share: new Map(), switch: new Map() };
  const probe = ({ self, memory }: Host): boolean =>
    application({ build: asText(memory.runs.version.build), host: self });
  return {
    /** @spec FeatureFlag!Start */
    start(self, records) {
      const memory = records.at(-1);
      const idle = {
        self,
        orchestrator,
        isRejoining: false,
        work: new Map(),
        served: 0,
        failed: 0,
        window: 0,
      };
      return memory === undefined
        ? { state: { ...idle, memory: before }, effects: [] }
        : countRestart(rejoin({ ...idle, memory }));
    },
    compacted: lastRecord,
    receive(state, message) {
      switch (message.type) {
        case 'Order':
          return receiveOrder(state, message);
        case 'Probe':
          return report(state, message, probe(state));
        case 'ProbeBaseline':
          return reportBaseline(state, message, probe(state));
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
      if (due === 'rejoin') return { state: { ...state, isRejoining: false }, effects: [] };
      if (due === 'install') return install(state);
      const finished = finish(state, client, application);
      return (
        finished && { ...finished, effects: [...finished.effects, ...whenIdle(finished.state)] }
      );
    },
  };
}
