/** Continues a run that has settled, so that its clients can read everything back. */
import { apply, type Event, openOperations, type World, work } from 'lockstep/model';

/** How many timeouts a call may need, and the longest wait for one. */
const timeoutsMax = 50;
const waitTicks = 1_000;
/**
 * Ends a call whose nodes exchange messages for ever. Each new message makes the next step slower.
 */
const eventsMax = 5_000;

const after = (world: World, events: readonly Event[]): World =>
  events.reduce((current, event) => apply(current, event) ?? current, world);

/** Every timer that may fire does, after a wait on a clock. */
function timeouts({ nodes, clock }: World): readonly Event[] {
  const timers = [...nodes].flatMap(([node, own]) =>
    [...own.timers.keys()].map((timer): Event => ({ type: 'timer', node, timer })),
  );
  return clock === undefined ? timers : [{ type: 'elapse', ticks: waitTicks }, ...timers];
}

/**
 * Makes the calls one after another, without faults. It stops at one that gets no answer, which
 * stays open.
 */
export function afterCalls(first: World, calls: readonly Event[]): World {
  const deliver = work(...[...first.nodes].flatMap(([node, { up }]) => (up ? [node] : [])));
  let world = first;
  for (const call of calls) {
    world = after(world, [call]);
    const deadline = world.time + eventsMax;
    for (let count = 0; ; count++) {
      world = after(world, deliver(world));
      if (openOperations(world).length === 0) break;
      if (count === timeoutsMax || world.time >= deadline) return world;
      world = after(world, timeouts(world));
    }
  }
  return world;
}
