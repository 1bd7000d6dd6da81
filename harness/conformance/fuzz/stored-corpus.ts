/**
 * A corpus as plain data: the trails of its rarest worlds, as a tree. It is only advice. The code
 * and the model may have changed since it was stored, so a move is taken only if the scope offers
 * it now.
 */

import { crashPointsOf, enabledEvents } from '../../simulation/enabled.ts';
import { sameData } from '../../simulation/same.ts';
import { callWorkload } from '../model/call-workload.ts';
import { clockFaults } from '../model/timed/clock-scope.ts';
import { unlessThrown } from '../run/what-if.ts';
import type { Explorer } from './explorer.ts';
import type { Move, Trail } from './trail.ts';
import type { Place, Walk } from './walk.ts';

/**
 * Each part of a trail continues an earlier part, given by its index, or the initial world (-1).
 */
export type StoredCorpus = readonly (readonly [before: number, moves: readonly unknown[]])[];

/** One run is kept for each predicate of `sometimes`. The rest reach the rarest situations. */
const placesMax = 500;

export function stored({ corpus }: Explorer): StoredCorpus {
  const indices = new Map<Trail, number>();
  const parts: [number, readonly Move[]][] = [];
  const add = (trail: Trail | undefined): number => {
    if (trail === undefined) return -1;
    const index = indices.get(trail) ?? parts.push([add(trail.before), trail.moves]) - 1;
    indices.set(trail, index);
    return index;
  };
  for (const { trail } of corpus.rarest(placesMax)) add(trail);
  return parts;
}

export function isStoredCorpus(data: unknown): data is StoredCorpus {
  const isPart = (part: unknown, index: number): boolean =>
    Array.isArray(part) &&
    Number.isInteger(part[0]) &&
    part[0] >= -1 &&
    part[0] < index &&
    Array.isArray(part[1]);
  return Array.isArray(data) && data.every(isPart);
}

/**
 * Walks each part, and adds its world to the explorer's corpus. Yields after each part, with its
 * trail if that is suspect.
 */
export function* restore(corpus: StoredCorpus, explorer: Explorer): Generator<Trail | undefined> {
  const places: Place[] = [];
  for (const [before, moves] of corpus) {
    const walk = explorer.walkFrom(places[before] ?? explorer.start);
    for (const given of moves) {
      const move = offered(walk, given);
      if (move?.type === 'revive') walk.revive(move.message);
      else if (move?.type === 'delay') walk.delay();
      else walk.take(move);
    }
    explorer.record(walk);
    places.push(walk.place());
    yield explorer.isSuspect(walk) ? walk.place().trail : undefined;
  }
}

/** The move of the scope that equals the given one, which may be any JSON. */
function offered(walk: Walk, given: unknown): Move | undefined {
  const { world, scope } = walk;
  const { crashAfter, ...whole } = Object(given);
  const among = <M extends Move>(moves: readonly M[], wanted: unknown): M | undefined =>
    moves.find((move) => move.type === whole.type && sameData(move, wanted));
  if (whole.type === 'revive') {
    const messages = world.network.everSent.filter((message) => walk.mayRevive(message));
    return among(
      messages.map((message) => ({ type: 'revive', message })),
      whole,
    );
  }
  if (whole.type === 'delay') return { type: 'delay' };
  if (whole.type === 'elapse') return world.clock && { type: 'elapse', ticks: whole.ticks };
  const faults = scope.faults.filter((fault) => fault !== 'crash in the middle of a step');
  const event =
    among(enabledEvents(world, { ...scope, faults }), whole) ??
    among([...callWorkload(scope, world), ...clockFaults(world, scope, () => 0.5).flat()], whole);
  if (event === undefined || crashAfter === undefined) return event;
  return among(unlessThrown(() => crashPointsOf(world, event, scope)) ?? [], given);
}
