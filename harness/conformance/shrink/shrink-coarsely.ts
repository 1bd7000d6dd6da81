/**
 * Coarse shrinking: removes all events of one node, or all faults of one kind. This drops
 * irrelevant parts in one try, and removes events that only make sense together, such as a request
 * and its reply.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { actsOn, type Event, faultOf } from '../../simulation/event.ts';
import { faultKinds, isFaultOf, type Target } from '../../simulation/fault.ts';

/** Yields shorter or simpler variants of the list. */
export function* coarseCandidates(
  nodes: readonly NodeId[],
  events: readonly Event[],
): Generator<readonly Event[]> {
  const candidates = [
    ...nodes.toReversed().map((node) => events.flatMap((event) => withoutNode(event, node))),
    ...faults.map((fault) => events.flatMap(fault)),
  ];
  for (const candidate of candidates) {
    const changes = candidate.some((event, i) => event !== events[i]);
    if (changes || candidate.length < events.length) yield candidate;
  }
}

/** Removes the node from an event. Returns no event if nothing is left. */
function withoutNode(event: Event, node: NodeId): readonly Event[] {
  if (event.type === 'partition') {
    const [from, to] = [event.from, event.to].map((side) => side.filter((each) => each !== node));
    if (from?.length === event.from.length && to?.length === event.to.length) return [event];
    return from?.length === 0 || to?.length === 0 ? [] : [{ ...event, from, to } as Event];
  }
  if ('message' in event) {
    const { source, dest } = event.message;
    return source === node || dest === node ? [] : [event];
  }
  return 'node' in event && event.node === node ? [] : [event];
}

type Remover = (event: Event) => readonly Event[];

const removersOf = (target: Target): Remover[] =>
  faultKinds
    .filter((fault) => isFaultOf(fault, target))
    .map((fault) => (event) => (faultOf(event) === fault ? [] : [event]));

const faults: readonly Remover[] = [
  (event) => (actsOn(event, 'link') ? [] : [event]),
  ...removersOf('message').reverse(),
  uncrashed,
  ...removersOf('clock'),
  // A failure that does not depend on durations is easier to read without a clock.
  (event) => (['startClock', 'elapse'].includes(event.type) ? [] : [event]),
];

/** Removes every kind of crash, with restarts and disk faults. */
function uncrashed(event: Event): readonly Event[] {
  if (actsOn(event, 'node', 'durable data')) return [];
  if (!('crashAfter' in event) || event.crashAfter === undefined) return [event];
  const { crashAfter: _, ...uncut } = event;
  return [uncut as Event];
}
