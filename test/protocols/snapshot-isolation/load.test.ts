/** The store commits without a wait for a tick, and vacuums a large update. */
import { expect, test } from 'vitest';
import { snapshotIsolation } from '../../../impl/snapshot-isolation/snapshot-isolation.ts';
import type { Store } from '../../../impl/snapshot-isolation/store.ts';
import { ClockedCluster } from '../../clocked-cluster.ts';

function store(): ClockedCluster {
  const cluster = new ClockedCluster(snapshotIsolation({ clients: ['a'], attemptsMax: 1 }), 0.01);
  cluster.driver.apply({ type: 'input', node: 'store', input: { type: 'configure', mode: 'SSI' } });
  return cluster;
}

const update = (count: number): object => ({
  accesses: Array.from({ length: count }, (_, n) => ({ type: 'write', key: `k${n}`, value: 'v' })),
});

test('ten commits in a row take less than a tick on a fast network', () => {
  const cluster = store();
  for (let count = 0; count < 10; count++) expect(cluster.ask('a', update(1))?.type).toBe('ok');
  expect(cluster.now).toBeLessThan(1);
});

test('vacuum leaves one version of each key of a large update', () => {
  const cluster = store();
  for (let count = 0; count < 3; count++) cluster.ask('a', update(100));
  cluster.run(20);
  const { chains, superseded } = cluster.state<Store>('store');
  expect([[...chains.values()].flat().length, superseded.size]).toEqual([100, 0]);
});
