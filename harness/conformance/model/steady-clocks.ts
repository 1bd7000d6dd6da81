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
  // Of a timer that was set before the first step, nobody knows how much is over.
  let running = runningBefore(steps).filter((one) => tells(one.node, one.timer) === 'most');
  for (const [to, { event, node, effects, after }] of steps.entries()) {
    if (to > 0) bounds.push({ from: to - 1, to, ticks: 0, least: true });
    for (const { from, ticks, ...one } of running)
      if (tells(one.node, one.timer) === 'most')
        bounds.push({ from, to, ticks: ticks * slowness, least: false });
    const end = (timer: string) => {
      running = running.filter((one) => one.node !== node || one.timer !== timer);
    };
    if (event.type === 'timer') {
      const fired = running.find((one) => one.node === node && one.timer === event.timer);
      if (fired && tells(node, event.timer) === 'least') bounds.push({ ...fired, to, least: true });
      end(event.timer);
    }
    for (const effect of effects) {
      if (effect.kind !== 'setTimer' && effect.kind !== 'cancelTimer') continue;
      if (tells(node, effect.timer) === 'nothing') continue;
      end(effect.timer);
      if (effect.kind === 'setTimer') running = [...running, { ...effect, node, from: to }];
    }
    running = running.filter((one) => after.nodes.get(one.node)?.up === true);
  }
  return bounds;
}

function runningBefore([first]: readonly Applied[]): readonly Running[] {
  return [...(first?.before.nodes ?? [])].flatMap(([node, { timers }]) =>
    [...timers].map(([timer, ticks]) => ({ node, timer, ticks, from: 0 })),
  );
}
