/** The detectors in a large group, on a slow network and after many outages. */
import { expect, test } from 'vitest';
import {
  failureDetector,
  heartbeatDetector,
} from '../../../impl/failure-detector/failure-detector.ts';
import type { Observer } from '../../../impl/failure-detector/heartbeat-detector.ts';
import type { Detector } from '../../../impl/failure-detector/membership.ts';
import { ClockedCluster } from '../../clocked-cluster.ts';

const beatTicks = 20;

test('nodes that start through one seed probe most of the group in any two beats', () => {
  const nodes = Array.from({ length: 24 }, (_, index) => `n${10 + index}`);
  const cluster = new ClockedCluster(failureDetector({ nodes, seeds: ['n10'] }));
  cluster.run(30 * beatTicks);
  for (let round = 0; round < 5; round++) {
    const probed = new Set<string>();
    cluster.onSend = ({ type, dest }) => type === 'Ping' && probed.add(dest);
    cluster.run(2 * beatTicks);
    expect(probed.size).toBeGreaterThan(nodes.length / 2);
  }
});

test('one bad link causes no suspicion if a beat is longer than two round trips', () => {
  const cluster = new ClockedCluster(failureDetector({ nodes: [...'abcd'] }), beatTicks / 4 - 0.1);
  cluster.lose(({ source, dest }) => [source, dest].sort().join() === 'a,b');
  cluster.run(50 * beatTicks);
  expect(cluster.state<Detector>('b').members.get('b')?.incarnation).toBe(1);
});

test('after a long calm, each healed outage delays detection by one tick', () => {
  const detectionTicks = (outages: number): number => {
    const cluster = new ClockedCluster(heartbeatDetector({ nodes: ['a', 'b'] }));
    for (const isCut of Array.from({ length: 2 * outages }, (_, index) => index % 2 === 1)) {
      cluster.lose(() => isCut);
      cluster.run(isCut ? 400 : 100);
    }
    cluster.lose(() => false);
    cluster.run(10_010);
    cluster.lose(() => true);
    const from = cluster.now;
    cluster.run(1000, () => cluster.state<Observer>('a').peers.get('b')?.isSuspected === true);
    return Math.round(cluster.now - from);
  };
  expect(detectionTicks(20) - detectionTicks(0)).toBe(20);
});
