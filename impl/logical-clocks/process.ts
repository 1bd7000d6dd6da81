/**
 * The state of a process, and the five rules of Lamport's mutual exclusion. Each state is a
 * function of the previous state and an event, so a process that restarts recovers by replaying its
 * events.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { isBefore, type Ticket } from './lamport-clock.ts';
import { isNext, type Link, newLink, sending, taking } from './link.ts';
import type { LinkMessage, LinkMessageOf, ProcessEvent } from './message.ts';
import { firstStamp, type Stamp } from './stamp.ts';

export interface Process {
  readonly self: NodeId;
  /** The timestamps of the last event. */
  readonly stamp: Stamp;
  /**
   * By lock and process, the time of each request that is known. Nothing is kept of locks without
   * requests.
   */
  readonly queue: ReadonlyMap<string, ReadonlyMap<NodeId, number>>;
  /** The time of the last message of each other process. */
  readonly heard: ReadonlyMap<NodeId, number>;
  readonly links: ReadonlyMap<NodeId, Link>;
}

export function newProcess(self: NodeId, processes: readonly NodeId[]): Process {
  const others = processes.filter((name) => name !== self);
  return {
    self,
    stamp: firstStamp(processes.length),
    queue: new Map(),
    heard: new Map(others.map((name) => [name, 0])),
    links: new Map(others.map((name) => [name, newLink])),
  };
}

export function linkTo({ links }: Process, name: NodeId): Link {
  return links.get(name) ?? newLink;
}

/** This process's request for a lock. */
export function ticketFor({ self, queue }: Process, lock: string): Ticket | undefined {
  const time = queue.get(lock)?.get(self);
  return time === undefined ? undefined : { time, process: self };
}

/**
 * The fifth rule: this process's request is before all others, and before the last message of every
 * other process.
 */
export function holdsLock(state: Process, lock: string): boolean {
  const own = ticketFor(state, lock);
  if (own === undefined) return false;
  const others = [...(state.queue.get(lock) ?? []), ...state.heard];
  return others.every(
    ([name, time]) => name === own.process || isBefore(own, { time, process: name }),
  );
}

type LockEvent = Extract<ProcessEvent, { lock: string }>;
interface Receipt<One extends LinkMessage = LinkMessage> {
  readonly letter: One;
  readonly stamp: Stamp;
}

/** @spec LamportMutex!Request */
export function request(state: Process, { lock, stamp }: LockEvent): Process | undefined {
  if (ticketFor(state, lock) !== undefined) return undefined;
  const asked = withRequest({ ...state, stamp }, lock, { time: stamp.time, process: state.self });
  return toAll(asked, { type: 'Request', lock });
}

/** This process leaves the lock, or no longer waits for it.
 *  @spec LamportMutex!Release */
export function release(state: Process, { lock, stamp }: LockEvent): Process | undefined {
  if (ticketFor(state, lock) === undefined) return undefined;
  return toAll(withoutRequest({ ...state, stamp }, lock, state.self), { type: 'Release', lock });
}

/** The reply has a later time than the request: nothing earlier will come from here.
 *  @spec LamportMutex!TakeRequest */
export function takeRequest(
  state: Process,
  taken: Receipt<LinkMessageOf<'Request'>>,
): Process | undefined {
  const { source, lock, stamp } = taken.letter;
  if (!isNext(linkTo(state, source), taken.letter)) return undefined;
  const known = withRequest(hear(state, taken), lock, { time: stamp.time, process: source });
  return send(known, source, { type: 'Reply' });
}

/** @spec LamportMutex!TakeReply */
export function takeReply(
  state: Process,
  taken: Receipt<LinkMessageOf<'Reply'>>,
): Process | undefined {
  if (!isNext(linkTo(state, taken.letter.source), taken.letter)) return undefined;
  return hear(state, taken);
}

/** @spec LamportMutex!TakeRelease */
export function takeRelease(
  state: Process,
  taken: Receipt<LinkMessageOf<'Release'>>,
): Process | undefined {
  const { source, lock } = taken.letter;
  if (!isNext(linkTo(state, source), taken.letter)) return undefined;
  return withoutRequest(hear(state, taken), lock, source);
}

/** The state after an event; `undefined` if the event is not enabled. */
export function after(state: Process, event: ProcessEvent): Process | undefined {
  switch (event.type) {
    case 'request':
      return request(state, event);
    case 'release':
      return release(state, event);
    case 'take':
      return take(state, event.letter, event.stamp);
  }
}

function take(state: Process, letter: LinkMessage, stamp: Stamp): Process | undefined {
  switch (letter.type) {
    case 'Request':
      return takeRequest(state, { letter, stamp });
    case 'Reply':
      return takeReply(state, { letter, stamp });
    case 'Release':
      return takeRelease(state, { letter, stamp });
  }
}

function hear(state: Process, { letter, stamp }: Receipt): Process {
  const { source } = letter;
  return {
    ...state,
    stamp,
    heard: withEntry(state.heard, source, letter.stamp.time),
    links: withEntry(state.links, source, taking(linkTo(state, source), letter)),
  };
}

type Content =
  | { readonly type: 'Request' | 'Release'; readonly lock: string }
  | { readonly type: 'Reply' };

function send(state: Process, dest: NodeId, content: Content): Process {
  const { self: source, stamp } = state;
  const link = linkTo(state, dest);
  const { sent, taken } = link;
  const letter: LinkMessage = { ...content, source, dest, number: sent + 1, taken, stamp };
  return { ...state, links: withEntry(state.links, dest, sending(link, letter)) };
}

function toAll(state: Process, content: Content): Process {
  return [...state.links.keys()].reduce((next, dest) => send(next, dest, content), state);
}

function withRequest(state: Process, lock: string, ticket: Ticket): Process {
  const known = withEntry(state.queue.get(lock) ?? new Map(), ticket.process, ticket.time);
  return { ...state, queue: withEntry(state.queue, lock, known) };
}

function withoutRequest(state: Process, lock: string, name: NodeId): Process {
  const left = without(state.queue.get(lock) ?? new Map(), name);
  const queue = left.size > 0 ? withEntry(state.queue, lock, left) : without(state.queue, lock);
  return { ...state, queue };
}
