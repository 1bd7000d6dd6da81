/**
 * The irredundant join decompositions of the six types (Enes, Almeida, Baquero and Leitao, Efficient synchronization of
 * state-based CRDTs, ICDE 2019, section 3): elements that cannot be split further, whose join a state is. Replicas have no
 * need of them, since their deltas are kept singly; that there is one says that a join forgets and invents nothing.
 */

import type { Dot } from '../../../impl/crdts/dot.ts';
import type { DotStore } from '../../../impl/crdts/dot-store.ts';
import type { GCounter } from '../../../impl/crdts/g-counter.ts';
import type { LwwRegister } from '../../../impl/crdts/lww-register.ts';
import { type OrSet, orSetOf } from '../../../impl/crdts/or-set.ts';
import type { PnCounter } from '../../../impl/crdts/pn-counter.ts';
import type { Rga } from '../../../impl/crdts/rga.ts';
import type { TypeName } from '../../../impl/crdts/store.ts';

/** An element, and the events that it covers. */
export interface Part<State = unknown> {
  readonly state: State;
  readonly dots: ReadonlySet<Dot>;
}

/** The parts, without the events that left no trace in the state. */
type Decompose<State> = (whole: Part<State>) => readonly Part<State>[];

const nothing: ReadonlySet<Dot> = new Set();

/** One element for each entry; the events do not depend on it. */
const gCounter: Decompose<GCounter> = ({ state }) =>
  [...state].map((entry) => ({ state: new Map([entry]), dots: nothing }));

const pnCounter: Decompose<PnCounter> = ({ state }) =>
  [...state].flatMap(([actor, { up, down }]) =>
    [
      { up, down: 0 },
      { up: 0, down },
    ]
      .filter((half) => half.up + half.down > 0)
      .map((half) => ({ state: new Map([[actor, half]]), dots: nothing })),
  );

const lwwRegister: Decompose<LwwRegister> = ({ state }) =>
  state === null ? [] : [{ state, dots: nothing }];

const dotStore: Decompose<DotStore<unknown>> = ({ state }) =>
  [...state].map((entry) => ({ state: new Map([entry]), dots: new Set([entry[0]]) }));

const orSet: Decompose<OrSet> = ({ state }) =>
  [...state.additions].map((entry) => ({
    state: orSetOf(new Map([entry])),
    dots: new Set([entry[0]]),
  }));

/** A node for each deletion that is known of it, or as it is. */
const rga: Decompose<Rga> = ({ state, dots }) =>
  [...state].flatMap(([dot, node]) => {
    const deletions = node.deleted.length === 0 ? [[]] : node.deleted.map((each) => [each]);
    return deletions.map((deleted) => ({
      state: new Map([[dot, { ...node, deleted }]]),
      dots: new Set([dot, ...deleted].filter((each) => dots.has(each))),
    }));
  });

const decompositions = {
  GCounter: gCounter,
  PnCounter: pnCounter,
  LwwRegister: lwwRegister,
  MvRegister: dotStore,
  OrSet: orSet,
  Rga: rga,
} satisfies Record<TypeName, unknown>;

/** `bottom`: of the type. */
export function decompose(type: TypeName, whole: Part, bottom: unknown): readonly Part[] {
  const parts = (decompositions[type] as Decompose<unknown>)(whole);
  const covered = new Set(parts.flatMap(({ dots }) => [...dots]));
  const others = [...whole.dots].filter((dot) => !covered.has(dot));
  return [...parts, ...others.map((dot) => ({ state: bottom, dots: new Set([dot]) }))];
}
