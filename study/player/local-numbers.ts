/**
 * JavaScript engines differ in the last digit of functions such as `Math.pow`. An event names a
 * message by its content, so a run that was recorded in Node could lose a delivery in the browser.
 */
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { apply } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { World } from '../../harness/simulation/world.ts';

const rounded = (data: unknown): string =>
  JSON.stringify(data, (_, each) =>
    typeof each === 'number' && !Number.isInteger(each) ? each.toPrecision(10) : each,
  );

/** The events, with each message replaced by the one in flight that equals it to ten digits. */
export function withLocalNumbers(initial: World, events: readonly Event[]): readonly Event[] {
  if (!/\d\.\d{10}/.test(JSON.stringify(events))) return events;
  let world = initial;
  return events.map((given) => {
    const wanted = 'message' in given ? rounded(given.message) : undefined;
    const message = world.network.inFlight.find((each) => rounded(each) === wanted);
    const event = message !== undefined && 'message' in given ? { ...given, message } : given;
    orThrown(() => {
      world = apply(world, event) ?? world;
      return undefined;
    });
    return event;
  });
}
