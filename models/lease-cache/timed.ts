/** The durations of a lease cache. The defaults are stated here again, so that a change in the code is noticed. */
import { notBefore, type TimedProperty, within } from 'lockstep/model';
import type { Cache } from '../../impl/lease-cache/cache.ts';
import type { Database } from '../../impl/lease-cache/database.ts';
import type { Durations } from '../../impl/lease-cache/message.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer } from '../lib/step-io.ts';
import { cache, database, isClient } from './nodes.ts';
import { removedKeys, sent } from './properties.ts';

export const documented: Durations = { retryTicks: 10, leaseTicks: 40, daemonTicks: 20 };
export const delayTicks = 2;

export function timedOf(durations: Durations): readonly TimedProperty[] {
  const { retryTicks, leaseTicks, daemonTicks } = durations;
  return [
    within<Cache>('a lease is filled or ends within its TTL', {
      appliesTo: (_, node) => node === cache,
      pending: ({ entries }) =>
        [...entries.values()].filter(({ value }) => value === undefined).map(({ token }) => token),
      ticks: leaseTicks,
    }),
    notBefore<Cache>('a key does not expire before the TTL of its lease', {
      appliesTo: (_, node) => node === cache,
      opens: (step) => sent(step, 'Lease').map(({ key }) => key),
      forbids: (step) =>
        isTimer(step, 'lease') && step.before && step.after && removedKeys(step.before, step.after),
      ticks: leaseTicks,
    }),
    within<Database>('the daemon sends an invalidation for each due key in every period', {
      appliesTo: (_, node) => node === database,
      pending: ({ due }) => due.keys(),
      closes: (step) => sent(step, 'Invalidate').map(({ key }) => key),
      ticks: daemonTicks,
    }),
    notBefore<Database>('the daemon runs at most once in a period', {
      appliesTo: (_, node) => node === database,
      opens: (step) => sent(step, 'Invalidate').length > 0,
      forbids: (step) => sent(step, 'Invalidate').length > 0,
      ticks: daemonTicks,
    }),
    within<Database>('a write is invalidated within a period of the daemon and a round trip', {
      appliesTo: (_, node) => node === database,
      pending: ({ due }) =>
        [...due].map(([key, { writer, number }]) => `${key}: ${writer} ${number}`),
      ticks: daemonTicks + 2 * delayTicks,
      needsNetwork: [database, cache],
    }),
    ...retriesEvery(retryTicks, isClient),
  ];
}
