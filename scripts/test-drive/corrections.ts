/**
 * Journals are incomplete. If a message arrives that the simulator does not have, or cannot deliver
 * yet, these corrections rewrite an earlier part of the event list. Every event must still be
 * enabled afterwards.
 */
import {
  applyAll,
  type Event,
  indexOfMessage,
  sameLink,
  type World,
} from '../../harness/simulation/api.ts';
import type { Envelope, NodeId } from '../../impl/protocol.ts';

export interface PartialRun {
  readonly world: World;
  /** The events that lead from the initial state to `world`. */
  readonly events: Event[];
}

/**
 * The same run, except that the messages ahead of this one were lost when their sender crashed: a
 * killed process may not have sent all that was in its queue. Returns the run unchanged if no crash
 * explains it. The newest message is dropped first, since the oldest ones leave a queue first.
 */
export function withoutUnsent(first: World, run: PartialRun, message: Envelope): PartialRun {
  const { world, events } = run;
  const connection = world.network.inFlight.filter((other) => sameLink(world, other, message));
  const ahead = connection.slice(0, Math.max(0, indexOfMessage(connection, message)));
  if (ahead.length === 0) return run;
  const drops = ahead.map((lost): Event => ({ type: 'drop', message: lost })).reverse();
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at] as Event;
    if (event.type !== 'restart' || event.node !== message.source) continue;
    const other = [...events.slice(0, at), ...drops, ...events.slice(at)];
    const again = applyAll(first, other);
    if (again.rejected.length === 0) return { world: again.world, events: other };
  }
  return run;
}

/**
 * The same run, except that the receiver is back before the message is sent. Returns the run
 * unchanged if that is impossible. Journals note when a step begins, and its messages leave later:
 * so two steps of nearly the same time may be in the wrong order.
 */
export function withEarlierReturn(first: World, run: PartialRun, message: Envelope): PartialRun {
  const { events } = run;
  const { source, dest } = message;
  const back = events.findLastIndex((event) => event.type === 'restart' && event.node === dest);
  const isOfReturn = (event: Event | undefined): boolean =>
    event?.type === 'drop'
      ? event.message.source === dest
      : event !== undefined && isDown(event, dest);
  let from = back;
  while (from > 0 && isOfReturn(events[from - 1])) from -= 1;
  for (let at = from - 1; at >= 0 && actorOf(events[at]) !== dest; at--) {
    if (actorOf(events[at]) !== source) continue;
    const rest = [...events.slice(at, from), ...events.slice(back + 1)];
    const other = [...events.slice(0, at), ...events.slice(from, back + 1), ...rest];
    const { world, rejected } = applyAll(first, other);
    if (rejected.length === 0 && indexOfMessage(world.network.inFlight, message) >= 0)
      return { world, events: other };
  }
  return run;
}

function isDown(event: Event, node: NodeId): boolean {
  return (event.type === 'crash' || event.type === 'restart') && event.node === node;
}

/** The node that takes the step. */
function actorOf(event: Event | undefined): NodeId | undefined {
  if (event?.type === 'deliver') return event.message.dest;
  return event !== undefined && 'node' in event ? event.node : undefined;
}
