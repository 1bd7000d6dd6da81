/**
 * The settings of random histories: all modes, three to five servers, short logs, reassignments,
 * and lost disks.
 */
import { defineSettings, type Event, nodeNames, similarNames, type World } from 'lockstep/model';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { epochMaxOf, membershipOf, primariesOf, replicasOf } from './disk.ts';
import { laggingStore, safeStore } from './object.ts';
import { loseDisk, replaceable } from './replacement.ts';
import { anything, assign } from './workload.ts';

/**
 * One disk at a time, and only while a failover is still possible. No duplicate of an issued ID
 * outlives its disk.
 */
function diskLosses(world: World): readonly Event[] {
  const replicas = replicasOf(world);
  const isRecovered = (node: string): boolean => {
    const replica = world.nodes.get(node)?.state as Replica | undefined;
    return replica !== undefined && replica.recoveryId === undefined;
  };
  if (world.time % 8 !== 0 || primariesOf(world).length >= epochMaxOf(world)) return [];
  const hasId = (node: string): boolean =>
    world.network.inFlight.some(({ type, dest }) => type === 'DiskId' && dest === node);
  return replicas.every(isRecovered) ? replicas.filter((node) => !hasId(node)).map(loseDisk) : [];
}

/** Adds, removes or replaces replicas, the primary among them. */
function assignments(world: World): readonly Event[] {
  if (world.time % 4 !== 0 || membershipOf(world).version > 10) return [];
  const servers = replicasOf(world);
  const from = (world.time / 4) % servers.length;
  const rotated = [...servers.slice(from), ...servers.slice(0, from)];
  return [assign(...rotated), assign(...rotated.slice(0, 3)), assign(...rotated.slice(0, 2))];
}

const clusters = [
  { servers: 3, replicas: 3, mode: 'synchronous', minInSync: 2 },
  { servers: 3, replicas: 2, mode: 'synchronous', minInSync: 1 },
  { servers: 4, replicas: 3, mode: 'synchronous', minInSync: 2 },
  { servers: 3, replicas: 3, mode: 'synchronous' },
  { servers: 4, replicas: 3, mode: 'semi-synchronous' },
  { servers: 4, replicas: 4, mode: 'semi-synchronous' },
  { servers: 5, replicas: 5, mode: 'semi-synchronous' },
  { servers: 3, replicas: 3, mode: 'asynchronous', lagMax: 1 },
  { servers: 4, replicas: 3, mode: 'asynchronous', lagMax: 2 },
] as const;

export const settings = defineSettings({
  keptOptions: ['lagMax', 'epochMax'],
  draw: (fc) =>
    fc.record({
      cluster: fc.constantFrom(...clusters),
      logMax: fc.constantFrom(1, 2, 1000),
      asks: fc.constantFrom('one', 'everybody'),
      checksQuorum: fc.constantFrom(true, true, false),
      loss: fc.constantFrom(null, null, 'announced', 'unannounced', 'default'),
      keys: similarNames(fc, 2),
      // Stored settings may lack this field.
      resendMax: fc.constantFrom(undefined, 1),
    }),
  scope({ cluster, loss, keys, resendMax = 32, ...options }) {
    const servers = nodeNames('n', cluster.servers);
    const replicas = servers.slice(0, cluster.replicas);
    const standbys = servers.slice(cluster.replicas);
    const { mode, minInSync, lagMax = 1 } = { minInSync: undefined, lagMax: undefined, ...cluster };
    const clients = ['alice', 'bob', 'carol'];
    const calls = anything(undefined, keys);
    // The only member of an in-sync set cannot be recovered.
    const mayLoseDisks = loss !== null && minInSync !== 1;
    const needsAll = mode === 'synchronous' && minInSync !== 2;
    return {
      protocol: replaceable(
        {
          ...cluster,
          ...options,
          resendMax,
          replicas,
          standbys,
          clients,
          epochMax: 8,
          numbersAtOnce: 3,
        },
        loss ?? 'announced',
      ),
      workload: (world: World) => [
        ...calls(world),
        ...(mayLoseDisks ? diskLosses(world) : []),
        ...(standbys.length > 0 ? assignments(world) : []),
      ],
      object: mode === 'asynchronous' ? laggingStore(lagMax) : safeStore,
      survives: mayLoseDisks || needsAll || standbys.length > 0 ? [] : [['n1'], ['n2']],
      constants: {
        Replica: new Set(servers),
        Standby: new Set(standbys),
        Mode: mode,
        MaxLag: lagMax,
      },
    };
  },
  histories: 90,
});
