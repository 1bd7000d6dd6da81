/**
 * The moves that lead to a world. Walks that branch from one world share its trail. A trail differs
 * from an event list in one way: a duplicate is decided when it arrives, long after the original
 * has gone. Deciding it in advance would mean guessing which message will matter.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { keyOf } from '../../simulation/key.ts';

/**
 * `revive` puts a message back in flight that has been delivered or dropped. `delay` is
 * `Walk.delay`, and is no event.
 */
export type Move =
  | Event
  | { readonly type: 'revive'; readonly message: Envelope }
  | { readonly type: 'delay' };

export interface Trail {
  readonly before: Trail | undefined;
  readonly moves: readonly Move[];
}

/**
 * The event list of a trail: each revived message is duplicated just before its last copy left the
 * network.
 */
export function eventsOf(trail: Trail | undefined): readonly Event[] {
  const parts: (readonly Move[])[] = [];
  for (let part = trail; part !== undefined; part = part.before) parts.push(part.moves);
  const groups: Event[][] = [];
  const lastCopies = new Map<string, Event[]>();
  for (const move of parts.reverse().flat()) {
    if (move.type === 'delay') continue;
    if (move.type === 'revive') {
      lastCopies.get(keyOf(move.message))?.unshift({ type: 'duplicate', message: move.message });
      continue;
    }
    const group = [move];
    groups.push(group);
    if (move.type === 'deliver' || move.type === 'drop') lastCopies.set(keyOf(move.message), group);
  }
  return groups.flat();
}

/** Leaves out each trail that another one continues with no change to its events. */
export function withoutPrefixes(
  trails: readonly (Trail | undefined)[],
): readonly (Trail | undefined)[] {
  const prefixes = new Set<Trail | undefined>();
  for (const trail of trails)
    for (let part = trail; part !== undefined && !prefixes.has(part.before); part = part.before) {
      if (part.moves.some(({ type }) => type === 'revive')) break;
      prefixes.add(part.before);
    }
  return [...new Set(trails)].filter((trail) => !prefixes.has(trail));
}
