/**
 * In a simulated run, timers fire at any time. A property that depends on clocks can be checked
 * only on runs that are also possible with steady clocks.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';

/**
 * A timing constraint between two steps, given by their indices: at least `ticks` apart if `least`
 * is set, otherwise at most.
 */
export interface Bound {
  readonly from: number;
  readonly to: number;
  readonly ticks: number;
  readonly least: boolean;
}

/**
 * A protocol's assumptions about timers. `least`: the timer never fires early. `most`: it fires
 * within `slowness` times its duration. `nothing`: no guarantee depends on it.
 */
export interface Clocks {
  readonly tells: (node: NodeId, timer: string) => 'least' | 'most' | 'nothing';
  /** With `Infinity`, a process may sleep for as long as it likes. */
  readonly slowness: number;
}

/**
 * Whether the steps can be given times, in their order, so that no timer fires too early or too
 * late. The constraints are solved with the Bellman-Ford algorithm.
 *
 * @param steps The steps of a finished run.
 * @param clocks The assumptions about each timer.
 * @param more Further constraints, such as a bound on a message's delay.
 */
export function couldBeSteady(
  steps: readonly Applied[],
  clocks: Clocks,
  more: readonly Bound[] = [],
): boolean {
  const bounds = [...boundsOf(steps, clocks), ...more];
  const times = steps.map(() => 0);
  const push = (step: number, time: number): boolean => {
    if ((times[step] as number) >= time) return false;
    times[step] = time;
    return true;
  };
  for (let round = 0; round <= steps.length; round++) {
    let pushed = false;
    for (const { from, to, ticks, least } of bounds) {
      const start = times[from] as number;
      const end = times[to] as number;
      if (least ? push(to, start + ticks) : push(from, end - ticks)) pushed = true;
    }
    if (!pushed) return true;
  }
  return false;
}

interface Running {
  readonly node: NodeId;
  readonly timer: string;
  readonly ticks: number;
  readonly from: number;
}

function boundsOf(steps: readonly Applied[], { tells, slowness }: Clocks): readonly Bound[] {
  const bounds: Bound[] = [];
  const hasDeadline = ({ node, timer }: Running): boolean => tells(node, timer) === 'most';
  // A timer that was set before the first step may be almost over, so it gives no lower bound.
  let running: readonly Running[] = runningBefore(steps).filter(hasDeadline);
  for (const [to, step] of steps.entries()) {
    const { event, node } = step;
    if (to > 0) bounds.push({ from: to - 1, to, ticks: 0, least: true });
    for (const set of running)
      if (hasDeadline(set))
        bounds.push({ from: set.from, to, ticks: set.ticks * slowness, least: false });
    if (event.type === 'timer') {
      const fired = running.find((set) => set.node === node && set.timer === event.timer);
      if (fired && tells(node, event.timer) === 'least') bounds.push({ ...fired, to, least: true });
    }
    running = runningAfter(running, step, to, tells);
  }
  return bounds;
}

/** The timers that run after the step with this index, as far as a guarantee depends on them. */
function runningAfter(
  before: readonly Running[],
  { event, node, effects, after }: Applied,
  index: number,
  tells: Clocks['tells'],
): readonly Running[] {
  let running = before;
  const stop = (timer: string) => {
    running = running.filter((set) => set.node !== node || set.timer !== timer);
  };
  if (event.type === 'timer') stop(event.timer);
  for (const effect of effects) {
    if (effect.kind !== 'setTimer' && effect.kind !== 'cancelTimer') continue;
    if (tells(node, effect.timer) === 'nothing') continue;
    stop(effect.timer);
    if (effect.kind === 'setTimer') running = [...running, { ...effect, node, from: index }];
  }
  return running.filter((set) => after.nodes.get(set.node)?.up === true);
}

function runningBefore([first]: readonly Applied[]): readonly Running[] {
  return [...(first?.before.nodes ?? [])].flatMap(([node, { timers }]) =>
    [...timers].map(([timer, ticks]) => ({ node, timer, ticks, from: 0 })),
  );
}
