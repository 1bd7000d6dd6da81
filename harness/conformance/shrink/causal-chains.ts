/**
 * Removes events together with what they have caused. Events name messages, timers and calls by
 * their content, and without an earlier event the numbers in them change: terms, ballots, values.
 * So each later event is identified by its cause instead, and gets the content that it has now.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { candidates, indexOfMessage } from '../../simulation/network.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import type { Scope } from '../model/model.ts';
import { offeredIn } from '../run/offered.ts';
import { unlessThrown } from '../run/what-if.ts';

/** A message, the step that sent it, and its position among that step's messages on its route. */
interface Copy {
  readonly message: Envelope;
  readonly index: number;
  readonly position: number;
}

/**
 * How later events are identified. `cause`: a message that is no longer sent is not delivered.
 * `route`: another one of its type and link takes its place, such as a retry. `content`: an event
 * happens as it is, or not at all.
 */
export const matchings = ['cause', 'route', 'content'] as const;
type Matching = (typeof matchings)[number];

export class CausalChains {
  readonly #scope: Scope;
  readonly #start: World;
  readonly #events: readonly Event[];
  /** The step of each event, if it was enabled and did not throw. */
  readonly #steps: (Applied | undefined)[] = [];
  readonly #causes = new Map<number, Copy>();

  constructor(scope: Scope, start: World, events: readonly Event[]) {
    this.#scope = scope;
    this.#start = start;
    this.#events = events;
    const copies: Copy[] = [];
    let world = start;
    for (const [index, event] of events.entries()) {
      const step = unlessThrown(() => applyDetailed(world, event));
      this.#steps.push(step);
      if ('message' in event) this.#takeCopy(copies, event.message, index);
      const sent = sentBy(step);
      for (const [at, message] of sent.entries()) {
        const position = sent.slice(0, at).filter(isOnRouteOf(message)).length;
        copies.push({ message, index, position });
      }
      world = step?.after ?? world;
    }
  }

  /** Equal messages are taken to arrive in the order in which they were sent. */
  #takeCopy(copies: Copy[], message: Envelope, index: number): void {
    const at = indexOfMessage(
      copies.map((copy) => copy.message),
      message,
    );
    const copy = copies[at];
    if (copy === undefined) return;
    this.#causes.set(index, copy);
    if (this.#events[index]?.type === 'duplicate') copies.splice(at, 0, copy);
    else copies.splice(at, 1);
  }

  /** The events that still happen without those at these indexes. */
  without(removed: readonly number[], matching: Matching): readonly Event[] {
    const first = Math.min(...removed);
    const steps = this.#steps.slice(0, first);
    const events = this.#events.slice(0, first);
    let world = steps.findLast((step) => step !== undefined)?.after ?? this.#start;
    for (const [index, given] of this.#events.entries()) {
      if (index < first) continue;
      let event: Event | undefined;
      const outcome = unlessThrown(() => {
        if (removed.includes(index)) return {};
        event = matching === 'content' ? given : this.#now(index, world, steps, matching);
        return { step: event && applyDetailed(world, event) };
      });
      // The checked run decides whether this exception is the failure that is being shrunk.
      if (outcome === undefined) return event === undefined ? events : [...events, event];
      steps.push(outcome.step);
      if (outcome.step === undefined) continue;
      events.push(event as Event);
      world = outcome.step.after;
    }
    return events;
  }

  /** The event at this index, with the content that it has after these other steps. */
  #now(
    index: number,
    world: World,
    steps: readonly (Applied | undefined)[],
    matching: Matching,
  ): Event | undefined {
    const event = this.#events[index] as Event;
    if (event.type === 'call' || event.type === 'input')
      return nearestOffer(offersIn(this.#scope, world), event);
    if (event.type === 'timer') return { ...event, timer: nearestTimer(world, event) };
    if (!('message' in event)) return event;
    const cause = this.#causes.get(index);
    const isOnRoute = isOnRouteOf(event.message);
    const own = cause
      ? sentBy(steps[cause.index]).filter(isOnRoute)[cause.position]
      : event.message;
    const present = candidates(world);
    const message =
      own !== undefined && indexOfMessage(present, own) >= 0
        ? own
        : matching === 'route'
          ? (present[indexOfMessage(present, event.message)] ?? present.findLast(isOnRoute))
          : undefined;
    return message && { ...event, message };
  }
}

/**
 * A checked run ends at its failure, so the workload need not be defined in the worlds after one.
 */
function offersIn(scope: Scope, world: World): readonly Event[] {
  try {
    return offeredIn(scope, world);
  } catch {
    return [];
  }
}

function sentBy(step: Applied | undefined): readonly Envelope[] {
  return step?.effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])) ?? [];
}

function isOnRouteOf({ type, source, dest }: Envelope): (other: Envelope) => boolean {
  return (other) => other.type === type && other.source === source && other.dest === dest;
}

/** The timer itself if it is set, or else one whose name differs only in its numbers. */
function nearestTimer(world: World, { node, timer }: Extract<Event, { type: 'timer' }>): string {
  const set = [...(world.nodes.get(node)?.timers.keys() ?? [])];
  const shape = (name: string): string => name.replace(/\b\d+\b/g, '');
  return set.includes(timer) ? timer : (set.find((name) => shape(name) === shape(timer)) ?? timer);
}

type Offer = Extract<Event, { type: 'call' | 'input' }>;

/** The offer at the same node that differs least, since a workload often numbers its values. */
function nearestOffer(offers: readonly Event[], event: Offer): Event | undefined {
  const contentOf = (offer: Offer) => (offer.type === 'call' ? offer.operation : offer.input);
  const given = contentOf(event);
  const contents = offers.flatMap((offer) =>
    offer.type === event.type && offer.node === event.node ? [contentOf(offer)] : [],
  );
  if (contents.some((content) => sameData(content, given))) return event;
  const alike = contents.filter((content) => Object(content).type === Object(given).type);
  if (alike.length === 0) return undefined;
  const distances = alike.map((content) => [...dataDifferences(content, given)].length);
  const nearest = alike[distances.indexOf(Math.min(...distances))];
  return event.type === 'call' ? { ...event, operation: nearest } : { ...event, input: nearest };
}
