/** The nodes of all scopes, and how a cluster is built. */
import { type Protocol, withSetup } from 'lockstep/model';
import { leaseCache } from '../../impl/lease-cache/lease-cache.ts';
import type { Durations } from '../../impl/lease-cache/message.ts';

export const cache = 'cache';
export const database = 'database';
export const clients = ['alice', 'bob', 'carol', 'dave'];

export const documented: Durations = { retryTicks: 10, leaseTicks: 40, daemonTicks: 20 };

type Options = Parameters<typeof leaseCache>[0];
export type Setup = Options & Durations;

/** The checks expect the documented durations where the options give none. */
export function build(options: Options): Protocol {
  return withSetup(leaseCache(options), { ...documented, ...options });
}
