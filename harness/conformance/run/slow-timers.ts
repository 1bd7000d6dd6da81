/** Continues a run whose settling ended before a slow timer was due. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import type { Settled, SettleOptions } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import type { SettlingRun } from './settle-down.ts';

/** Each slow timer fires up to this many times before a run counts as stuck. */
const slowRounds = 3;
/** On a clock, the wait for slow timers may take this many times the events of settling. */
const waitFactor = 10;

interface Waiting {
  /** The periods of settling so far. The run adds to them. */
  readonly settlings: readonly Settled[];
  readonly down: readonly NodeId[] | undefined;
  /** Whether the model's `settled` is still false, or a fair action is still owed. */
  readonly isLate: () => boolean;
}

/**
 * Frequent timers can use up the events of settling before a slow one, such as a retry, is due.
 * That says nothing against the protocol, so the slow timers fire and settling continues. Without a
 * clock they fire at once. Returns the reason why the run is undecided, if a slow timer never
 * became due.
 */
export function awaitSlowTimers(
  run: SettlingRun,
  { settlings, down = [], isLate }: Waiting,
): string | undefined {
  for (let round = 0; round < slowRounds && run.found === undefined; round++) {
    const lastSettling = settlings.at(-1);
    if (lastSettling?.end !== 'unfinished') break;
    const slowTimers = slowTimersOf(lastSettling);
    if (slowTimers.length === 0 || !isLate()) break;
    if (run.world.clock === undefined) fireAtOnce(run, slowTimers);
    else {
      const eventsMax = waitFactor * lastSettling.steps.length;
      const waiting = settleUntilFired(run, slowTimers, { down, eventsMax });
      if (waiting !== undefined && run.found === undefined && isLate())
        return `settling ended before the timer ${JSON.stringify(waiting.timer)} of ${waiting.node} was due; raise settleEventsMax`;
    }
    if (run.found === undefined) run.settle({ down });
  }
  return undefined;
}

type Timer = Extract<Event, { type: 'timer' }>;

function fireAtOnce(run: SettlingRun, timers: readonly Timer[]): void {
  for (const timer of timers) if (run.found === undefined) run.take(timer);
}

/** On a clock, time must pass until the timers are due. Returns a timer that is still waiting. */
function settleUntilFired(
  run: SettlingRun,
  timers: readonly Timer[],
  options: SettleOptions,
): Timer | undefined {
  const start = run.world;
  // A timer whose due time has changed has fired, or has been cancelled or set again.
  const waitingTimerIn = (world: World): Timer | undefined =>
    timers.find((timer) => dueTimeOf(world, timer) === dueTimeOf(start, timer));
  run.settle({ ...options, until: (world) => waitingTimerIn(world) === undefined });
  return waitingTimerIn(run.world);
}

function dueTimeOf({ nodes }: World, { node, timer }: Timer): number | undefined {
  return nodes.get(node)?.clock?.due.get(timer);
}

/** The timers that stayed set throughout the second half of settling, while other timers fired. */
function slowTimersOf({ steps, world }: Settled): readonly Timer[] {
  const secondHalf = steps.slice(Math.floor(steps.length / 2));
  if (!secondHalf.some(({ event }) => event.type === 'timer')) return [];
  const wasSetAgain = (node: NodeId, timer: string): boolean =>
    secondHalf.some(
      (step) =>
        step.node === node &&
        step.effects.some((effect) => effect.kind === 'setTimer' && effect.timer === timer),
    );
  return [...world.nodes].flatMap(([node, { timers }]) =>
    [...timers.keys()]
      .filter((timer) => !wasSetAgain(node, timer))
      .map((timer): Timer => ({ type: 'timer', node, timer })),
  );
}
