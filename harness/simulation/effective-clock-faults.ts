/**
 * Decides which drifts, jumps and pauses of a run were effective. See `countFaults` for the
 * definitions.
 */
import type { NodeId } from '../../impl/protocol.ts';
import { type Applied, trial } from './apply.ts';
import { dueTime, exactRate, isPaused, trueTime } from './clock.ts';
import { nodeOfStep } from './enabled.ts';
import type { Fault } from './fault.ts';
import { sameData } from './same.ts';
import { withNode } from './step.ts';
import type { NodeClock, World } from './world.ts';

type Count = (fault: Fault) => void;

/**
 * Returns a function that takes each step of one run, and calls `injected` and `effective` once for
 * each fault.
 */
export function clockFaultCounter(injected: Count, effective: Count): (step: Applied) => void {
  /** The faults that have not been effective yet. */
  const drifts = new Set<NodeId>();
  const pauses = new Set<NodeId>();
  /** With the offset before the jump. */
  const jumps = new Map<NodeId, number>();

  /** A pause is effective once time passes while the paused node has something to handle. */
  function checkPauses({ before, after }: Applied): void {
    for (const node of pauses)
      if (isPaused(before, node) && hasWaitingInput(after, node) && pauses.delete(node))
        effective('pause');
  }

  /** A drift or a jump is effective once it changes a step of its node. */
  function checkClockOfNode(step: Applied): void {
    const { node } = step;
    if (drifts.has(node) && showsDrift(step) && drifts.delete(node)) effective('clock drift');
    const offset = jumps.get(node);
    if (offset !== undefined && differsWith(step, { offset }) && jumps.delete(node))
      effective('clock jump');
  }

  return (step) => {
    const { event, before, node } = step;
    if (before.clock === undefined) return;
    if (event.type === 'drift' && event.rate !== 1) {
      injected('clock drift');
      drifts.add(node);
    } else if (event.type === 'jump') {
      injected('clock jump');
      jumps.set(node, before.nodes.get(node)?.clock?.offset ?? 0);
    } else if (event.type === 'pause') {
      injected('pause');
      pauses.add(node);
    } else if (event.type === 'elapse') checkPauses(step);
    else if (nodeOfStep(event) !== undefined) checkClockOfNode(step);
  };
}

function hasWaitingInput(world: World, name: NodeId): boolean {
  const clock = world.nodes.get(name)?.clock;
  if (world.network.inFlight.some(({ dest }) => dest === name)) return true;
  return [...(clock?.due.keys() ?? [])].some(
    (timer) => clock !== undefined && dueTime(clock, timer) < trueTime(world),
  );
}

function showsDrift(step: Applied): boolean {
  const { event, before, node } = step;
  const clock = before.nodes.get(node)?.clock;
  if (clock === undefined) return false;
  if (event.type !== 'timer') return differsWith(step, { rate: exactRate });
  return dueTime(clock, event.timer) !== dueTime({ ...clock, rate: exactRate }, event.timer);
}

/** Whether the handler gives another result with this change to the node's clock. */
function differsWith({ event, before, node: name }: Applied, change: Partial<NodeClock>): boolean {
  const node = before.nodes.get(name);
  if (before.protocol.readsClock !== true || node?.clock === undefined) return false;
  const other = withNode(before, name, { ...node, clock: { ...node.clock, ...change } });
  return !sameData(trial(before, event), trial(other, event));
}
