/**
 * The heartbeat detector's part of the soak: its options, and its completeness and accuracy under
 * lasting faults.
 */
import type { NodeId, SoakCheck, SoakView } from 'lockstep/model';
import type { Observer, Peer } from '../../impl/failure-detector/heartbeat-detector.ts';

export const heartbeatOptions = {
  intervalTicks: 5,
  threshold: 8,
  samplesMax: 4,
  deviationMinTicks: 1,
  marginTicks: 2,
} as const;
const { intervalTicks, samplesMax, deviationMinTicks } = heartbeatOptions;

export interface Memory {
  /** The last time without a lasting fault. */
  healthyAt: number;
}

/** How long the lasting fault has lasted, or 0. */
export function faultTicks({ faulty, now, memory }: SoakView<unknown, Memory>): number {
  if (faulty.length === 0) memory.healthyAt = now;
  return now - memory.healthyAt;
}

/** Checks run this often, so a fault may have begun that much later than `faultTicks` says. */
const checkTicks = 5;
const delayTicks = 1;
/** After this time the sliding window has only intervals without faults. */
const windowTicks = (samplesMax + 2) * intervalTicks + checkTicks;

/**
 * Phi reaches 8 within six standard deviations, and a deviation is at most half of the longest
 * interval.
 */
function timeoutMax({ intervals, margin }: Peer): number {
  const longest = Math.max(...intervals);
  return longest + 6 * Math.max(deviationMinTicks, longest / 2) + margin;
}

/** Whether this holds of each peer of each observer that has no lasting fault. */
function ofEachPeer(view: SoakView, holds: (peer: Peer, isFaulty: boolean) => boolean): boolean {
  const isFaulty = (node: NodeId): boolean => view.faulty.includes(node);
  return view.protocol.nodes.every((node) => {
    const peers = isFaulty(node) ? undefined : view.state<Partial<Observer>>(node)?.peers;
    return [...(peers ?? [])].every(([other, peer]) => holds(peer, isFaulty(other)));
  });
}

export const heartbeatChecks: readonly SoakCheck<unknown, Memory>[] = [
  {
    name: 'a failed node is suspected within the timeout of its heartbeats',
    at: 'always',
    holds(view) {
      const silence = faultTicks(view) - checkTicks - delayTicks;
      return ofEachPeer(
        view,
        (peer, isFaulty) => !isFaulty || peer.isSuspected || silence <= timeoutMax(peer),
      );
    },
  },
  {
    name: 'the failure of one node makes no other node a suspect',
    at: 'always',
    holds: (view) =>
      faultTicks(view) <= windowTicks ||
      ofEachPeer(view, (peer, isFaulty) => isFaulty || !peer.isSuspected),
  },
  {
    name: 'without faults, the next heartbeat ends every suspicion',
    withinTicks: intervalTicks + delayTicks + checkTicks,
    holds: (view) => ofEachPeer(view, ({ isSuspected }) => !isSuspected),
  },
];
