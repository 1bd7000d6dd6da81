/** The settings of random histories: three to five replicas, short logs, both safe modes, and disks that are lost. */
import { defineSettings, type Event, nodeNames, type World } from 'lockstep/model';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { epochMaxOf, primariesOf, replicasOf } from './disk.ts';
import { loseDisk, replaceable } from './replacement.ts';
import { anything } from './workload.ts';

/** Now and then, one disk at a time, and only while a failover is still possible. */
function diskLosses(world: World): readonly Event[] {
  const replicas = replicasOf(world);
  const isRecovered = (node: string): boolean => {
    const replica = world.nodes.get(node)?.state as Replica | undefined;
    return replica !== undefined && replica.recoveryId === undefined;
  };
  if (world.time % 8 !== 0 || primariesOf(world).length >= epochMaxOf(world)) return [];
  return replicas.every(isRecovered) ? replicas.map(loseDisk) : [];
}

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      replicas: fc.constantFrom(3, 4, 5),
      mode: fc.constantFrom('semi-synchronous', 'semi-synchronous', 'synchronous'),
      logMax: fc.constantFrom(1, 2, 1000),
      losesDisks: fc.boolean(),
    }),
  scope({ replicas: count, mode, logMax, losesDisks }) {
    const replicas = nodeNames('n', count);
    const clients = ['alice', 'bob', 'carol'];
    const calls = anything();
    return {
      protocol: replaceable({ replicas, clients, mode, logMax, epochMax: 8, numbersAtOnce: 3 }),
      workload: (world: World) => [...calls(world), ...(losesDisks ? diskLosses(world) : [])],
      constants: { Replica: new Set(replicas), Mode: mode },
    };
  },
  histories: 36,
});
