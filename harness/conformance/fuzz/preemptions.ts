/**
 * Runs with one preemption, as in context-bounded testing: calls run one at a time, except that one
 * is stopped at some step while other clients complete theirs. Phases seldom get there if an
 * operation takes many rounds, because they also disturb the calls before and after it.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { enabledTimers } from '../../simulation/enabled.ts';
import { openOperation } from '../../simulation/history.ts';
import type { World } from '../../simulation/world.ts';
import type { Random } from '../run/random.ts';
import { type Cut, isolating, noCut } from './cuts.ts';
import type { Explorer, Outcome } from './explorer.ts';
import { read } from './final-reads.ts';
import { odds } from './odds.ts';
import type { Place, Walk } from './walk.ts';

/** The steps of one call at which it is stopped, each in a walk of its own. */
const stopsMax = 6;

/** An endless series of walks. They use no corpus. */
export function* preemptions(explorer: Explorer, random: Random): Generator<Outcome, never> {
  const outcomeOf = (walk: Walk): Outcome => ({
    kind: explorer.isSuspect(walk) ? 'suspect' : 'known',
    trail: walk.place().trail,
  });
  for (;;) {
    const walk = explorer.walkFrom(explorer.start, false);
    for (let calls = random.below(4); calls > 0; calls--) complete(walk, random, noCut);
    const client = begin(walk, random, random.pick(['reads', 'writes'] as const));
    const stops: Place[] = [];
    const isDone = (world: World): boolean => {
      if (client === undefined || !openOperation(world, client)) return true;
      stops.push(walk.place());
      return false;
    };
    walk.proceed(isDone, walk.callEventsMax);
    yield outcomeOf(walk);
    for (const stop of random.shuffled(stops).slice(0, stopsMax)) {
      const branch = explorer.walkFrom(stop, false);
      overtake(branch, random, client as NodeId);
      yield outcomeOf(branch);
    }
  }
}

/**
 * Other clients complete their calls. The client's own call resumes, possibly after timeouts, and a
 * read follows.
 */
function overtake(walk: Walk, random: Random, client: NodeId): void {
  const cut = isolating([client]);
  if (random.chance(odds.delayPreempted)) walk.delay();
  for (let calls = random.pick([1, 1, 2]); calls > 0; calls--) complete(walk, random, cut);
  for (let timeouts = random.pick([0, 1, 3, 5]); timeouts > 0; timeouts--) {
    walk.delay();
    const timers = enabledTimers(walk.world, walk.scope);
    walk.take(random.pick(timers.filter(({ node }) => node === client)));
  }
  if (random.chance(odds.losePreempted)) walk.lose(walk.delayed);
  walk.isReleased = () => true;
  if (walk.proceed((world) => !openOperation(world, client), walk.callEventsMax))
    read(walk, random);
}

/** Makes a call, and returns its client. */
function begin(walk: Walk, { pick }: Random, preferred?: 'reads' | 'writes'): NodeId | undefined {
  return walk.take(pick(walk.offers(preferred).filter(({ type }) => type === 'call')))?.node;
}

function complete(walk: Walk, random: Random, cut: Cut): void {
  const client = begin(walk, random, random.chance(odds.otherCallWrites) ? 'writes' : undefined);
  if (client !== undefined)
    walk.proceed((world) => !openOperation(world, client), walk.callEventsMax, { cut });
}
