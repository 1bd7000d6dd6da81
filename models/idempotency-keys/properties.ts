/** Checks of what the specification leaves out: the length of a lease, and the expiry of all keys. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Database } from '../../impl/idempotency-keys/ledger.ts';
import { daysMax, ticks } from '../../impl/idempotency-keys/message.ts';

const isDatabase = (_: unknown, node: string): boolean => node === 'database';

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Database>(
    'only keys that are valid today are stored',
    isDatabase,
    ({ rows, today }) =>
      [...rows.values()].every(({ until }) => until >= today && until <= today + daysMax),
  ),
  nodeInvariant<Database>('a key with a receipt has no lease', isDatabase, ({ rows, leased }) =>
    [...leased].every((id) => rows.get(id)?.receipt === undefined),
  ),
];

const lease = {
  appliesTo: isDatabase,
  pending: ({ leased }: Database) => leased,
  ticks: ticks.lease,
};

export const timed: readonly TimedProperty[] = [
  within<Database>('a lease ends, however often its client retries', lease),
  notBefore<Database>('a lease lasts its time, unless the work is done', {
    ...lease,
    cancels: ({ after }) =>
      [...(after?.rows ?? [])].flatMap(([id, { receipt }]) => (receipt ? [id] : [])),
  }),
];
