/**
 * The store of a replica: objects of the six types under their names, and one causal context for
 * all of them. So a read of two objects is causally consistent, and the context is stored once, as
 * a version vector, and not for each object.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import { joinVectors } from '../lib/version-vector.ts';
import { type CausalContext, contains, withDot } from './causal-context.ts';
import type { Crdt, Seen, UpdateEvent } from './crdt.ts';
import type { Dot } from './dot.ts';
import { gCounter } from './g-counter.ts';
import { lwwRegister } from './lww-register.ts';
import { mvRegister } from './mv-register.ts';
import { type OrSet, orSet } from './or-set.ts';
import { pnCounter } from './pn-counter.ts';
import { deadLeaves, isRooted, type Rga, rga } from './rga.ts';

// biome-ignore lint/suspicious/noExplicitAny: each type has states, updates and values of its own.
type AnyCrdt = Crdt<any, any, any>;

const crdts = {
  GCounter: gCounter,
  PnCounter: pnCounter,
  LwwRegister: lwwRegister,
  MvRegister: mvRegister,
  OrSet: orSet,
  Rga: rga,
} satisfies Record<string, AnyCrdt>;

export type TypeName = keyof typeof crdts;
export type ObjectName = string;
export const typeNames = Object.keys(crdts) as readonly TypeName[];
/** The type of each object: fixed, the same at every replica. */
export type Schema = Readonly<Record<ObjectName, TypeName>>;

export interface Store {
  /** One state for each object of the schema. */
  readonly objects: ReadonlyMap<ObjectName, unknown>;
  /** The causal context: for every actor all events up to some number, closed under causality. */
  readonly context: CausalContext;
}

/** One update of one object, as it travels. */
export interface Delta {
  readonly dot: Dot;
  readonly object: ObjectName;
  readonly state: unknown;
  readonly covers: readonly Dot[];
}

export function typeOf(schema: Schema, object: ObjectName): AnyCrdt {
  return crdts[schema[object] as TypeName];
}

export function emptyStore(schema: Schema): Store {
  const objects = Object.keys(schema).map(
    (object) => [object, typeOf(schema, object).bottom] as const,
  );
  return { objects: new Map(objects), context: {} };
}

export function deltaOf(
  schema: Schema,
  store: Store,
  { object, update }: { readonly object: ObjectName; readonly update: unknown },
  event: UpdateEvent,
): Delta | undefined {
  const mutation = typeOf(schema, object).mutate(store.objects.get(object), update, event);
  return mutation === undefined ? undefined : { dot: event.dot, object, ...mutation };
}

/**
 * The store that has seen this update as well; its author's past is in it, and the update is not.
 */
export function withDelta(schema: Schema, store: Store, delta: Delta): Store {
  const { dot, object, state, covers } = delta;
  const saw = (other: Dot) => covers.includes(other);
  const { joinDelta, join } = typeOf(schema, object);
  const joined =
    joinDelta?.(store.objects.get(object), delta) ?? join(seenIn(store, object), { state, saw });
  return {
    objects: new Map(store.objects).set(object, joined),
    context: withDot(store.context, dot),
  };
}

export function joinStores(schema: Schema, a: Store, b: Store): Store {
  const objects = Object.keys(schema).map((object) => {
    const joined = typeOf(schema, object).join(seenIn(a, object), seenIn(b, object));
    return [object, joined] as const;
  });
  return { objects: new Map(objects), context: joinVectors(a.context, b.context) };
}

function seenIn({ objects, context }: Store, object: ObjectName): Seen<unknown> {
  return { state: objects.get(object), saw: (dot) => contains(context, dot) };
}

export function readObject(schema: Schema, store: Store, object: ObjectName): unknown {
  return typeOf(schema, object).value(store.objects.get(object));
}

/** The elements of all sequences that can be discarded. */
export function deadElements(
  schema: Schema,
  { objects }: Store,
  isStable: (deletion: Dot) => boolean,
): readonly Dot[] {
  return sequences(schema)
    .flatMap((object) => deadLeaves(objects.get(object) as Rga, isStable))
    .sort();
}

export function withoutElements(schema: Schema, store: Store, dots: readonly Dot[]): Store {
  if (dots.length === 0) return store;
  const gone = new Set(dots);
  const objects = new Map(store.objects);
  for (const object of sequences(schema))
    objects.set(
      object,
      sortedMap([...(objects.get(object) as Rga)].filter(([dot]) => !gone.has(dot))),
    );
  return { ...store, objects };
}

/** Whether the element of a delta has its place in the store, if it belongs to a sequence. */
export function isRootedIn(schema: Schema, { objects }: Store, { object, state }: Delta): boolean {
  return schema[object] !== 'Rga' || isRooted(objects.get(object) as Rga, (state as Rga).keys());
}

/** The entries of a state of any type, by dot or by actor. An LWW register has none. */
export function entriesOf(state: unknown): ReadonlyMap<string, unknown> | undefined {
  return state instanceof Map ? state : (state as Partial<OrSet> | null)?.additions;
}

/** The number of entries in all objects. */
export function entryCount({ objects }: Store): number {
  return [...objects.values()].reduce<number>(
    (sum, state) => sum + (entriesOf(state)?.size ?? 0),
    0,
  );
}

function sequences(schema: Schema): readonly ObjectName[] {
  return Object.keys(schema).filter((object) => schema[object] === 'Rga');
}
