/**
 * The settings of random histories: the manager is Raft or the single server, and every limit
 * varies.
 */
import { defineSettings, nodeNames, similarNames, usualFaults, type World } from 'lockstep/model';
import { fixed, protocolFor } from './cluster.ts';

/**
 * Raft needs more events for a command, and a clock to keep its leader. A server with a rotten log
 * halts, which Raft's model covers.
 */
const onRaft = {
  faults: [...usualFaults, 'torn write'],
  clock: { share: 1 },
  eventsMax: 600,
} as const;

export const settings = defineSettings({
  keptOptions: ['deadScans', 'graceScans', 'scanExtents'],
  histories: 30,
  draw: (fc) =>
    fc.record({
      raftServers: fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 3),
      custodianCount: fc.constantFrom(1, 2),
      copies: fc.constantFrom(2, 3, 2, 1),
      spares: fc.constantFrom(1, 2, 1, 0),
      blockBytes: fc.constantFrom(2, 4, 64),
      extentBlocks: fc.constantFrom(1, 3),
      attemptsMax: fc.constantFrom(5, 2, 1),
      storageTicks: fc.constantFrom(7, 13),
      scanExtents: fc.constantFrom(256, 1, 2),
      deadScans: fc.constantFrom(1, 3),
      graceScans: fc.constantFrom(1, 2),
      keys: similarNames(fc, 3, { separators: ' /' }),
    }),
  scope({ keys: _, spares, ...drawn }) {
    const { copies, raftServers } = drawn;
    const cluster = { ...fixed, ...drawn, nodeCount: copies + spares };
    return {
      protocol: protocolFor(cluster),
      constants: { Node: new Set(nodeNames('e', cluster.nodeCount)), Copies: copies },
      ...(raftServers > 0 ? onRaft : {}),
      diskFaultsMax: copies - 1,
      survives: [raftServers === 3 ? ['m1', 'e2'] : ['e1'], ['custodian']].slice(
        spares > 0 && copies > 1 ? 0 : 1,
      ),
    };
  },
});

export const keysOf = (world: World): readonly string[] =>
  settings.of(world)?.keys ?? ['photo', 'photo/1', ''];
