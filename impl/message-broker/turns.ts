/**
 * Weighted round robin between tenants, so that a tenant with a backlog delays only itself. In each
 * round a tenant has as many turns as its weight. The next round begins when no waiting tenant has
 * a turn left.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Setting } from './message.ts';

/** The turns that each tenant has taken in this round. */
export type Turns = ReadonlyMap<string, number>;

export function hasTurn(turns: Turns, tenant: string, { weights }: Setting): boolean {
  return (turns.get(tenant) ?? 0) < (weights?.get(tenant) ?? 1);
}

/** A tenant that is served although it has used its turns begins a new round.
 *  @spec FairBroker!TakeTurn */
export function takeTurn(turns: Turns, tenant: string, setting: Setting): Turns {
  if (!hasTurn(turns, tenant, setting)) return new Map([[tenant, 1]]);
  return withEntry(turns, tenant, (turns.get(tenant) ?? 0) + 1);
}
