/**
 * Interns spec states: each distinct state has one object and a small ID. States can then be
 * compared with `===`, and steps cached by two IDs. The table is exact, because states with equal
 * hashes are compared in full.
 */
import type { State } from '../../tla/spec.ts';
import { codeOf, mix } from '../../tla/values/intern.ts';
import type { Value } from '../../tla/values/value.ts';

export interface StateTable {
  /** The ID of this state. Equal states have equal IDs, which count up from 0. */
  idOf(state: State): number;
  /** The canonical object for this state. */
  canonical(state: State): State;
  at(id: number): State;
  size(): number;
}

export function createStateTable(): StateTable {
  const states: State[] = [];
  // The states with one hash form a linked list of IDs, from the newest to the oldest.
  const newestByHash = new Map<number, number>();
  const olderWithSameHash: number[] = [];
  const endOfList = -1;
  // Canonical objects are looked up repeatedly, so they skip the hash.
  const idsOfCanonical = new Map<State, number>();
  const idOf = (state: State): number => {
    const knownId = idsOfCanonical.get(state);
    if (knownId !== undefined) return knownId;
    const hash = hashOf(state);
    const newest = newestByHash.get(hash) ?? endOfList;
    for (let id = newest; id !== endOfList; id = olderWithSameHash[id] as number)
      if (isSame(states[id] as State, state)) return id;
    const id = states.push(state) - 1;
    olderWithSameHash.push(newest);
    newestByHash.set(hash, id);
    idsOfCanonical.set(state, id);
    return id;
  };
  return {
    idOf,
    canonical: (state) => states[idOf(state)] as State,
    at: (id) => states[id] as State,
    size: () => states.length,
  };
}

function hashOf(state: State): number {
  let hash = 0;
  for (let i = 0; i < state.length; i++) hash = mix(hash + codeOf(state[i] as Value));
  // The result has 30 bits, so that V8 stores it as a small integer.
  return hash >> 2;
}

function isSame(one: State, other: State): boolean {
  return one.every((value, i) => codeOf(value) === codeOf(other[i] as Value));
}

/** Identifies an edge among those with the same source. */
export function edgeKey(states: StateTable, action: string, target: State): string {
  return `${action}>${states.idOf(target)}`;
}
