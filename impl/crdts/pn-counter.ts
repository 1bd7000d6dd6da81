/**
 * PN-Counter: increments and decrements are two grow-only counts (Shapiro et al., INRIA RR-7506,
 * 2011, specification 7). Kept as one entry for each actor, whose two halves are joined apart.
 */
import type { Crdt } from './crdt.ts';
import type { Actor } from './dot.ts';
import { inActorOrder, joinEntries } from './g-counter.ts';

export interface UpDown {
  readonly up: number;
  readonly down: number;
}
export type PnCounter = ReadonlyMap<Actor, UpDown>;
export interface PnCounterUpdate {
  readonly type: 'increment' | 'decrement';
  /** A natural number. */
  readonly amount: number;
}

export const pnCounter: Crdt<PnCounter, PnCounterUpdate, number> = {
  bottom: new Map(),
  join: (a, b) => joinEntries(a.state, b.state, joinHalves),
  mutate(state, { type, amount }, { actor }) {
    const { up, down } = state.get(actor) ?? { up: 0, down: 0 };
    const entry = type === 'increment' ? { up: up + amount, down } : { up, down: down + amount };
    return { state: new Map([[actor, entry]]), covers: [] };
  },
  value: (state) => inActorOrder(state).reduce((sum, { up, down }) => sum + up - down, 0),
};

function joinHalves(a: UpDown, b: UpDown): UpDown {
  return { up: Math.max(a.up, b.up), down: Math.max(a.down, b.down) };
}
