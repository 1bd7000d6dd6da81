/**
 * The README's charts: a metastable failure, the ways out of it, retry amplification, and hedging.
 */
import {
  type Chart,
  crash,
  nodeNames,
  type Protocol,
  reboot,
  type TimedEvent,
  type TimedRun,
  timedRun,
} from 'lockstep/model';
import type { Message, Setting } from '../../impl/retry-budget/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { frontsWith } from './scopes.ts';
import {
  budgeted,
  calls,
  goodput,
  randomFor,
  timedCluster,
  withoutDeadlines,
} from './timed-cluster.ts';

const { sent } = messageReaders<Message>();
const until = 500;
const overTime = { column: '10 ticks', unit: 'calls that succeed in time' };

const withCost = (retryCost: number, tryTicks = budgeted.tryTicks): Protocol =>
  timedCluster(frontsWith({ ...budgeted, retryCost, tryTicks }));

const goodputOf = (protocol: Protocol, ...events: readonly TimedEvent[][]): readonly number[] =>
  goodput(timedRun(protocol, { events: events.flat(), until }), until);

/** Seven calls in ten ticks, with a spike from tick 100 to tick 150. */
const spiky = (spike: number, end: number): TimedEvent[] => [
  ...calls(0, 100, 7),
  ...calls(100, 150, spike),
  ...calls(150, end, 7),
];

function attemptsPerCall({ steps, operations }: TimedRun, servers: readonly string[]): number {
  const requests = steps.flatMap((step) => sent(step, 'Request'));
  return requests.filter(({ dest }) => servers.includes(dest)).length / operations.length;
}

/** Three fronts with these timeouts call a server that is down. */
function amplification(retryCost: number, timeouts: readonly number[]): readonly number[] {
  const fronts = timeouts.map((tryTicks, index) => ({
    node: `front${index + 1}`,
    policy: { ...budgeted, pauseTicks: 0, retryCost, tryTicks },
  })) as unknown as Setting['fronts'];
  const events = [{ at: 0, event: crash('server') }, ...calls(1, 251, 4, 400)];
  return [attemptsPerCall(timedRun(timedCluster(fronts), { events, until: 700 }), ['server'])];
}

/** Two replicas. A request takes 40 ticks longer with this probability. */
function withStragglers(slowShare: number, delayTicks?: number) {
  const servers = ['server', 'replica'];
  const cluster = timedCluster(frontsWith({ ...budgeted, tryTicks: 60, budgetMax: 50 }), {
    clients: nodeNames('c', 20),
    servers,
    ...(delayTicks !== undefined && { hedging: { delayTicks, replicaGroups: [servers] } }),
  });
  const run = timedRun(cluster, {
    events: calls(0, 2500, 2, 100),
    until: 2600,
    link: () => ({ order: 'any', lossy: true, duplicating: false }),
    delay(message) {
      const { type, source, number } = message as Message;
      return type === 'Request' && source === 'front' && randomFor(number, 5) < slowShare ? 41 : 1;
    },
  });
  const latencies = run.operations.map(({ began, ended = began }) => ended - began);
  const p99 = latencies.sort((one, other) => one - other)[Math.floor(0.99 * latencies.length)] ?? 0;
  return { p99, extraPercent: 100 * (attemptsPerCall(run, servers) - 1) };
}

const retryCost = { label: 'calls that pay for one retry', min: 1, max: 10, step: 1, initial: 10 };

export const charts: readonly Chart[] = [
  {
    name: 'metastable',
    ...overTime,
    parameters: {
      spike: { label: 'calls in 10 ticks of the spike', min: 8, max: 34, step: 2, initial: 30 },
      retryCost,
    },
    compute: ({ spike = 30, retryCost: cost = 10 }) => ({
      'no protection': goodputOf(withoutDeadlines(withCost(0)), spiky(spike, until)),
      'a budget': goodputOf(withoutDeadlines(withCost(cost)), spiky(spike, until)),
      deadlines: goodputOf(withCost(0), spiky(spike, until)),
      both: goodputOf(withCost(cost), spiky(spike, until)),
    }),
  },
  {
    name: 'recovery',
    ...overTime,
    parameters: {
      pause: { label: 'ticks without load', min: 20, max: 120, step: 10, initial: 80 },
    },
    compute({ pause = 80 }) {
      const after = (...events: TimedEvent[][]) =>
        goodputOf(withoutDeadlines(withCost(0)), spiky(30, 300), ...events);
      const restart = (node: string) => reboot(node).map((event) => ({ at: 300, event }));
      return {
        'restart the front': after(calls(300, until, 7), restart('front')),
        'half the load for 100 ticks': after(calls(300, 400, 3), calls(400, until, 7)),
        'pause the load': after(calls(300 + pause, until, 7)),
        'restart the server': after(calls(300, until, 7), restart('server')),
      };
    },
  },
  {
    name: 'timeout',
    ...overTime,
    parameters: {
      timeout: { label: 'timeout of an attempt', min: 8, max: 30, step: 2, initial: 12 },
      burst: { label: 'calls in the burst', min: 0, max: 40, step: 5, initial: 20 },
    },
    compute({ timeout = 12, burst = 20 }) {
      const calm = calls(0, until, 7).map(({ event }, index) => ({
        at: Math.floor(randomFor(index, 3) * until),
        event,
      }));
      const load = [...calm, ...calls(100, 101, 10 * burst)];
      return {
        'no burst': goodputOf(withoutDeadlines(withCost(0, timeout)), calm),
        'a burst': goodputOf(withoutDeadlines(withCost(0, timeout)), load),
        'twice the timeout': goodputOf(withoutDeadlines(withCost(0, 2 * timeout)), load),
        'deadlines and a budget': goodputOf(withCost(10, timeout), load),
      };
    },
  },
  {
    name: 'amplification',
    unit: 'attempts at the server for each call',
    parameters: { retryCost },
    compute({ retryCost: cost = 10 }) {
      const everyLayer = [132, 43, 13];
      const lastLayer = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 131];
      return {
        'three layers retry': amplification(0, everyLayer),
        'three layers with a budget': amplification(cost, everyLayer),
        'one layer retries': amplification(0, lastLayer),
        'one layer with a budget': amplification(cost, lastLayer),
      };
    },
  },
  {
    name: 'hedging',
    unit: 'ticks, or percent',
    parameters: {
      delay: { label: 'hedging delay in ticks', min: 1, max: 40, step: 1, initial: 5 },
      slow: { label: 'percent of requests that are slow', min: 0, max: 20, step: 1, initial: 3 },
    },
    compute({ delay = 5, slow = 3 }) {
      const hedged = withStragglers(slow / 100, delay);
      return {
        'p99 latency without hedging': [withStragglers(slow / 100).p99],
        'p99 latency with hedging': [hedged.p99],
        'extra requests, in percent': [hedged.extraPercent],
      };
    },
  },
];
