/** Maglev hashing at real sizes, the options, and the clients' condition. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { l4LoadBalancer } from '../../../impl/l4-load-balancer/l4-load-balancer.ts';
import { maglevTable } from '../../../impl/l4-load-balancer/maglev.ts';
import { oneBackendEach } from '../../../models/l4-load-balancer/properties.ts';

const names = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `b${at}`).sort();
const nodes = { clients: ['alice'], balancers: ['l1'], backends: ['b1', 'b2', 'b3'] };

test('MaglevBalanceInv: shares differ by at most one slot, for any names', () => {
  const pools = fc.uniqueArray(fc.string(), { minLength: 1, maxLength: 11 });
  const property = fc.property(pools, fc.constantFrom(11, 13, 251), (backends, slots) => {
    const table = maglevTable(backends.toSorted(), slots);
    const shares = backends.map((backend) => table.filter((owner) => owner === backend).length);
    expect(Math.min(...shares)).toBe(Math.floor(slots / backends.length));
    expect(Math.max(...shares)).toBe(Math.ceil(slots / backends.length));
  });
  fc.assert(property, { seed: 1 });
});

test('removing one of ten backends moves under 3 % of the slots between the others', () => {
  const before = maglevTable(names(10), 1009);
  for (const gone of names(10)) {
    const after = maglevTable(
      names(10).filter((name) => name !== gone),
      1009,
    );
    const moved = before.filter((owner, slot) => owner !== gone && owner !== after[slot]);
    expect(moved.length / 1009).toBeLessThan(0.03);
  }
});

test.each([
  [{ slots: 4 }, 'prime'],
  [{ slots: 9 }, 'prime'],
  [{ slots: 35 }, 'prime'],
  [{ slots: 2 }, 'at least the number of backends'],
  [{ active: ['b9'] }, 'only backends'],
  [{ active: [] }, 'active must be'],
  [{ balancers: [] }, 'balancers must be'],
  [{ halfOpenMax: 0 }, 'halfOpenMax must be'],
  [{ holdTicks: 20 }, 'exceed announceTicks'],
  [{ unhealthyTicks: 25 }, 'exceed probeTicks'],
])('the options %j are refused', (options, cause) => {
  expect(() => l4LoadBalancer({ ...nodes, ...options })).toThrow(cause);
});

test('the condition refuses a connection that two backends served', () => {
  const history = ['b1', 'b2'].map((backend, invoke) => ({
    process: 'alice',
    operation: { type: 'send', connection: 'c', data: 'x' },
    invoke,
    outcome: { type: 'ok', output: { port: 1, backend, data: 'x' } } as const,
  }));
  const world = { ...createWorld(l4LoadBalancer(nodes)), history };
  expect(oneBackendEach.judge({ world, steps: [] })).toMatchObject({
    broken: 'PerConnectionConsistency',
  });
});
