/**
 * Shrinking by simplification: an uninterrupted step, a crash that keeps the disk, an earlier crash
 * point, an earlier call of the workload, fewer and shorter waits, or the first of several
 * equivalent nodes. A failure is easier to read with simple events.
 */

import { applyAll } from '../../simulation/apply.ts';
import { actsOn, type Event } from '../../simulation/event.ts';
import { keyOf } from '../../simulation/key.ts';
import { isInterrupted } from '../mapping/dictionary.ts';
import type { Session } from '../mapping/session.ts';
import { callWorkload } from '../model/call-workload.ts';
import { CausalChains, matchings } from './causal-chains.ts';
import type { Shrinkers, Simpler, Without } from './shrink.ts';
import { coarseCandidates } from './shrink-coarsely.ts';

/** The candidate generators for `shrink`. */
export function shrinkersOf(session: Session, already: readonly Event[] = []): Shrinkers {
  const { nodes } = session.scope.protocol;
  return {
    coarse: (events: readonly Event[]) => coarseCandidates(nodes, events),
    simpler: simplerEvents(session, already),
    without: withoutChains(session, already),
  };
}

/** Different removals often leave the same events, which are yielded only once. */
function withoutChains({ scope, initial }: Session, already: readonly Event[]): Without {
  const start = applyAll(initial, already).world;
  const seen = new Set<string>();
  const numbers = new Map<string, number>();
  const numberOf = (event: Event): number | undefined => {
    const key = keyOf(event);
    return numbers.get(key) ?? numbers.set(key, numbers.size).get(key);
  };
  const chains = new WeakMap<readonly Event[], CausalChains>();
  return function* (events, removed) {
    const own = chains.get(events) ?? new CausalChains(scope, start, events);
    chains.set(events, own);
    for (const matching of matchings) {
      const rest = own.without(removed, matching);
      if (seen.size < seen.add(rest.map(numberOf).join()).size) yield rest;
    }
  };
}

/** `already` has the events that precede the list being shrunk. */
export function simplerEvents(session: Session, already: readonly Event[] = []): Simpler {
  return function* (events) {
    yield* joinedWaits(events);
    let world = session.initial;
    const unapplied = [...already];
    for (const [index, event] of events.entries()) {
      for (const other of simplerVariants(event)) yield events.with(index, other);
      if (event.type === 'call' || event.type === 'input') {
        ({ world } = applyAll(world, unapplied.splice(0)));
        for (const other of listedBefore(callWorkload(session.scope, world), event))
          yield events.with(index, other);
      }
      unapplied.push(event);
    }
    if (already.length > 0) return;
    const { protocol, crashable } = session.scope;
    const excluded = (list: readonly Event[]): number =>
      list.filter((event) => crashesOutside(crashable, event)).length;
    for (const other of renamed(protocol.nodes, events))
      if (excluded(other) <= excluded(events)) yield other;
  };
}

/** Whether the event crashes a node that the model never lets crash. */
function crashesOutside(crashable: readonly string[] | undefined, event: Event): boolean {
  const isCrash = (actsOn(event, 'node') && event.type !== 'restart') || isInterrupted(event);
  if (crashable === undefined || !isCrash) return false;
  const node = 'message' in event ? event.message.dest : 'node' in event ? event.node : '';
  return !crashable.includes(node);
}

/** Moves the ticks of an `elapse` to the next one, which keeps the times of all later steps. */
function* joinedWaits(events: readonly Event[]): Iterable<readonly Event[]> {
  let last: { readonly index: number; readonly ticks: number } | undefined;
  for (const [index, event] of events.entries()) {
    if (event.type !== 'elapse') continue;
    if (last !== undefined) {
      const joined = { ...event, ticks: last.ticks + event.ticks };
      yield events.with(index, joined).toSpliced(last.index, 1);
      yield events.with(last.index, joined).toSpliced(index, 1);
    }
    last = { index, ticks: event.ticks };
  }
}

/** Shorter durations, as in a binary search for the shortest one that fails. */
function shorter(ticks: number): readonly number[] {
  const durations = ticks > 1 ? [1] : [];
  for (let cut = Math.floor(ticks / 2); cut > 0; cut = Math.floor(cut / 2))
    if (ticks - cut > 1) durations.push(ticks - cut);
  return durations;
}

function simplerVariants(event: Event): readonly Event[] {
  if (event.type === 'elapse' || event.type === 'pause')
    return shorter(event.ticks).map((ticks) => ({ ...event, ticks }));
  if (event.type === 'loseDisk') return [{ type: 'crash', node: event.node }];
  if ('kept' in event) {
    const { kept: _, ...nothingKept } = event;
    return [nothingKept as Event];
  }
  if (event.type === 'rot' && event.offset + event.bit > 0) {
    return [{ ...event, offset: event.offset >> 1, bit: event.bit >> 1 }];
  }
  if (event.type === 'sync' && event.outcome !== undefined) {
    return [{ type: 'sync', node: event.node, tag: event.tag }];
  }
  if (!('crashAfter' in event) || event.crashAfter === undefined) return [];
  const { crashAfter, ...uncut } = event;
  const lost: readonly Event[] =
    event.type === 'deliver' ? [{ type: 'drop', message: event.message }] : [];
  const earlier = Array.from(
    { length: crashAfter },
    (_, i) => ({ ...uncut, crashAfter: i }) as Event,
  );
  return [uncut as Event, ...lost, ...earlier];
}

/** The calls or inputs that the workload lists before this one in the same world. */
function listedBefore(
  offered: readonly Event[],
  event: Extract<Event, { type: 'call' | 'input' }>,
): readonly Event[] {
  const { crashAfter: _, ...uncut } = event;
  const own = offered.findIndex((other) => keyOf(other) === keyOf(uncut));
  return own < 0 ? [] : offered.slice(0, own).filter(({ type }) => type === event.type);
}

/**
 * Swaps two node names throughout, if the node that is used first comes later in the protocol's
 * order.
 */
function* renamed(nodes: readonly string[], events: readonly Event[]): Iterable<readonly Event[]> {
  const firstUse = firstUses(nodes, events);
  for (const [i, a] of nodes.entries()) {
    for (const b of nodes.slice(i + 1)) {
      const useOfA = firstUse.get(a);
      const useOfB = firstUse.get(b);
      if (useOfB === undefined || (useOfA !== undefined && useOfA < useOfB)) continue;
      yield events.map((event) => swapNames(event, a, b) as Event);
    }
  }
}

function firstUses(
  nodes: readonly string[],
  events: readonly Event[],
): ReadonlyMap<string, number> {
  const text = events.map(keyOf).join();
  const uses = nodes.map((node) => [node, text.indexOf(JSON.stringify(node))] as const);
  return new Map(uses.filter(([, use]) => use >= 0));
}

function swapNames(plain: unknown, a: string, b: string): unknown {
  if (plain === a) return b;
  if (plain === b) return a;
  if (typeof plain !== 'object' || plain === null) return plain;
  if (Array.isArray(plain)) return plain.map((item) => swapNames(item, a, b));
  return Object.fromEntries(
    Object.entries(plain).map(([name, item]) => [
      name === a ? b : name === b ? a : name,
      swapNames(item, a, b),
    ]),
  );
}
