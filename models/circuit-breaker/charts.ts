/**
 * The README's charts. There are four shards and a call every five ticks, and `orders` is slow from
 * tick 500 to tick 2000.
 */
import { type Chart, type TimedRun, timedRun } from 'lockstep/model';
import type { Breaker } from '../../impl/circuit-breaker/breaker.ts';
import { modeOf } from '../../impl/circuit-breaker/circuits.ts';
import type { Message, Operation } from '../../impl/circuit-breaker/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { clusterOf, link } from './scopes.ts';

const { sent } = messageReaders<Message>();
const shards = ['orders', 'users', 'carts', 'stock'];
const clients = Array.from({ length: 24 }, (_, index) => `client${index}`);
const slowFrom = 500;
const slowUntil = 2000;
const end = 3000;

type Values = Readonly<Record<string, number>>;

/** The body of a call names its real shard. With `isShared`, the breaker sees only one. */
function measure({ threshold = 5, coolDownTicks = 500 }: Values, isShared = false): TimedRun {
  const limits = { window: Math.max(10, threshold), threshold, probes: 2, shardsMax: 10 };
  const events = Array.from({ length: end / 5 }, (_, index) => {
    const body = shards[index % shards.length] as string;
    const operation: Operation = { shard: isShared ? 'all' : body, body };
    return { at: 5 * index, event: { type: 'call', operation } as const };
  });
  const delay = (message: unknown, now: number): number => {
    const { type, body } = message as { type: string; body?: string };
    return type === 'Request' && body === 'orders' && now >= slowFrom && now < slowUntil ? 300 : 1;
  };
  const cluster = clusterOf({ clients, shards, limits, slowTicks: 100, coolDownTicks });
  return timedRun(cluster, { link, until: end, delay, events });
}

function requestsToOrders({ steps }: TimedRun): readonly number[] {
  const counts = Array<number>(end / 100).fill(0);
  for (const step of steps) {
    const column = Math.floor(step.at / 100);
    if (sent(step, 'Request')[0]?.body === 'orders') counts[column] = (counts[column] ?? 0) + 1;
  }
  return counts;
}

function percentOfHealthyRejected({ operations }: TimedRun): number {
  const healthy = operations.filter(
    ({ operation, began }) =>
      (operation as Operation).body !== 'orders' && began >= slowFrom && began < slowUntil,
  );
  const rejected = healthy.filter(({ outcome }) => outcome?.type === 'fail');
  return Math.round((100 * rejected.length) / healthy.length);
}

function ticksUntil({ steps }: TimedRun, mode: string, from: number): number {
  const step = steps.find(
    ({ at, node, state }) =>
      at >= from && node === 'breaker' && modeOf((state as Breaker).circuits, 'orders') === mode,
  );
  return (step?.at ?? end) - from;
}

const threshold = { label: 'failures of 10 that open', min: 1, max: 10, step: 1, initial: 5 };
const coolDownTicks = { label: 'cool-down in ticks', min: 50, max: 900, step: 50, initial: 500 };

export const charts: readonly Chart[] = [
  {
    name: 'load',
    column: '100 ticks',
    unit: 'calls that reach the slow shard',
    parameters: { threshold, coolDownTicks },
    compute: (values) => ({
      'no breaker': requestsToOrders(measure({ threshold: end })),
      'a breaker': requestsToOrders(measure(values)),
    }),
  },
  {
    name: 'isolation',
    unit: 'percent of calls to healthy shards that are rejected',
    parameters: { threshold: { ...threshold, initial: 2 } },
    compute: (values) => ({
      'a circuit per shard': [percentOfHealthyRejected(measure(values))],
      'one circuit for all': [percentOfHealthyRejected(measure(values, true))],
    }),
  },
  {
    name: 'reaction',
    unit: 'ticks',
    parameters: { threshold, coolDownTicks },
    compute(values) {
      const run = measure(values);
      return {
        'from slow to open': [ticksUntil(run, 'open', slowFrom)],
        'from healthy to closed': [ticksUntil(run, 'closed', slowUntil)],
      };
    },
  },
];
