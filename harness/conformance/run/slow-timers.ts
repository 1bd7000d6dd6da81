/** Continues a run whose settling ended before a slow timer was due. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import type { Settled } from '../../simulation/settle.ts';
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
  /** Whether `settled` is false now. */
  readonly isLate: () => boolean;
}

/**
 * Frequent timers can use up the events of settling before a slow one, such as a retry, is due.
 * That says nothing against the protocol, so the slow timers fire and settling continues. Without a
 * clock they fire at once. Returns the reason why the run is undecided, if one was never due.
 */
export function awaitSlowTimers(
  run: SettlingRun,
  { settlings, down = [], isLate }: Waiting,
): string | undefined {
  for (let round = 0; round < slowRounds && run.found === undefined; round++) {
    const last = settlings.at(-1);
    const slow = last?.end === 'unfinished' ? slowTimersOf(last) : [];
    if (last === undefined || slow.length === 0 || !isLate()) break;
    if (run.world.clock === undefined) {
      for (const timer of slow) if (run.found === undefined) run.take(timer);
    } else {
      const begun = run.world;
      const waits = (world: World): Timer | undefined =>
        slow.find((timer) => dueIn(world, timer) === dueIn(begun, timer));
      run.settle({ down, eventsMax: waitFactor * last.steps.length, until: (now) => !waits(now) });
      const timer = waits(run.world);
      if (timer !== undefined && run.found === undefined && isLate())
        return `settling ended before the timer ${JSON.stringify(timer.timer)} of ${timer.node} was due; raise settleEventsMax`;
    }
    if (run.found === undefined) run.settle({ down });
  }
  return undefined;
}

type Timer = Extract<Event, { type: 'timer' }>;

function dueIn({ nodes }: World, { node, timer }: Timer): number | undefined {
  return nodes.get(node)?.clock?.due.get(timer);
}

/** The timers that stayed set throughout the second half of settling, while others fired. */
function slowTimersOf({ steps, world }: Settled): readonly Timer[] {
  const late = steps.slice(steps.length >> 1);
  if (!late.some(({ event }) => event.type === 'timer')) return [];
  const wasSet = (node: NodeId, timer: string): boolean =>
    late.some(
      (step) =>
        step.node === node &&
        step.effects.some((effect) => effect.kind === 'setTimer' && effect.timer === timer),
    );
  return [...world.nodes].flatMap(([node, { timers }]) =>
    [...timers.keys()]
      .filter((timer) => !wasSet(node, timer))
      .map((timer): Timer => ({ type: 'timer', node, timer })),
  );
}
