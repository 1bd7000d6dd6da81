/**
 * The soak, always on Raft: blobs are overwritten without end while extent nodes, managers and the
 * custodian fail.
 */
import { crash, defineSoak, nodeNames, restart, usualFaults } from 'lockstep/model';
import { blobStore } from '../../impl/blob-store/blob-store.ts';
import type { MessageOf } from '../../impl/blob-store/message.ts';
import { nextId } from '../../impl/blob-store/stream-manager.ts';
import { type Cluster, clients, fixed, protocolFor } from './cluster.ts';
import { extentsIn, newestStore } from './metadata.ts';
import { unfinishedWork } from './settled.ts';

type Setting = Pick<
  Cluster,
  | 'copies'
  | 'extentBlocks'
  | 'storageTicks'
  | 'scanTicks'
  | 'scanExtents'
  | 'deadScans'
  | 'graceScans'
>;

const hotKey = 'a';
const keys = [hotKey, 'a/b', 'b'];
const managers = nodeNames('m', 3);
const extentNodes = nodeNames('e', 4);
const storageTicksMax = 12;

const clusterFor = (setting: Setting): Cluster => ({
  ...fixed,
  ...setting,
  raftServers: 3,
  blockBytes: 4,
  attemptsMax: 6,
});

/** Raft's longest election timeout, and the retry interval of its client. */
const electionTicks = 40;
const retryTicks = 60;

/**
 * A command takes four messages and two syncs of up to two steps, and an append two messages and
 * two syncs.
 */
const commandTicks = 8;
const appendTicks = 4;

/** A pause, and a put of two blocks that needs a new extent. */
const operationTicks = 6 + 2 * commandTicks + 2 * appendTicks;

/** As in Raft's soak, and the operation itself. */
const managerTicks = 3 * electionTicks + 3 * retryTicks + operationTicks;

/** Two timeouts and a new extent. */
const extentNodeTicks = 2 * storageTicksMax + commandTicks + appendTicks + operationTicks;

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      copies: fc.constantFrom(3, 2),
      extentBlocks: fc.constantFrom(3, 5),
      storageTicks: fc.constantFrom(8, storageTicksMax),
      scanTicks: fc.constantFrom(15, 19),
      scanExtents: fc.constantFrom(256, 6),
      deadScans: fc.constantFrom(2, 3),
      graceScans: fc.constantFrom(2, 3),
    }),
  cluster: (setting) => protocolFor(clusterFor(setting)),
  thinkTicks: [2, 6],
  load({ random, sequence }) {
    const key = random.chance(0.5) ? hotKey : random.pick(keys);
    // Both blocks name the version, so a mixture of two versions is a value that was never put.
    const value = sequence.toString(36).padEnd(4, '.').repeat(2);
    if (random.chance(0.5)) return { type: 'put', key, value };
    return random.pick([
      { type: 'get', key },
      { type: 'get', key },
      { type: 'delete', key },
      { type: 'list', prefix: 'a', limit: 2 },
    ]);
  },
  // The managers are not `crashable`, which keeps bit rot away from their logs.
  operator({ phase, random }) {
    if (phase !== 'transient faults' || !random.chance(0.04)) return [];
    const manager = random.pick(managers);
    return [crash(manager), restart(manager)];
  },
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  faults: {
    kinds: [...usualFaults, 'bit rot'],
    crashable: [...extentNodes, 'custodian', ...clients],
    diskFaultsMax: 1,
  },
  survives: [
    {
      kind: 'node down',
      name: 'extent node down',
      among: extentNodes,
      failoverTicks: extentNodeTicks,
    },
    { kind: 'node down', name: 'manager down', among: managers },
    { kind: 'outbound partition', among: extentNodes, failoverTicks: extentNodeTicks },
    {
      kind: 'node down',
      name: 'custodian down',
      among: ['custodian'],
      failoverTicks: operationTicks,
      ticks: 100,
    },
    {
      // Its downloads fail halfway, and are retried while the other client overwrites the blob.
      name: 'one front end cannot read every other block',
      among: clients,
      failoverTicks: operationTicks,
      blocks: (message, target) =>
        message.dest === target &&
        message.type === 'Block' &&
        (message as MessageOf<'Block'>).index % 2 === 1,
    },
  ],
  recoversFrom: ['network outage'],
  runs: 7,
  ticks: 300,
  settleTicks: 400,
  stress: { extended: true, build: blobStore },
  growth: { 'stored data': { bytes: 1, why: 'the custodian surveys all extents' } },
  bounds: {
    starvationTicks: operationTicks,
    failoverTicks: managerTicks,
    recoveryTicks: managerTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'every extent is open or referenced, its replicas agree, and no node keeps a collected one',
      at: 'rest',
      holds: ({ world }) => unfinishedWork(world) ?? true,
    },
    {
      name: 'every extent node gets new extents, also after it was suspected',
      withinTicks: 400,
      holds({ world }) {
        const store = newestStore(world);
        const recent = extentsIn(store).filter(
          ({ id }) => id >= nextId(store) - extentNodes.length,
        );
        return (
          recent.length < extentNodes.length ||
          extentNodes.every((node) => recent.some(({ replicas }) => replicas.includes(node)))
        );
      },
    },
  ],
});
