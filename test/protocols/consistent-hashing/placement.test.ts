/**
 * How the ring and its alternatives spread keys, and how many move when a node joins. The table in
 * the README is counted here.
 */
import { readFileSync } from 'node:fs';
import { fc, test } from '@fast-check/vitest';
import { describe, expect, test as plain } from 'vitest';
import { ownersOnRing, ringOf } from '../../../impl/consistent-hashing/ring.ts';
import { murmur3 } from '../../../impl/lib/hash/murmur3.ts';
import { byRendezvous, jumpTo, ownerWithRoom } from '../../../impl/lib/hash/placements.ts';
import type { NodeId } from '../../../impl/protocol.ts';

const readme = new URL('../../../specs/consistent-hashing/README.md', import.meta.url);

const onRing = (all: readonly NodeId[], key: string, copies: number) =>
  ownersOnRing(ringOf(all, 64), key, { members: all, copies });

const nodes = fc.uniqueArray(fc.string(), { minLength: 4, maxLength: 8 });

describe.each([
  ['a ring', onRing],
  [
    'rendezvous hashing',
    (all: readonly NodeId[], key: string, copies: number) =>
      byRendezvous(all, key).slice(0, copies),
  ],
])('%s', (_, place) => {
  test.prop([nodes, fc.string()])('gives a key three different owners', (all, key) => {
    const owners = place(all, key, 3);
    expect(new Set(owners).size).toBe(3);
    expect(all).toEqual(expect.arrayContaining([...owners]));
  });

  test.prop([nodes, fc.string()])('moves a key only to the node that joins', (all, key) => {
    const [joining, ...others] = all as [string, ...string[]];
    const before = place(others, key, 3);
    const after = place(all, key, 3);
    const gained = after.filter((node) => !before.includes(node));
    expect(gained).toEqual(after.includes(joining) ? [joining] : []);
  });

  test.prop([nodes, fc.string()])('does not depend on the order of the nodes', (all, key) => {
    expect(place(all.toReversed(), key, 3)).toEqual(place(all, key, 3));
  });
});

test.prop([fc.string(), fc.integer({ min: 1, max: 1_000 })])(
  'jump hashing moves a key only to the bucket that is added',
  (key, buckets) => {
    const before = jumpTo(key, buckets);
    const after = jumpTo(key, buckets + 1);
    expect(before).toBeLessThan(buckets);
    expect([before, buckets]).toContain(after);
  },
);

const keys = Array.from({ length: 10_000 }, (_, index) => `user ${index}`);

function loadsOf(owners: readonly NodeId[]): ReadonlyMap<NodeId, number> {
  const loads = new Map<NodeId, number>();
  for (const owner of owners) loads.set(owner, (loads.get(owner) ?? 0) + 1);
  return loads;
}

/** One key after another. */
function withBoundedLoads(all: readonly NodeId[], slack: number, count: number): NodeId[] {
  const loads = new Map<NodeId, number>();
  return keys.slice(0, count).map((key) => {
    const owner = ownerWithRoom(byRendezvous(all, key), loads, slack) as NodeId;
    loads.set(owner, (loads.get(owner) ?? 0) + 1);
    return owner;
  });
}

test.prop([nodes, fc.double({ min: 1, max: 2, noNaN: true })], { numRuns: 10 })(
  'with bounded loads no node has more than its part',
  (all, slack) => {
    const largest = Math.max(...loadsOf(withBoundedLoads(all, slack, 500)).values());
    expect(largest).toBeLessThanOrEqual(Math.ceil((slack * 500) / all.length));
  },
);

plain('without nodes there is no owner', () => {
  expect(ownerWithRoom([], new Map(), 1)).toBeUndefined();
});

/** Each gives the owner of every key. */
const placements: Readonly<Record<string, (all: readonly NodeId[]) => readonly NodeId[]>> = {
  'hash modulo n': (all) => keys.map((key) => all[murmur3(key) % all.length] as NodeId),
  ring(all) {
    const ring = ringOf(all, 64);
    return keys.flatMap((key) => ownersOnRing(ring, key, { members: all, copies: 1 }));
  },
  rendezvous: (all) => keys.map((key) => byRendezvous(all, key)[0] as NodeId),
  jump: (all) => keys.map((key) => all[jumpTo(key, all.length)] as NodeId),
  'bounded loads': (all) => withBoundedLoads(all, 1.05, keys.length),
};

plain('the README says how many keys move, and how much the busiest node has', () => {
  const ten = Array.from({ length: 10 }, (_, index) => `s${index + 1}`);
  const rows = Object.entries(placements).map(([name, place]) => {
    const before = place(ten.slice(0, 9));
    const after = place(ten);
    const moved = after.filter((owner, index) => owner !== before[index]).length / keys.length;
    const largest = (Math.max(...loadsOf(after).values()) * ten.length) / keys.length;
    return `| ${name} | ${Math.round(100 * moved)} % | ${largest.toFixed(2)} |`;
  });
  const printed = readFileSync(readme, 'utf8').match(/^(\| [^|]+ \| \d+ % \| \d\.\d\d \|)/gm);
  expect(printed).toEqual(rows);
});
