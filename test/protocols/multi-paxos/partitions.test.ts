/** Multi-Paxos under partial and one-way partitions that last. */
import { expect, test } from 'vitest';
import { multiPaxos } from '../../../impl/multi-paxos/multi-paxos.ts';
import type { Server } from '../../../impl/multi-paxos/server.ts';
import { ClockedCluster } from '../../clocked-cluster.ts';

const servers = ['s1', 's2', 's3', 's4', 's5'];
const put = { type: 'put', key: 'k', value: 1 };

test.each(servers)('%s is elected if it alone reaches a majority', (hub) => {
  const cluster = new ClockedCluster(multiPaxos({ servers, clients: ['c'] }));
  cluster.ask('c', put);
  cluster.lose(({ source, dest }) => [source, dest].every((one) => one !== hub && one !== 'c'));
  const from = cluster.now;
  expect(cluster.ask('c', put)?.type).toBe('ok');
  expect(cluster.now - from).toBeLessThanOrEqual(160);
});

test('a follower that cannot ask for a missed command holds at most votesMax votes', () => {
  const options = { servers: servers.slice(0, 3), clients: ['c'], votesMax: 8 };
  const cluster = new ClockedCluster(multiPaxos(options));
  cluster.lose(({ source, dest }) => source === 's3' || dest === 's3');
  cluster.ask('c', put);
  cluster.run(1);
  cluster.lose(({ source }) => source === 's3');
  for (let count = 0; count < 50; count++) cluster.ask('c', put);
  expect(cluster.state<Server>('s3').votes.size).toBeLessThanOrEqual(8);
  // Now the leader needs its votes.
  cluster.lose(({ source }) => source === 's2');
  expect(cluster.ask('c', put)?.type).toBe('ok');
});
