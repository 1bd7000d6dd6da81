/** The calls of hosts and engineers, and what must hold once the faults have stopped. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  giveUpAfter,
  type NodeId,
  openOperations,
  sameData,
  type World,
} from 'lockstep/model';
import { bucketOf, merged, sizeOf } from '../../impl/slo-alerting/histogram.ts';
import type { Ask, Count, Flush, Take } from '../../impl/slo-alerting/message.ts';
import { countsIn } from './condition.ts';
import { clusterOf, collectorOf, hostOf, hostsIn } from './scopes.ts';

export const count = (host: NodeId, time: number, change: Partial<Count> = {}): Event =>
  call(host, {
    type: 'count',
    service: 'shop',
    requests: 1,
    time,
    bad: false,
    ...change,
  } satisfies Count);
export const flush = (host: NodeId): Event => call(host, { type: 'flush' } satisfies Flush);
export const ask = (engineer: NodeId, share = 0.5, service = 'shop'): Event =>
  call(engineer, { type: 'ask', service, share } satisfies Ask);
export const take = (engineer: NodeId, service = 'shop'): Event =>
  call(engineer, { type: 'take', service } satisfies Take);

const callsMax = 12;

const invalidCounts: readonly Partial<Count>[] = [
  { service: 'unknown service' },
  { time: -1 },
  { time: 0.5 },
  { requests: 0 },
  { requests: 1.5 },
  { requests: -1 },
];

export function anything(world: World): readonly Event[] {
  // No sample may exceed `AnySamples` in MCBurnRate.tla.
  const [mapped] = clusterOf(world).services[0] ?? [];
  const isFull = countsIn(world).filter(({ service }) => service === mapped).length > 21;
  const calls = freeClients(world, callsMax).flatMap((client) =>
    isFull && hostsIn(world).includes(client) ? [flush(client)] : callsBy(world, client),
  );
  return [...calls, ...giveUpAfter(world, 40)];
}

/** An endless load, for a real cluster. */
export function load(world: World): readonly Event[] {
  return freeClients(world).flatMap((client) => callsBy(world, client));
}

function callsBy(world: World, client: NodeId): readonly Event[] {
  const made = callsOf(world, client);
  const all = world.history.length;
  const names = clusterOf(world).services.map(([name]) => name);
  const [service = '', other = ''] = [names[0], names[1 + (all % (names.length - 1))]];
  if (!hostsIn(world).includes(client)) {
    const share = [1, 0, 0.99, 0.25][all % 4];
    const asks = [ask(client, 0.5, service), ask(client, share, all % 3 === 0 ? other : service)];
    return [...asks, take(client, service), take(client, other)];
  }
  // Latencies of every magnitude, and zero.
  const time = (made % 3) * 10 ** (made % callsMax);
  const requests = 1 + (all % 3);
  return [
    count(client, time, { service, requests }),
    count(client, time + 7, { service, requests, bad: true }),
    flush(client),
    all % 4 === 0
      ? count(client, 1, { service, ...invalidCounts[(all / 4) % invalidCounts.length] })
      : count(client, time + 1, { service: other, requests, bad: all % 2 === 1 }),
  ];
}

/** Each host counts this many requests. */
export const counting =
  (requests: number) =>
  (world: World): readonly Event[] =>
    freeClients(world, requests).map((host) => count(host, 1));

/**
 * Every call is answered, and every delta is acknowledged. Without a host crash, the totals are
 * exact.
 */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { hosts, services, error } = clusterOf(world);
  const full = hosts.find((h) => hostOf(world, h)?.open.size || hostOf(world, h)?.held.size);
  if (full !== undefined) return `${full} still has something to push: AllCountedProp`;
  const { totals } = collectorOf(world);
  if (hosts.some((h) => world.nodes.get(h)?.crashes !== 0)) return undefined;
  for (const [service] of services) {
    const counts = countsIn(world).filter((one) => one.service === service);
    const buckets = counts.map(({ time }) => [bucketOf(time, error), 1] as const);
    const expected = { bad: counts.filter(({ bad }) => bad).length, times: merged([], buckets) };
    const total = totals.get(service) ?? { bad: 0, times: [] };
    if (!sameData(total, expected))
      return `${service} has ${sizeOf(total.times)} of ${counts.length} requests, or other ones: AllCountedProp`;
  }
  return undefined;
}
