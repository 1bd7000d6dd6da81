/** The planner fills the capacity that can be admitted, and assignments respect the zones. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import {
  emptyPlacement,
  type Placement,
  place,
  planShard,
  planTakeOver,
  takeOver,
  zoneFail,
} from '../../../impl/primary-backup/placement.ts';
import { primaryBackup } from '../../../impl/primary-backup/primary-backup.ts';

const zones = ['a', 'b', 'c'];

test.prop(
  [fc.constantFrom(3, 5, 6, 7), fc.integer({ min: 1, max: 6 }), fc.constantFrom(...zones)],
  { seed: 1 },
)(
  'planned shards fill two zones of capacity, and all survive the loss of any zone',
  (replicationFactor, capacity, lost) => {
    let placement = emptyPlacement({ zones, replicationFactor, capacity });
    for (let index = 0; index <= 2 * capacity; index++)
      placement = place(placement, `s${index}`, planShard(placement)) ?? placement;
    expect(placement.shards.size).toBe(2 * capacity);
    placement = zoneFail(placement, lost) as Placement;
    for (const name of placement.shards.keys())
      placement = takeOver(placement, name, planTakeOver(placement)) ?? placement;
    for (const { primary, copies } of placement.shards.values()) {
      expect(primary).not.toBe(lost);
      expect(2 * (copies.get(lost) ?? 0)).toBeLessThan(replicationFactor);
    }
  },
);

test('placement refuses any other number of zones', () => {
  const options = { zones: [...zones, 'd'], replicationFactor: 3, capacity: 1 };
  expect(() => emptyPlacement(options)).toThrow('exactly three zones');
});

const cluster = {
  replicas: ['n1', 'n2', 'n3'],
  standbys: ['n4'],
  clients: [],
  zones: new Map(Object.entries({ n1: 'a', n2: 'b', n3: 'c', n4: 'a' })),
};

test.each([
  ['n4 n2 n3', undefined],
  ['n1 n2 n4', 'must have fewer than half of the replicas in each zone'],
  ['n1 n2 n3 n4', 'must have fewer than half of the replicas in each zone'],
  ['n1 n2 n2', 'must not name a replica twice'],
  ['n1', 'must have at least 2 replicas'],
  ['n1 n2 n5', 'must be one of'],
])('the assignment %s: %s', (names, problem) => {
  const protocol = primaryBackup({ ...cluster, mode: 'synchronous', minInSync: 2 });
  const found = protocol.validateInput?.(
    { type: 'assign', replicas: names.split(' ') },
    'coordinator',
  );
  expect(found).toEqual(problem && expect.stringContaining(problem));
});

test('options that contradict each other are refused', () => {
  expect(() => primaryBackup({ ...cluster, minInSync: 2 })).toThrow('needs the synchronous mode');
  expect(() => primaryBackup({ ...cluster, mode: 'synchronous', minInSync: 0 })).toThrow(
    'at least 1',
  );
  expect(() => primaryBackup({ ...cluster, standbys: ['n5'] })).toThrow('every server');
  expect(() => primaryBackup({ ...cluster, replicas: ['n1', 'n2'] })).toThrow('in each zone');
});
