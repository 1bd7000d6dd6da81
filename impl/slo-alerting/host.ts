/**
 * A host counts requests in memory, and periodically pushes the new counts as a delta. It
 * retransmits one delta until the collector acknowledges it, while the next one accumulates. So it
 * never holds more than two.
 */
import { complete, persist, send, setTimer } from '../lib/effects.ts';
import type { GiveUp, NodeId, Program, Step } from '../protocol.ts';
import { type Counts, noCounts, plus } from './counts.ts';
import { bucketOf } from './histogram.ts';
import type {
  Count,
  DeltaId,
  Flush,
  Message,
  MessageOf,
  MetricsEffect,
  Setting,
} from './message.ts';

export interface Host extends DeltaId {
  readonly self: NodeId;
  /** How many requests it has counted since it started. */
  readonly counted: number;
  /** The counts since the last delta. */
  readonly open: Counts;
  /** The last delta, until it is acknowledged. */
  readonly held: Counts;
  /** Whether a `flush` is open. */
  readonly isFlushing: boolean;
}

type HostEffect = MetricsEffect<number, number | null>;
type HostStep = Step<Host, HostEffect>;

/** @spec MetricsPipeline!Count */
export function count(host: Host, operation: Count, { services, error }: Setting): HostStep {
  const { service, requests, time, bad } = operation;
  const isValid =
    services.has(service) &&
    Number.isSafeInteger(requests) &&
    requests > 0 &&
    Number.isSafeInteger(time) &&
    time >= 0;
  if (!isValid)
    return { state: host, effects: [complete({ type: 'fail', reason: 'no such count' })] };
  const tally = { bad: bad ? requests : 0, times: [[bucketOf(time, error), requests]] } as const;
  return {
    state: { ...host, counted: host.counted + requests, open: plus(host.open, [[service, tally]]) },
    effects: [complete({ type: 'ok', output: null })],
  };
}

/** @spec MetricsPipeline!Push */
export function push(host: Host, setting: Setting): HostStep | undefined {
  if (host.held.size > 0) return undefined;
  if (host.open.size === 0) return undefined;
  const state = { ...host, number: host.number + 1, held: host.open, open: noCounts };
  return { state, effects: [report(state, setting)] };
}

/** @spec MetricsPipeline!Confirm */
export function confirm(host: Host, { epoch, number }: DeltaId): Host | undefined {
  if (host.epoch !== epoch || host.number !== number) return undefined;
  return { ...host, held: noCounts };
}

/**
 * Starts a new epoch, which is the host's only durable state.
 * @spec MetricsPipeline!Restart
 */
export function restart(self: NodeId, epochs: readonly number[], setting: Setting): HostStep {
  const epoch = (epochs.at(-1) ?? 0) + 1;
  return {
    state: {
      self,
      epoch,
      number: 0,
      counted: 0,
      open: noCounts,
      held: noCounts,
      isFlushing: false,
    },
    effects: [persist(epoch), nextTimer(setting)],
  };
}

const nextTimer = ({ pushTicks: ticks }: Setting): HostEffect => setTimer('push', ticks);

/** The unacknowledged delta, or a heartbeat if there is none. */
function report({ self: source, epoch, number, held }: Host, { collector: dest }: Setting) {
  if (held.size === 0) return send({ type: 'Alive', source, dest });
  return send({ type: 'Push', source, dest, epoch, number, counts: [...held] });
}

/** A flush pushes at once, without waiting for the timer. */
function flush(host: Host, setting: Setting): HostStep {
  const next = push(host, setting);
  if (next !== undefined) return next;
  if (host.held.size > 0) return { state: host, effects: [] };
  const outcome = { type: 'ok', output: host.counted } as const;
  return { state: { ...host, isFlushing: false }, effects: [complete(outcome)] };
}

function receiveAdded(
  host: Host,
  message: MessageOf<'Added'>,
  setting: Setting,
): HostStep | undefined {
  const state = confirm(host, message);
  return state?.isFlushing ? flush(state, setting) : state && { state, effects: [] };
}

/** The outcome is unknown, because the collector may have the delta. */
function giveUp(host: Host): HostStep | undefined {
  if (!host.isFlushing) return undefined;
  const outcome = { type: 'info', reason: 'not confirmed' } as const;
  return { state: { ...host, isFlushing: false }, effects: [complete(outcome)] };
}

export type HostProgram = Program<Host, Message, number, Count | Flush, GiveUp, HostEffect>;

export function hostProgram(setting: Setting): HostProgram {
  return {
    start: (self, epochs) => restart(self, epochs, setting),
    call: (host, operation) =>
      operation.type === 'count'
        ? count(host, operation, setting)
        : flush({ ...host, isFlushing: true }, setting),
    input: giveUp,
    timeout(host) {
      const { state, effects } = push(host, setting) ?? {
        state: host,
        effects: [report(host, setting)],
      };
      return { state, effects: [...effects, nextTimer(setting)] };
    },
    receive: (host, message) =>
      message.type === 'Added' ? receiveAdded(host, message, setting) : undefined,
    compacted: (_self, epochs) => epochs.slice(-1),
  };
}
