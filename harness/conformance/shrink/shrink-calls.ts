/**
 * Shrinking by dropping an earlier call or input. Events name a message by its content, and without the call the numbers in
 * later messages change. So a message that no longer exists is replaced by one of the same type, source and destination.
 */
import { apply, applyAll } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { candidates, indexOfMessage } from '../../simulation/network.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { World } from '../../simulation/world.ts';

/** Yields only the lists in which a message was replaced, since plain removal tries the others. `already` precedes `events`. */
export function* withoutOneCall(
  initial: World,
  already: readonly Event[],
  events: readonly Event[],
): Iterable<readonly Event[]> {
  for (const [index, { type }] of events.entries()) {
    if (type !== 'call' && type !== 'input') continue;
    const [before, after] = [events.slice(0, index), events.slice(index + 1)];
    const matched = rematched(applyAll(initial, [...already, ...before]).world, after);
    if (matched.some((event, at) => event !== after[at])) yield [...before, ...matched];
  }
}

function rematched(start: World, events: readonly Event[]): readonly Event[] {
  let world = start;
  return events.map((given) => {
    const event = withExistingMessage(world, given);
    try {
      world = apply(world, event) ?? world;
    } catch (error) {
      // The checked run decides whether this is the failure that is being shrunk.
      if (!(error instanceof ProgramError)) throw error;
    }
    return event;
  });
}

function withExistingMessage(world: World, event: Event): Event {
  if (!('message' in event) || indexOfMessage(candidates(world), event.message) >= 0) return event;
  const { type, source, dest } = event.message;
  const message = candidates(world).findLast(
    (each) => each.type === type && each.source === source && each.dest === dest,
  );
  return message === undefined ? event : { ...event, message };
}
