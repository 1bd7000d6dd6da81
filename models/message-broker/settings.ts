/** The settings that random histories and the soak draw. Every option varies. */
import { defineSettings, type FastCheck, similarNames, type World } from 'lockstep/model';
import { type Cluster, documentedTicks, fixed, protocolFor } from './scopes.ts';

const otherTicks = { visibility: 18, work: 3, ask: 6, retry: 8, heartbeat: 12, session: 29 };

export function drawCluster(fc: FastCheck, ...uses: Cluster['uses'][]) {
  const pair = fc
    .oneof(similarNames(fc, 2), fc.constant(['__proto__', '']), fc.constant(['1 a', 'session a']))
    .map(([one = '', other = '']) => [one, other] as const);
  return fc
    .record({
      uses: fc.constantFrom(...uses),
      // These become constants of the specifications, so they have few combinations.
      shape: fc.constantFrom(
        { receivesMax: 1, weight: 1, partitions: 1 },
        { receivesMax: 2, weight: 2, partitions: 2 },
        { receivesMax: 3, weight: 3, partitions: 3 },
      ),
      quota: fc.constantFrom(1, 2, 6),
      backlogMax: fc.constantFrom(1, 2, 6),
      fetchMax: fc.constantFrom(1, 2, 8),
      members: fc.constantFrom(2, 3),
      ticks: fc.constantFrom(documentedTicks, otherTicks),
      sharesTopic: fc.boolean(),
      queues: pair,
      tenants: pair,
      groups: pair,
    })
    .map(({ shape, sharesTopic, ...others }): Cluster => {
      const [first, second] = others.queues;
      return { ...shape, ...others, topics: [first, sharesTopic ? first : second] };
    });
}

/** A queue does without one of its consumers, and a consumer group without one member. */
export function survivesOf({ uses }: Cluster): readonly (readonly string[])[] {
  return { queues: [['dave']], topics: [['grace'], ['heidi']], both: [['erin', 'grace']] }[uses];
}

export const settings = defineSettings({
  keptOptions: ['quota', 'receivesMax', 'consumers', 'members'],
  histories: 84,
  draw: (fc) => drawCluster(fc, 'queues', 'topics'),
  scope: (cluster) => ({
    protocol: protocolFor(cluster),
    survives: survivesOf(cluster),
    constants: {
      MaxReceive: cluster.receivesMax,
      Partition: new Set(Array(cluster.partitions).keys()),
      Weight: new Map([
        ['noisy', cluster.weight],
        ['quiet', 1],
      ]),
    },
  }),
});

export function clusterOf(world: World): Cluster {
  return settings.of(world) ?? fixed;
}
