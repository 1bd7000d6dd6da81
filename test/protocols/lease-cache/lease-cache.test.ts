/** The order of eviction, and the validation of the options. */

import { expect, test } from 'vitest';
import { call, createWorld, timer, work } from '../../../harness/model-api.ts';
import { leaseCache } from '../../../impl/lease-cache/lease-cache.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const protocol = leaseCache({
  cache: 'cache',
  database: 'database',
  clients: ['alice', 'bob', 'carol', 'dave'],
  capacity: 3,
});

/** Whether the last of these reads is answered without the database. Each letter is a key. */
function isHit(keys: string): boolean {
  const reads = [...keys].flatMap((key) => [
    work(...protocol.nodes),
    call('alice', { type: 'get', key }),
  ]);
  const { world } = playedOrThrow(createWorld(protocol, { network: 'copies' }), [
    ...reads,
    work('alice', 'cache'),
  ]);
  return world.history.at(-1)?.outcome?.type === 'ok';
}

test.each([
  ['the oldest key is evicted', 'abcd', 'bcd'],
  ['a key that was read gets a second chance', 'abcad', 'acd'],
  ['a key that was read once gets no third chance', 'abcadef', 'def'],
  ['the oldest key is evicted if all were read', 'abcabcd', 'bcd'],
])('%s', (_, reads, cached) => {
  expect([...new Set(reads)].filter((key) => isHit(reads + key))).toEqual([...cached]);
});

test('invalid options are refused', () => {
  expectRefusedOptions(
    (options: object) =>
      leaseCache({ cache: 'cache', database: 'database', clients: [], capacity: 1, ...options }),
    [
      [{ capacity: 0 }, 'capacity must be a whole number'],
      [{ leaseTicks: 1.5 }, 'leaseTicks must be a whole number'],
    ],
    [{ retryTicks: 1, leaseTicks: 1, daemonTicks: 1 }],
  );
});

test('an expired lease passes to a waiting reader, and skips one that has stopped retrying', () => {
  const reads = protocol.clients.flatMap((client) => [
    call(client, { type: 'get', key: 'x' }),
    work(client, 'cache'),
  ]);
  const expiry = timer('cache', 'lease x');
  const isServed = (client: string, ...later: typeof reads) =>
    playedOrThrow(createWorld(protocol), [
      ...reads,
      expiry,
      ...later,
      work(client, 'cache', 'database'),
    ]).world.history.some(({ outcome }) => outcome?.type === 'ok');
  expect(isServed('bob')).toBe(true);
  expect(isServed('dave', timer('dave', 'retry'), work('dave', 'cache'), expiry)).toBe(true);
});
