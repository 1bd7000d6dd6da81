/** The clusters in which idempotency keys are checked. */
import { nodeNames, type Protocol, withSetup } from 'lockstep/model';
import { idempotencyKeys } from '../../impl/idempotency-keys/idempotency-keys.ts';
import type { Setting } from '../../impl/idempotency-keys/message.ts';
import { fingerprint } from './mapping.ts';

export interface Cluster {
  readonly servers: number;
  readonly creditMax: number;
  readonly keysMax: number;
  readonly daysMax: number;
  readonly retryTicks: number;
  readonly waitTicksMax: number;
  readonly leaseTicks: number;
  /** A body that a deployment has taken off the price list of s2. */
  readonly withdrawn?: string;
}

const documented = { daysMax: 7, retryTicks: 10, leaseTicks: 40 };

/** The credit limit is low, so that charges are declined. */
export const fixed: Cluster = {
  ...documented,
  servers: 2,
  creditMax: 6,
  keysMax: 7,
  waitTicksMax: 80,
};

export const clients = ['alice', 'bob', 'carol'];

export const prices: ReadonlyMap<string, number> = new Map([
  ['b1', 2],
  ['b2', 3],
  ['refund', -2],
]);

export const priceAt = (node: string, body: string, { withdrawn }: Cluster): number | undefined =>
  node === 's2' && body === withdrawn ? undefined : prices.get(body);

export function protocolFor(cluster: Cluster, more: Partial<Setting> = {}): Protocol {
  const [protocol, deployed] = ['s1', 's2'].map((node) =>
    idempotencyKeys({
      ...cluster,
      clients,
      servers: nodeNames('s', cluster.servers),
      database: 'database',
      amountOf: (body) => priceAt(node, body, cluster),
      fingerprint,
      ...more,
    }),
  ) as [Protocol, Protocol];
  const program = (node: string) => (node === 's2' ? deployed : protocol).program(node);
  return withSetup({ ...protocol, program }, cluster);
}
