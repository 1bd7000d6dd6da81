/** Faults that do not stop a node: pauses and network partitions. */
import type { NodeId } from '../../impl/protocol.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { pause } from './load.ts';
import { between, oneOf } from './schedule.ts';

const pausedMillis = [50, 1_500] as const;
const cutOffMillis = [100, 2_000] as const;

/**
 * Whether pauses may be injected. A protocol that relies on clocks is checked by a condition that
 * inspects timers, and a real run records none, so a failure could not be attributed to the pause.
 * An object must be correct whatever the clocks do.
 */
export function toleratesPauses({ model }: Cluster): boolean {
  return (
    model.object !== undefined && model.condition === undefined && process.platform !== 'win32'
  );
}

/** Whether partitions may be injected. Links that the model assumes lossless are never cut. */
export function toleratesPartitions({ model, protocol }: Cluster): boolean {
  const { faults, options } = model.replay;
  const [first = '', second = ''] = protocol.nodes;
  return faults.includes('partition') && options.link?.(first, second, '').lossy !== false;
}

/** Each function resolves after its fault has healed. */
export const transientFaults = {
  async paused(cluster: Cluster, node: NodeId): Promise<void> {
    const member = cluster.members.get(node);
    member?.pause();
    await pause(between(pausedMillis));
    member?.resume();
  },

  /** Blocks messages from the node, to it, or both. */
  async cutOff({ members, protocol }: Cluster, node: NodeId): Promise<void> {
    const way = oneOf(['from', 'to', 'both']);
    for (const member of members.values()) {
      const isIt = member.self === node;
      const nodes = isIt ? protocol.nodes : [node];
      if (way !== (isIt ? 'to' : 'from')) member.send({ kind: 'cut off', nodes });
    }
    await pause(between(cutOffMillis));
    for (const member of members.values()) member.send({ kind: 'cut off', nodes: [] });
  },
};
