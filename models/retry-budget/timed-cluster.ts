/**
 * A cluster and its load on an exact clock, for the charts. A message takes one tick, and so does
 * the server for a call.
 */
import { nodeNames, type Protocol, type TimedEvent, type TimedRun } from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Call, Message, Setting } from '../../impl/retry-budget/message.ts';
import type { Policy } from '../../impl/retry-budget/policy.ts';
import { retryBudget } from '../../impl/retry-budget/retry-budget.ts';

/** A tenth of the calls can be retried. */
export const budgeted: Policy = {
  tryTicks: 12,
  wayTicks: 2,
  pauseTicks: 2,
  pauseTicksMax: 8,
  retryCost: 10,
  budgetMax: 10,
};

export function timedCluster(fronts: Setting['fronts'], change: Partial<Setting> = {}): Protocol {
  const sizes = { workTicks: 1, queueMax: 60, callsMax: 1000, seed: 1 };
  const clients = nodeNames('c', 160);
  return retryBudget({ ...sizes, clients, servers: ['server'], fronts, ...change });
}

/** The same cluster with a server that ignores deadlines and cancellations. */
export function withoutDeadlines(protocol: Protocol): Protocol {
  const server = protocol.program('server');
  const receive = (state: unknown, message: Message) =>
    message.type === 'Cancel'
      ? undefined
      : server.receive(state, { ...message, left: Number.MAX_SAFE_INTEGER / 4 });
  const program = (node: string) =>
    node === 'server' ? { ...server, receive } : protocol.program(node);
  return { ...protocol, program };
}

/** Evenly spaced idempotent calls, `inTen` of them in ten ticks. */
export function calls(from: number, until: number, inTen: number, left = 40): TimedEvent[] {
  return Array.from({ length: ((until - from) * inTen) / 10 }, (_, index) => {
    const operation: Call = { to: 'server', body: `${from} ${index}`, again: true, left };
    return { at: from + Math.floor((10 * index) / inTen), event: { type: 'call', operation } };
  });
}

/** A number in [0, 1) that depends only on its arguments. */
export const randomFor = (index: number, seed: number): number =>
  murmur3(`${index}`, seed) / 2 ** 32;

/** The successful calls in each ten ticks. */
export function goodput({ operations }: TimedRun, until: number): readonly number[] {
  const ends = operations.flatMap(({ ended = 0, outcome }) =>
    outcome?.type === 'ok' ? [Math.floor(ended / 10)] : [],
  );
  return Array.from({ length: until / 10 }, (_, part) => ends.filter((at) => at === part).length);
}
