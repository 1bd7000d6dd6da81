/**
 * The events and moves that scenarios are written with. A pattern selects a message in flight:
 * `Write` is the oldest of this type, `Write bob` the oldest from or to bob, and `Write bob store`
 * the oldest from bob to the store.
 */
import type { Envelope, FileName, NodeId, SyncOutcome } from '../../../impl/protocol.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { describeEvent } from '../../simulation/describe.ts';
import { pendingSyncs } from '../../simulation/disk.ts';
import type { Event } from '../../simulation/event.ts';
import { isBlocked } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import type { Move } from './scenario.ts';

type Kept = Extract<Event, { type: 'crash' }>['kept'];

/**
 * A client invokes an operation, which is recorded in the history.
 *
 * @example call('alice', { type: 'put', key: 'x', value: 1 })
 */
export const call = (node: NodeId, operation: unknown): Event => ({
  type: 'call',
  node,
  operation,
});

/** A node receives an input that is not part of the history, such as an operator's command. */
export const input = (node: NodeId, given: unknown): Event => ({
  type: 'input',
  node,
  input: given,
});

/** A client stops waiting for its open operation. This is the input `{ type: 'give up' }`. */
export const giveUp = (node: NodeId): Event => input(node, { type: 'give up' });

/** Like `input`, but does nothing if the node does not accept the input in its current state. */
export const tryInput =
  (node: NodeId, given: unknown): Move =>
  ({ nodes, protocol }) => {
    const step = protocol.program(node).input?.(nodes.get(node)?.state, given);
    return step === undefined ? [] : [input(node, given)];
  };

/** A node's timer fires. The timer must be set. */
export const timer = (node: NodeId, name: string): Event => ({ type: 'timer', node, timer: name });

/**
 * A node crashes and loses its volatile state.
 *
 * @param kept Which of its unsynced disk changes survive. Default: none.
 */
export const crash = (node: NodeId, kept?: Kept): Event => ({
  type: 'crash',
  node,
  ...(kept === undefined ? {} : { kept }),
});

/** A crashed node restarts from its durable records and files. */
export const restart = (node: NodeId): Event => ({ type: 'restart', node });

/** A node crashes and restarts at once. */
export const reboot = (node: NodeId): readonly Event[] => [crash(node), restart(node)];

/**
 * A pending disk sync completes.
 *
 * @param tag The tag with which the node requested the sync.
 * @param outcome The error that the disk reports. Default: the sync succeeds.
 */
export const sync = (node: NodeId, tag: string, outcome?: Exclude<SyncOutcome, 'ok'>): Event => ({
  type: 'sync',
  node,
  tag,
  ...(outcome === undefined ? {} : { outcome }),
});

/** Bit rot: the lowest bit of the byte at `offset` in a durable file flips. */
export const rot = (node: NodeId, file: FileName, offset: number): Event => ({
  type: 'rot',
  node,
  file,
  offset,
  bit: 0,
});

/**
 * A one-way partition: messages from the nodes `from` to the nodes `to` are blocked until `heal`.
 */
export const cut = (from: readonly NodeId[], to: readonly NodeId[]): Event => ({
  type: 'partition',
  from,
  to,
});

/** All partitions end. */
export const heal: Event = { type: 'heal' };

function matches(pattern: string): (message: Envelope) => boolean {
  const [type, one, other] = pattern.split(' ');
  return ({ type: is, source, dest }) =>
    is === type &&
    (other === undefined
      ? one === undefined || one === source || one === dest
      : one === source && other === dest);
}

const anyNode = '*';

/**
 * A stand-in for a message that was never sent. Its event is impossible, so the scenario fails and
 * names it.
 */
function missing(pattern: string): Envelope {
  const [type = '', source = anyNode, dest = anyNode] = pattern.split(' ');
  return { type, source, dest };
}

/** Describes an event whose stand-in has no addressee, because its pattern names none. */
export function missingMessage(event: Event): string | undefined {
  if (!('message' in event) || event.message.dest !== anyNode) return undefined;
  const { type, source } = event.message;
  const ends = source === anyNode ? '' : ` from or to ${source}`;
  return `it cannot ${event.type} ${type}${ends}, because no such message is in flight`;
}

const oldest = ({ network }: World, pattern: string): Envelope =>
  network.inFlight.find(matches(pattern)) ?? missing(pattern);

const inFlight =
  (type: 'deliver' | 'drop' | 'duplicate') =>
  (...patterns: readonly string[]): readonly Move[] =>
    patterns.map((pattern) => (world) => [{ type, message: oldest(world, pattern) }]);

/**
 * Delivers messages, one after another. Each pattern selects the oldest match in flight at that
 * point: `'Write'` by type, `'Write bob'` from or to bob, and `'Write bob store'` from bob to the
 * store. Without a match, the scenario fails.
 *
 * @example arrive('Prepare rm1', 'Prepared rm1 tm')
 */
export const arrive = inFlight('deliver');

/** Drops messages, one after another. The patterns are those of `arrive`. */
export const lose = inFlight('drop');

/** Duplicates messages, one after another. The patterns are those of `arrive`. */
export const copy = inFlight('duplicate');

/**
 * Delivers the newest matching message, ahead of older ones. Without a match, the scenario fails.
 *
 * @param pattern `'Type'`, `'Type node'` or `'Type source dest'`.
 */
export const overtake =
  (pattern: string): Move =>
  ({ network }) => [
    { type: 'deliver', message: network.inFlight.findLast(matches(pattern)) ?? missing(pattern) },
  ];

/** Like `overtake`, but does nothing if no message matches. */
export const overtakeIfSent =
  (pattern: string): Move =>
  ({ network }) => {
    const message = network.inFlight.findLast(matches(pattern));
    return message === undefined ? [] : [{ type: 'deliver', message }];
  };

/**
 * Delivers the oldest matching message, and crashes its receiver in the middle of the step.
 *
 * @param pattern `'Type'`, `'Type node'` or `'Type source dest'`.
 * @param effects How many of the step's effects are carried out before the crash.
 */
export const arriveAndDie =
  (pattern: string, effects = 1): Move =>
  (world) => [{ type: 'deliver', message: oldest(world, pattern), crashAfter: effects }];

const everything =
  (type: 'drop' | 'duplicate'): Move =>
  ({ network }) =>
    network.inFlight.map((message) => ({ type, message }));

/** Drops every message in flight. */
export const loseAll = everything('drop');

/** Duplicates every message in flight. */
export const copyAll = everything('duplicate');

const movesMax = 1_000;

/** A move that applies the event that `next` returns, until it returns none. */
function each(next: (world: World) => Event | undefined): Move {
  return (world) => {
    const events: Event[] = [];
    let at = world;
    while (events.length < movesMax) {
      const event = next(at);
      if (event === undefined) break;
      const step = applyDetailed(at, event);
      events.push(event);
      if (step === undefined) break;
      at = step.after;
    }
    return events;
  };
}

function nextSync({ nodes }: World, names: readonly NodeId[]): Event | undefined {
  for (const name of names) {
    const node = nodes.get(name);
    const tag = node === undefined ? undefined : pendingSyncs(node.disk)[0];
    if (tag !== undefined) return sync(name, tag);
  }
  return undefined;
}

/**
 * Completes the pending disk syncs of these nodes, and those that follow from them, up to 1,000
 * events.
 */
export const synced = (...names: readonly NodeId[]): Move =>
  each((world) => nextSync(world, names));

/**
 * Delivers the messages between these nodes and completes their syncs, until they are idle or 1,000
 * events have happened. No timer fires.
 *
 * @example work('alice', 's1', 's2')
 */
export const work = (...among: readonly NodeId[]): Move =>
  each((world) => {
    const message = world.network.inFlight.find(
      (one) =>
        [one.source, one.dest].every((name) => among.includes(name)) &&
        world.nodes.get(one.dest)?.up === true &&
        !isBlocked(world, one),
    );
    return nextSync(world, among) ?? (message && { type: 'deliver', message });
  });

/**
 * Plays events and moves in the simulator alone, without a specification.
 *
 * @param first The world to start from; see `createWorld`.
 * @returns The last world and the steps, or a message that names the first impossible event.
 * @throws ProgramError if a node's program throws.
 */
export function played(
  first: World,
  moves: readonly (Move | Event)[],
): { readonly world: World; readonly steps: readonly Applied[] } | string {
  const steps: Applied[] = [];
  let world = first;
  for (const move of moves) {
    for (const event of typeof move === 'function' ? move(world) : [move]) {
      const step = applyDetailed(world, event);
      if (step === undefined) return `${describeEvent(event)} cannot happen`;
      steps.push(step);
      world = step.after;
    }
  }
  return { world, steps };
}
