/** The certificates of a server with several names, and the limits on calls. */
import { expect, test } from 'vitest';
import { work } from '../../../harness/model-api.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { chosen, install } from '../../../impl/tls/certificates.ts';
import type { Credential } from '../../../impl/tls/connection.ts';
import { tls } from '../../../impl/tls/tls.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { credentials, replayed, setting } from '../../../models/tls/scopes.ts';
import { certificate, symbolic } from '../../../models/tls/symbolic.ts';
import { connect, write } from '../../../models/tls/workload.ts';

/**
 * A certificate that is valid from this day until day 30. Its key says which one it is: `shop 10`.
 */
function issued(name: string, from: number): Credential {
  const key = `${name} ${from}`;
  return { name, key, from, chain: [certificate(name, key, [from, 30])] };
}

/** The certificates of a server that installs `added` today. */
function keptOn(today: number, held: readonly Credential[], added: Credential): string {
  const kept = install(held, added, { suite: symbolic, today });
  return kept?.map(({ key }) => key).join(', ') ?? 'refused';
}

const bank = issued('bank', 5);

const shop = (from: number): Credential => issued('shop', from);

function acceptsWrite(length: number): boolean {
  const operation = { type: 'write', connection: 'alice 1', bytes: 'x'.repeat(length) };
  return tls(setting, symbolic, credentials).validateOperation?.(operation, 'alice') === undefined;
}

test.each([
  [12, [...[5, 10, 14, 18].map(shop), bank], shop(16), 'bank 5, shop 10, shop 14, shop 16'],
  [30, [], shop(10), 'shop 10'],
  [31, [], shop(10), 'refused'],
  [10, [], { ...bank, name: 'shop' }, 'refused'],
])('an installation on day %i keeps the certificates that can be due', (day, held, added, kept) => {
  expect(keptOn(day, held, added)).toBe(kept);
});

test('a server presents a certificate for the requested name, even a pending one', () => {
  expect(chosen([bank, shop(10)], { name: 'shop', today: 10 })?.key).toBe('shop 10');
});

test('a write has at most 256 records', () => {
  expect([0, 1].map((more) => acceptsWrite(256 * setting.recordBytes + more))).toEqual([
    true,
    false,
  ]);
});

test.each([
  connect('alice', 'nobody'),
  connect('alice', 'shop', 'longer than a record'),
  connect('alice', 'shop', '€'),
  write('alice', 'alice 2', 'a'),
  write('alice', 'alice 1', '€'),
])('the call $operation fails', (invalid) => {
  const { world } = playedOrThrow(createWorld(replayed.protocol), [
    connect('alice'),
    work('alice', 'shop'),
    invalid,
  ]);
  expect(world.history.map(({ outcome }) => outcome?.type)).toEqual(['ok', 'fail']);
});
