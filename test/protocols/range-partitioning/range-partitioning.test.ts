/** Invalid options and commands are refused. */
import { expect, test } from 'vitest';
import { apply } from '../../../harness/model-api.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import {
  type RangePartitioningOptions,
  rangePartitioning,
} from '../../../impl/range-partitioning/range-partitioning.ts';
import { mapsOf } from '../../../models/range-partitioning/projection.ts';
import { move } from '../../../models/range-partitioning/workload.ts';

const nodes = { service: 'map', servers: ['s1', 's2'], clients: ['alice'] };

const startingAt = (...keys: string[]) => ({ ranges: keys.map((key) => [key, 's1'] as const) });

test.each<Partial<RangePartitioningOptions>>([
  { servers: ['s1', 'alice'] },
  { servers: [] },
  { batch: 0 },
  { batch: 1.5 },
  { giveUpAfter: 0 },
  { lookAfter: 0 },
  { ranges: [['', 's3']] },
  startingAt(),
  startingAt('b'),
  startingAt('', 'b', 'a'),
  startingAt('', ''),
])('the options %j are refused', (wrong) => {
  expect(() => rangePartitioning({ ...nodes, ...wrong })).toThrow(RangeError);
});

test('a range does not move to an unknown server', () => {
  const world = createWorld(rangePartitioning(nodes));
  expect(mapsOf(apply(world, move('constructor')) ?? world)).toHaveLength(1);
});
