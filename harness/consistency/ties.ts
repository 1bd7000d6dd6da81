/**
 * Breaks timestamp ties caused by a coarse clock. Between processes a tie counts as concurrent.
 * Within a process the order is known: the next operation began after the previous one, and every
 * operation takes some time. Positions are spread between two clock ticks to express that.
 */
import type { History, Operation } from './history.ts';
import { byInvocation } from './validate.ts';

export interface Untied {
  readonly history: History;
  /**
   * Set if two processes both had ties in one tick, so that `history` had to choose an order
   * between them. `loose` imposes no order within a tick, so a violation in it is certain whatever
   * the choice.
   */
  readonly loose?: History;
}

/** Returns the history unchanged if it has no ties. */
export function untied(history: History): Untied {
  const ties = tiesOf(history);
  if (ties.length === 0) return { history };
  const ticks = new Map<number, { links: number; readonly process: string }>();
  const starts = new Map<number, number>();
  const ends = new Map<number, number>();
  let isChosen = false;
  for (const { before, after, at } of ties) {
    if (before === undefined) continue;
    const { process } = history[after]!;
    const tick = ticks.get(at) ?? { links: 0, process };
    if (tick.process !== process) isChosen = true;
    tick.links++;
    ticks.set(at, tick);
    ends.set(before, 2 * tick.links - 1);
    starts.set(after, 2 * tick.links);
  }
  const most = Math.max(0, ...new Set([...ticks.values()].map(({ links }) => links)));
  const clock = clockOf(history, 2 * most + 2);
  if (clock === undefined) return { history };
  const last = 2 * most + 1;
  const spread = (start: (index: number) => number, end: (index: number) => number) =>
    history.map(
      (operation, index): Operation => ({
        ...operation,
        invoke: clock(operation.invoke, start(index)),
        return: clock(operation.return, end(index)),
      }),
    );
  const strict = spread(
    (index) => starts.get(index) ?? 0,
    (index) => ends.get(index) ?? last,
  );
  if (!isChosen) return { history: strict };
  return {
    history: strict,
    loose: spread(
      () => 0,
      () => last,
    ),
  };
}

/**
 * An operation that takes no time, or one that begins when the one `before` it in its process ends.
 */
interface Tie {
  readonly before?: number;
  readonly after: number;
  readonly at: number;
}

function tiesOf(history: History): Tie[] {
  const ties: Tie[] = [];
  const latest = new Map<string, number>();
  const order = byInvocation(history);
  const inTurn = order.some((index, at) => at > 0 && isSwapped(history, order[at - 1]!, index))
    ? order.toSorted((a, b) => turn(history[a]!, history[b]!) || a - b)
    : order;
  for (const index of inTurn) {
    const { process, invoke, return: returned } = history[index]!;
    const before = latest.get(process);
    if (before !== undefined && endOf(history[before]!) === invoke)
      ties.push({ before, after: index, at: invoke });
    else if (returned === invoke) ties.push({ after: index, at: invoke });
    latest.set(process, index);
  }
  return ties;
}

/** The next operation may begin at any time after one of unknown outcome began. */
const endOf = ({ outcome, invoke, return: returned }: Operation) =>
  outcome === 'info' ? invoke : returned;

const turn = (a: Operation, b: Operation) => a.invoke - b.invoke || endOf(a) - endOf(b);
const isSwapped = (history: History, a: number, b: number) => turn(history[a]!, history[b]!) > 0;

/**
 * Divides each tick into `parts` positions. Returns `undefined` if doubles of this magnitude are
 * too coarse for that.
 */
function clockOf(
  history: History,
  parts: number,
): ((time: number, part: number) => number) | undefined {
  const times = Float64Array.from(
    history.flatMap((one) => [one.invoke, endOf(one)]).filter(Number.isFinite),
  ).sort();
  const largest = Math.max(Math.abs(times[0]!), Math.abs(times.at(-1)!));
  let gap = Number.POSITIVE_INFINITY;
  for (let at = 1; at < times.length; at++) {
    const distance = times[at]! - times[at - 1]!;
    if (distance > 0 && distance < gap) gap = distance;
  }
  const step = (Number.isFinite(gap) ? gap : 1) / parts;
  if (step < largest * 8 * Number.EPSILON) return undefined;
  return (time, part) => time + part * step;
}
