/**
 * The happened-before relation of a run, computed without any clock: from the order of each
 * process's events, and from the delivered messages. The timestamps of the events must agree with
 * it.
 */
import type { ConditionVerdict, FinishedRun, World } from 'lockstep/model';
import type { LinkMessage, ProcessEvent } from '../../impl/logical-clocks/message.ts';
import { knowsOf } from '../../impl/logical-clocks/vector-clock.ts';

type Violation = Extract<ConditionVerdict, { verdict: 'violation' }>;

interface Node {
  /** `bob 3` is the third event of Bob. */
  readonly name: string;
  readonly number: number;
  /** The place of its process in the vectors. */
  readonly place: number;
  readonly event: ProcessEvent;
  /**
   * The immediate predecessors: the last event of its process, and the send event of the message
   * that it receives.
   */
  readonly causes: readonly string[];
}

function eventsOf(world: World): readonly Node[] {
  const senders = sendersIn(world);
  const places = [...world.nodes.keys()].sort();
  return [...world.nodes].flatMap(([process, { records }]) =>
    (records as readonly ProcessEvent[]).map((event, index) => {
      const last = index === 0 ? [] : [`${process} ${index}`];
      const sender = event.type === 'take' ? [senders.get(letterName(event.letter)) ?? ''] : [];
      return {
        name: `${process} ${index + 1}`,
        number: index + 1,
        place: places.indexOf(process),
        event,
        causes: [...last, ...sender],
      };
    }),
  );
}

const letterName = (letter: Pick<LinkMessage, 'source' | 'dest' | 'number'>) =>
  `${letter.source} ${letter.dest} ${letter.number}`;

/** By message, the event in which it was sent. */
function sendersIn({ nodes }: World): ReadonlyMap<string, string> {
  const senders = new Map<string, string>();
  for (const [source, { records }] of nodes) {
    const sent = new Map<string, number>();
    for (const [index, event] of (records as readonly ProcessEvent[]).entries())
      for (const dest of destinations(event, source, [...nodes.keys()])) {
        const number = (sent.get(dest) ?? 0) + 1;
        sent.set(dest, number);
        senders.set(letterName({ source, dest, number }), `${source} ${index + 1}`);
      }
  }
  return senders;
}

/** Requests and releases go to all, replies to the requester. */
function destinations(event: ProcessEvent, process: string, all: readonly string[]) {
  if (event.type !== 'take') return all.filter((name) => name !== process);
  return event.letter.type === 'Request' ? [event.letter.source] : [];
}

/** The causal past of each event, including the event itself. */
function pastsOf(events: readonly Node[]): ReadonlyMap<string, ReadonlySet<string>> {
  const byName = new Map(events.map((event) => [event.name, event]));
  const known = new Map<string, ReadonlySet<string>>();
  const pastOf = (name: string): ReadonlySet<string> => {
    const found = known.get(name);
    if (found !== undefined) return found;
    const causes = byName.get(name)?.causes ?? [];
    const past = new Set([name, ...causes.flatMap((cause) => [...pastOf(cause)])]);
    known.set(name, past);
    return past;
  };
  for (const { name } of events) pastOf(name);
  return known;
}

export function clockViolation({ world }: FinishedRun): Violation | undefined {
  const events = eventsOf(world);
  const pasts = pastsOf(events);
  for (const one of events) {
    const words = events
      .map((other) => violation(one, other, pasts))
      .find((text) => text !== undefined);
    if (words !== undefined) return { verdict: 'violation', broken: 'happened-before', words };
  }
  return undefined;
}

function violation(one: Node, other: Node, pasts: ReturnType<typeof pastsOf>): string | undefined {
  const first = one.event.stamp;
  const second = other.event.stamp;
  const isKnown = pasts.get(other.name)?.has(one.name) === true;
  if (one === other && first.vector[one.place] !== one.number)
    return `${one.name} is number ${first.vector[one.place]} in its own vector`;
  if (knowsOf(second.vector, first.vector) !== isKnown)
    return `${other.name} ${isKnown ? 'knows' : 'does not know'} of ${one.name}, and the vectors do not say so`;
  if (isKnown && one !== other && first.time >= second.time)
    return `${one.name} happened before ${other.name}, at the times ${first.time} and ${second.time}`;
  return undefined;
}
