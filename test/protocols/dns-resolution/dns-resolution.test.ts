/** Invalid options, unusual names, and the pure functions of name resolution. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { played, work } from '../../../harness/conformance/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { dnsResolution } from '../../../impl/dns-resolution/dns-resolution.ts';
import { isWithin } from '../../../impl/dns-resolution/message.ts';
import { withFailure } from '../../../impl/dns-resolution/name-servers.ts';
import { address, publish, resolve } from '../../../models/dns-resolution/workload.ts';

const options = {
  resolver: 'resolver',
  stubs: ['alice'],
  zones: new Map([['', 'ns']]),
  secret: 'a',
  ttl: 4,
  negativeTtl: 3,
  staleMax: 6,
  secondTicks: 10,
  patience: 2,
  triesMax: 2,
  capacity: 100,
};

/** The name is published, and Alice asks for it. */
function worldAfter(name: string, more: Partial<typeof options> = {}): World {
  const run = played(createWorld(dnsResolution({ ...options, ...more }), { strict: true }), [
    publish(address('found'), name),
    resolve('alice', name),
    work('alice', 'resolver', 'ns'),
  ]);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

describe('the options', () => {
  test.each([0, 1.5, Number.NaN])('do not take a capacity of %s', (capacity) => {
    expect(() => dnsResolution({ ...options, capacity })).toThrow(RangeError);
  });

  test('do not take a budget of no queries', () => {
    expect(() => dnsResolution({ ...options, queriesMax: 0 })).toThrow(RangeError);
  });

  test.each([
    [[['', []]]],
    [[['', [...'abcdefghi']]]],
    [
      [
        ['', ['a', 'b']],
        ['x', ['b', 'a']],
      ],
    ],
  ] as const)('do not take the zones %j', (zones) => {
    const given = new Map<string, readonly string[]>(zones);
    expect(() => dnsResolution({ ...options, zones: given })).toThrow(RangeError);
  });

  test('need a server for the root', () => {
    expect(() => dnsResolution({ ...options, zones: new Map() })).toThrow(RangeError);
  });
});

test.each([
  '',
  '.',
  'a..b',
  ' ',
  'constructor',
  '__proto__',
  'server x',
  'Schloß\n',
  'x'.repeat(253),
])('the name %j is found', (name) => {
  const [, read] = worldAfter(name).history;
  expect(read?.outcome).toMatchObject({
    type: 'ok',
    output: [{ name, content: address('found') }],
  });
});

test('IDs and ports depend on the secret', () => {
  const guesses = ['a', 'b', 'c'].map((secret) => {
    const question = worldAfter('x', { secret }).network.everSent[1];
    return JSON.stringify(question);
  });
  expect(new Set(guesses).size).toBe(3);
});

test('a name is within a zone if the labels of the zone end it', () => {
  const labels = fc.array(fc.constantFrom('a', 'b', 'ab'), { maxLength: 3 });
  const property = fc.property(labels, labels, (name, zone) => {
    const expected = zone.every((label, at) => name[name.length - zone.length + at] === label);
    expect(isWithin(name.join('.'), zone.join('.'))).toBe(expected);
  });
  fc.assert(property, { seed: 1 });
});

test('the last eight servers that failed are remembered, the latest last', () => {
  const failures = [...'abcdefghicj'].reduce<readonly string[]>(
    (all, name) => withFailure(all, { name, address: undefined }),
    [],
  );
  expect(failures.join('')).toBe('defghicj');
});
