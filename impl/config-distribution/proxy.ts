/**
 * A node of the data plane. It answers from its last known good configuration, which it keeps on
 * disk. Neither a read nor a restart needs any other node: that is static stability.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { complete, persist, send, setTimer } from '../lib/effects.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { type Config, isUsable, nextConfig, noConfig } from './config.ts';
import type { Delta, Get, Read, ReadOutput, Snapshot } from './message.ts';
import type { DistributionSettings } from './options.ts';
import { decodeSnapshot } from './snapshot.ts';

export interface ProxyState {
  readonly self: NodeId;
  /** The configuration that reads see: the last known good one. It is durable. */
  readonly applied: Config;
  /** The latest version received, even if it was rejected. The next delta builds on it. */
  readonly seen: Config;
  /**
   * The deltas behind a gap, by version. A snapshot lags, so under steady changes only these let
   * the proxy catch up.
   */
  readonly buffered: ReadonlyMap<number, Delta>;
  /** The index of the store to poll next. Polling them in turn needs no failure detector. */
  readonly nextStore: number;
}

type ProxyEffect = Effect<Get, Config, ReadOutput>;
type ProxyStep = Step<ProxyState, ProxyEffect>;

export const pollTimer = 'poll';

export function proxyProgram(
  settings: DistributionSettings,
): Program<ProxyState, Snapshot | Delta, Config, Read, never, ProxyEffect> {
  return {
    start: (self, records) => restart(settings, self, records),
    timeout: (state) => poll(settings, state),
    receive: (state, message) =>
      andThen(
        message.type === 'Delta'
          ? (receiveDelta(settings, state, message) ?? buffer(settings, state, message))
          : receiveSnapshot(settings, state, message),
        (next) => applyBuffered(settings, next),
      ),
    call: read,
    compacted: (_self, records) => records.slice(-1),
  };
}

/**
 * The first poll waits for an offset that follows from the proxy's rank. This jitter spreads
 * proxies that restart together evenly over the period, and over the stores.
 * @spec ConfigDistribution!Restart
 * @spec Schedule!Restart
 */
export function restart(
  { proxies, stores, pollTicks, entriesMax }: DistributionSettings,
  self: NodeId,
  records: readonly Config[],
): ProxyStep {
  const lastKnownGood = records.at(-1) ?? noConfig;
  // `entriesMax` may have been lowered since it was applied.
  const applied = isUsable(lastKnownGood, entriesMax) ? lastKnownGood : noConfig;
  const rank = proxies.indexOf(self);
  const offset = Math.floor((rank * pollTicks) / proxies.length);
  return {
    state: {
      self,
      applied,
      seen: lastKnownGood,
      buffered: new Map(),
      nextStore: rank % stores.length,
    },
    effects: [setTimer(pollTimer, offset + 1)],
  };
}

/**
 * A poll is never retried, so an outage adds no load. With deltas, it is the resync that repairs a
 * lost one.
 * @spec Schedule!Poll
 */
export function poll(
  { stores, mode, pollTicks }: DistributionSettings,
  state: ProxyState,
): ProxyStep {
  const dest = stores[state.nextStore] as NodeId;
  const ifNoneMatch = mode === 'deltas' ? state.seen.version : 0;
  const request = send({ type: 'Get', source: state.self, dest, ifNoneMatch });
  return {
    state: { ...state, nextStore: (state.nextStore + 1) % stores.length },
    effects: [request, setTimer(pollTimer, pollTicks)],
  };
}

/** @spec ConfigDistribution!ReceiveSnapshot */
export function receiveSnapshot(
  settings: DistributionSettings,
  state: ProxyState,
  { file }: Snapshot,
): ProxyStep | undefined {
  const config = decodeSnapshot(file);
  if (config === undefined) return undefined;
  if (config.version <= state.seen.version) return undefined;
  return adopt(settings, state, config);
}

/**
 * The sequence check: after a gap, a delta would give a configuration that was never published.
 * @spec ConfigDistribution!ReceiveDelta
 */
export function receiveDelta(
  settings: DistributionSettings,
  state: ProxyState,
  { version, changes }: Delta,
): ProxyStep | undefined {
  if (version !== state.seen.version + 1) return undefined;
  return adopt(settings, state, nextConfig(state.seen, changes));
}

/** A full buffer drops its oldest delta, which a snapshot covers soonest. */
function buffer(
  { deltasMax }: DistributionSettings,
  state: ProxyState,
  delta: Delta,
): ProxyStep | undefined {
  if (delta.version <= state.seen.version) return undefined;
  const all = withEntry(state.buffered, delta.version, delta);
  const [oldest = 0] = all.keys();
  return {
    state: { ...state, buffered: all.size > deltasMax ? without(all, oldest) : all },
    effects: [],
  };
}

function applyBuffered(settings: DistributionSettings, state: ProxyState): ProxyStep {
  const first: ProxyStep = { state, effects: [] };
  return forEachItem(first, state.buffered.values(), (current, delta) => {
    if (delta.version > current.seen.version + 1) return undefined;
    const rest = { ...current, buffered: without(current.buffered, delta.version) };
    return receiveDelta(settings, rest, delta) ?? { state: rest, effects: [] };
  });
}

/**
 * Applies a configuration, or rejects it. The check comes first, because a bad one on disk would
 * survive every restart.
 */
function adopt({ entriesMax }: DistributionSettings, state: ProxyState, seen: Config): ProxyStep {
  if (!isUsable(seen, entriesMax)) return { state: { ...state, seen }, effects: [] };
  return { state: { ...state, seen, applied: seen }, effects: [persist(seen)] };
}

function read(state: ProxyState, { keys }: Read): ProxyStep {
  const { version, entries } = state.applied;
  if (version === 0)
    return { state, effects: [complete({ type: 'fail', reason: 'no configuration yet' })] };
  const values = keys.map((key) => entries.get(key) ?? null);
  return { state, effects: [complete({ type: 'ok', output: { version, values } })] };
}
