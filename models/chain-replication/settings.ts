/**
 * The settings of generated histories: chains of 1 to 4 servers that grow or not, similar keys,
 * deletions, and both kinds of client.
 */

import { defineSettings, nodeInvariant, nodeNames, similarNames } from 'lockstep/model';
import { chainReplication } from '../../impl/chain-replication/chain-replication.ts';
import type { Client } from '../../impl/chain-replication/client.ts';
import type { Operation } from '../../impl/chain-replication/store.ts';
import { routing, stepProperties } from './properties.ts';
import { workload } from './workload.ts';

export const servers: readonly string[] = ['a', 'b', 'c', 'd'];
export const clients: readonly string[] = ['c1', 'c2', 'c3'];

/** Each client makes at most 4 calls, so every write has a value of its own. */
const values = nodeNames('v', 12);

function operationsOn(keys: readonly string[], calls: number, all: number): readonly Operation[] {
  const value = values[all] as string;
  return keys.flatMap((key): readonly Operation[] => [
    { type: 'get', key },
    { type: 'read', key, bound: calls % 2 },
    { type: 'put', key, value: all % 4 === 3 ? null : value },
    { type: 'cas', key, from: values[all - 1] ?? null, to: value },
  ]);
}

export const settings = defineSettings({
  histories: 12,
  draw: (fc) =>
    fc.record({
      lengths: fc.constantFrom([2, 3], [1, 2], [4, 4], [2, 4]),
      attemptsMax: fc.constantFrom(6, 1, 2),
      asks: fc.constantFrom('chain', 'chain', 'everybody'),
      keys: similarNames(fc, 2),
    }),
  scope({ lengths: [first, chainLength], keys, ...rules }) {
    const founders = servers.slice(0, first);
    return {
      protocol: chainReplication({ servers, founders, clients, chainLength, ...rules }),
      workload: workload({
        operations: (_, calls, all) => operationsOn(keys, calls, all),
        callsMax: 4,
        retirable: servers,
        retiredMax: 2,
      }),
      invariants: [
        nodeInvariant<Client>(
          'a client makes at most attemptsMax attempts',
          (_, node) => clients.includes(node),
          ({ retries }) => retries < rules.attemptsMax,
        ),
      ],
      stepProperties: [...stepProperties, ...(rules.asks === 'chain' ? routing : [])],
      clock: { share: 0.4 },
      eventsMax: 250,
      constants: {
        Founder: founders,
        ChainLength: chainLength,
        Key: new Set(keys),
        Value: new Set([...values, 'Nil']),
      },
    };
  },
});
