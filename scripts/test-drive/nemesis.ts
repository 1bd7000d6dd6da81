/**
 * The nemesis, as in Jepsen: kills and restarts nodes, pauses or partitions them, and fails their
 * disks, while messages are lost, delayed or duplicated.
 */
import type { NodeId } from '../../impl/protocol.ts';
import { programThrew } from '../../impl/runtime/node.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type FaultRates, noFaults } from '../cluster/network-faults.ts';
import { neverCrashes } from '../cluster/run-scope.ts';
import { pause } from './load.ts';
import { FaultSchedule, type NemesisFault, oneOf } from './schedule.ts';
import { toleratesPartitions, toleratesPauses, transientFaults } from './transient-faults.ts';

const faultRates: FaultRates = { lost: 0.05, late: 0.1, doubled: 0.1 };
/** The minimum and maximum time between recovery and the next fault. */
const quietMillis = [100, 1_200] as const;
const downMillis = [0, 600] as const;
const pauseProbability = 0.3;
const partitionProbability = 0.25;
/**
 * The probability of a disk failure in place of a kill, and how long to wait for the node to write.
 */
const diskProbability = 0.3;
const writeMillis = 500;
/** The probability that a fault hits two nodes at once. */
const pairProbability = 0.25;

export interface Nemesis {
  /** The injected faults, with their positions in the history. */
  readonly faults: readonly NemesisFault[];
  /**
   * The errors of nodes that stopped unexpectedly. Their disks were not corrupted, so none should
   * stop.
   */
  readonly ended: readonly string[];
  /** Must be called when a node stops. */
  onEnd(node: NodeId, why: string): void;
  /** Injects faults until `end` is called. Afterwards every node is running. */
  inject(cluster: Cluster): Promise<void>;
  end(cluster: Cluster): void;
}

type TransientKind = keyof typeof transientFaults;

export function createNemesis(): Nemesis {
  const schedule = new FaultSchedule();
  const ended: string[] = [];
  const expected = new Map<NodeId, () => void>();
  const injectTransient = async (cluster: Cluster, node: NodeId, kind: TransientKind) => {
    const heal = schedule.begin(kind, node, () => cluster.position);
    await transientFaults[kind](cluster, node);
    heal();
  };
  const stop = async (cluster: Cluster, node: NodeId): Promise<void> => {
    const member = cluster.members.get(node);
    const gone = new Promise<void>((resolve) => expected.set(node, resolve));
    if (cluster.hasFaultyDisks && Math.random() < diskProbability) {
      member?.send({ kind: 'break disk' });
      await Promise.race([gone, pause(writeMillis)]);
    }
    // A node whose disk has failed stops by itself, if it has written anything since.
    const kind = member?.isUp === true ? 'killed' : 'diskFailed';
    const heal = schedule.begin(kind, node, () => cluster.position);
    if (member?.isUp === true) member.kill();
    await gone;
    await schedule.wait(downMillis);
    try {
      await cluster.start(node);
      cluster.setFaultRates(schedule.isOver ? noFaults : faultRates);
    } catch (error) {
      ended.push(`${node} failed to restart: ${(error as Error).message}`);
    }
    heal();
  };
  return {
    faults: schedule.faults,
    ended,
    onEnd(node, why) {
      const notify = expected.get(node);
      expected.delete(node);
      // An exception in the protocol code is a bug, whatever happened to its disk.
      if (notify === undefined || why.startsWith(programThrew))
        ended.push(`${node} stopped unexpectedly: ${why}`);
      notify?.();
    },
    async inject(cluster) {
      const tickets = weightedTargets(cluster);
      cluster.setFaultRates(faultRates);
      await schedule.run(quietMillis, async () => {
        if (cluster.isOver) return schedule.end();
        const up = tickets.filter((each) => cluster.members.get(each)?.isUp === true);
        const { kind, targets } = nextFault(cluster, up);
        await Promise.all(
          targets.map((node) =>
            kind === 'stop' ? stop(cluster, node) : injectTransient(cluster, node, kind),
          ),
        );
      });
    },
    end(cluster) {
      schedule.end();
      cluster.setFaultRates(noFaults);
    },
  };
}

/**
 * The nodes that may fail. Servers appear three times, because a client crash affects only one
 * operation.
 */
function weightedTargets({ model, protocol: { nodes, clients } }: Cluster): readonly NodeId[] {
  const immortal = neverCrashes(model);
  const mortal = nodes.filter((node) => !immortal.includes(node));
  const servers = mortal.filter((node) => !clients.includes(node));
  return [...mortal, ...servers, ...servers];
}

/** Chooses a fault that the model tolerates, and up to two of the running nodes for it. */
function nextFault(
  cluster: Cluster,
  up: readonly NodeId[],
): { readonly kind: TransientKind | 'stop'; readonly targets: readonly NodeId[] } {
  const first = oneOf(up);
  if (first !== undefined && toleratesPartitions(cluster) && Math.random() < partitionProbability)
    return { kind: 'cutOff', targets: [first] };
  const second =
    Math.random() < pairProbability ? oneOf(up.filter((node) => node !== first)) : undefined;
  const targets = [first, second].filter((node) => node !== undefined);
  const isPause = toleratesPauses(cluster) && Math.random() < pauseProbability;
  return { kind: isPause ? 'paused' : 'stop', targets };
}
