/**
 * How the cost of a write grows with the stored data. Each store runs as `lockstep run` configures
 * it, in this process, and each write has a new key. The cost at n keys is the processor time of
 * all nodes for the writes from n/2 to n, divided by their number, so it includes timers,
 * compaction and garbage collection.
 */
import type { Model } from '../../../harness/conformance/model/model.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { NodeId, Protocol } from '../../../impl/protocol.ts';
import { writeAheadLog } from '../../../impl/write-ahead-log/write-ahead-log.ts';
import { InProcessCluster } from './in-process-cluster.ts';
import { median } from './timed.ts';

interface Workload {
  /** The default is the protocol of `lockstep run`. */
  protocol?(keys: number): Protocol;
  operation(key: string, value: string): unknown;
  /** Whether the model's operator has to act before the first write. */
  readonly needsOperator?: true;
  /** The default is 0.1. */
  readonly ticksPerWrite?: number;
}

const put = (key: string, value: string) => ({ type: 'put', key, value });
const transaction = (key: string, value: string) => ({ accesses: [{ type: 'write', key, value }] });

const workloads: Readonly<Record<string, Workload>> = {
  raft: { operation: put },
  paxos: { operation: put, needsOperator: true },
  'write-ahead-log': {
    // Its pages are fixed at the start, so it gets one for each key.
    protocol: (keys) =>
      writeAheadLog({
        pages: Array.from({ length: keys }, (_, index) => keyAt(index)),
        clients: ['alice'],
        segments: 4,
        segmentFrames: keys + 1,
      }),
    operation: (key, value) => ({ type: 'write', values: { [key]: value } }),
  },
  'chain-replication': { operation: put },
  'primary-backup': { operation: put },
  'read-consistency': { operation: put },
  'dynamo-store': { operation: (key, value) => ({ ...put(key, value), strong: true }) },
  'snapshot-isolation': { operation: transaction, needsOperator: true },
  'two-phase-locking': { operation: transaction },
  // A tenant has room for six messages, so consumers need time to work.
  'message-broker': {
    operation: (group, body) => ({ type: 'send', queue: 'jobs', tenant: 'noisy', group, body }),
    ticksPerWrite: 6,
  },
  crdts: {
    operation: (elem) => ({ type: 'update', object: 'labels', update: { type: 'add', elem } }),
    needsOperator: true,
  },
};

export const growthStores: readonly string[] = Object.keys(workloads);
export const smallKeys = 1000;
/** The cost of a write in the large store may be this many times its cost in the small one. */
export const growthRatioMax = 3;

export interface WriteCost {
  readonly millis: number;
  readonly writtenBytes: number;
}

/**
 * The small store is filled five times and the median counts, since the first runs also pay for
 * compilation.
 */
export async function measureGrowth(
  name: string,
  largeKeys: number,
): Promise<{ readonly small: WriteCost; readonly large: WriteCost }> {
  const { model }: { model: Model } = await import(`../../../models/${name}/model.ts`);
  const workload = workloads[name] as Workload;
  const runs = Array.from({ length: 5 }, () => costAt(smallKeys, model, workload));
  const millis = median(runs.map((run) => run.millis));
  const small = { millis, writtenBytes: median(runs.map((run) => run.writtenBytes)) };
  return { small, large: costAt(largeKeys, model, workload) };
}

function costAt(keys: number, model: Model, workload: Workload): WriteCost {
  const protocol = workload.protocol?.(keys) ?? model.run?.protocol?.() ?? model.replay.protocol;
  const cluster = new InProcessCluster(protocol);
  const world = { protocol, nodes: cluster.nodes, history: [], time: 0 } as unknown as World;
  for (const event of (workload.needsOperator && model.run?.operator?.(world)) || [])
    if (event.type === 'input')
      cluster.run(event.node, (program, state) => program.input?.(state, event.input));
  for (let tick = 0; tick < 100; tick++) cluster.advance(1);
  const client = protocol.clients[0] as NodeId;
  const half = Math.floor(keys / 2);
  for (let index = 0; index < half; index++) write(cluster, client, workload, index);
  const start = process.cpuUsage();
  const bytesBefore = cluster.writtenBytes;
  for (let index = half; index < keys; index++) write(cluster, client, workload, index);
  const { user, system } = process.cpuUsage(start);
  return {
    millis: (user + system) / 1000 / (keys - half),
    writtenBytes: (cluster.writtenBytes - bytesBefore) / (keys - half),
  };
}

/** Keys arrive in no particular order, as users' keys do. */
function keyAt(index: number): string {
  return `k${(Math.imul(index, 0x9e3779b1) >>> 0).toString(36)}`;
}

function write(cluster: InProcessCluster, client: NodeId, workload: Workload, index: number): void {
  const operation = workload.operation(keyAt(index), `value ${index}`);
  cluster.run(client, (program, state) => program.call?.(state, operation));
  for (let waited = 0; cluster.outcome === undefined && waited < 1000; waited++) cluster.advance(1);
  if (cluster.outcome?.type !== 'ok')
    throw new Error(`write ${index} did not succeed: ${JSON.stringify(cluster.outcome)}`);
  cluster.outcome = undefined;
  for (let left = workload.ticksPerWrite ?? 0.1; left > 0; left--)
    cluster.advance(Math.min(1, left));
}
