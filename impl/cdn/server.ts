/**
 * What an edge and the shield have in common: a shared HTTP cache (impl/http-cache) that talks to
 * the other caches through the overlay network. A `Role` adds its side of purging.
 */
import { cacheProgram, type MemoryIsShort } from '../http-cache/cache.ts';
import type { Cache } from '../http-cache/cache-state.ts';
import type { HttpEffect } from '../http-cache/message.ts';
import { persist, send } from '../lib/effects.ts';
import type { NodeId, Program, Step, Time } from '../protocol.ts';
import {
  type Message,
  type Payload,
  recordsOf,
  type ServerEffect,
  type ServerRecord,
} from './message.ts';
import type { CdnSettings } from './options.ts';
import {
  endToEnd,
  type Overlay,
  probeAll,
  receiveProbe,
  receiveProbeReply,
  routed,
  startOverlay,
} from './overlay.ts';

export interface Server {
  readonly self: NodeId;
  readonly cache: Cache;
  readonly overlay: Overlay;
}

export type ServerStep<State> = Step<State, ServerEffect>;

/** A handler returns undefined for what it leaves to the HTTP cache. */
export interface Role<State extends Server> {
  readonly upstream: NodeId;
  readonly waitTicks: number;
  start(server: Server, records: readonly ServerRecord[]): ServerStep<State>;
  receive(state: State, payload: Payload): ServerStep<State> | undefined;
  timeout?(state: State, timer: string): ServerStep<State> | undefined;
}

export type ServerProgram<State> = Program<
  State,
  Message,
  ServerRecord,
  never,
  MemoryIsShort,
  ServerEffect
>;

export function serverProgram<State extends Server>(
  settings: CdnSettings,
  role: Role<State>,
): ServerProgram<State> {
  const { capacity, probeTicks, logMax } = settings;
  const { upstream, waitTicks } = role;
  const secondsMax = Number.POSITIVE_INFINITY;
  const http = cacheProgram({ upstream, waitTicks, capacity, isShared: true, secondsMax });
  return {
    start(self, records, files, now) {
      const starts = recordsOf(records, 'started').at(-1)?.starts ?? 0;
      const cache = http.start(self, Array(starts).fill('started'), files, now);
      const overlay = startOverlay(settings, { self, starts }, records);
      const own = role.start({ self, cache: cache.state, overlay: overlay.state }, records);
      const started = persist({ type: 'started', starts: starts + 1 });
      const effects = [started, ...volatile(cache.effects), ...overlay.effects, ...own.effects];
      return { state: own.state, effects };
    },
    receive(state, message, now: Time) {
      if (message.type === 'Probe') return inOverlay(state, receiveProbe(state.overlay, message));
      if (message.type === 'ProbeReply')
        return inOverlay(state, receiveProbeReply(state.overlay, message, { probeTicks, now }));
      const payload = endToEnd(message);
      if (payload.dest !== state.self) return viaOverlay({ state, effects: [send(payload)] });
      const own = role.receive(state, payload);
      if (payload.type === 'Purge' || payload.type === 'PurgeAck') return viaOverlay(own);
      return viaOverlay(own ?? inCache(state, http.receive(state.cache, payload, now)));
    },
    timeout(state, timer, now: Time) {
      if (timer === 'probe') return inOverlay(state, probeAll(settings, state.overlay, now));
      const own = role.timeout?.(state, timer);
      return viaOverlay(own ?? inCache(state, http.timeout?.(state.cache, timer, now)));
    },
    input: (state, input, now) => inCache(state, http.input?.(state.cache, input, now)),
    compacted: (_self, records) => compact(records, logMax),
  };
}

/** The cache's only record counts its starts, and the server has a record of its own for that. */
function volatile(effects: readonly HttpEffect[]): readonly ServerEffect[] {
  return effects.filter((effect) => effect.kind !== 'persist');
}

function inCache<State extends Server>(
  state: State,
  step: Step<Cache, HttpEffect> | undefined,
): ServerStep<State> | undefined {
  return step && { state: { ...state, cache: step.state }, effects: volatile(step.effects) };
}

function inOverlay<State extends Server>(
  state: State,
  step: ServerStep<Overlay> | undefined,
): ServerStep<State> | undefined {
  return step && { state: { ...state, overlay: step.state }, effects: step.effects };
}

/** Sends each message of a step to its next hop. The step must not contain probes. */
function viaOverlay<State extends Server>(
  step: ServerStep<State> | undefined,
): ServerStep<State> | undefined {
  if (step === undefined) return undefined;
  const effects = step.effects.map((effect) =>
    effect.kind === 'send' ? send(routed(step.state.overlay, effect.message as Payload)) : effect,
  );
  return { state: step.state, effects };
}

function compact(records: readonly ServerRecord[], logMax: number): readonly ServerRecord[] {
  const byTarget = new Map(recordsOf(records, 'feasible').map((one) => [one.target, one]));
  const purges = recordsOf(records, 'purged').slice(-logMax);
  return [...recordsOf(records, 'started').slice(-1), ...byTarget.values(), ...purges];
}
