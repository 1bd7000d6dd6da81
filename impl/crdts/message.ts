/**
 * The messages and records of replicas: plain data, which impl/runtime/cbor.ts encodes. A state of
 * a type has Maps in memory (but for the register, which is a cell or null) and an object here.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import type { Envelope, NamedValues } from '../protocol.ts';
import { type CausalContext, withDot } from './causal-context.ts';
import type { Dot } from './dot.ts';
import { orSetOf } from './or-set.ts';
import { type Delta, entriesOf, type ObjectName, type Schema, type Store } from './store.ts';

export interface StoreMessage {
  readonly objects: Readonly<Record<ObjectName, unknown>>;
  readonly context: CausalContext;
}

interface DeltaMessageContent {
  /** The causal past of the deltas, apart from each other. The receiver must have seen it. */
  readonly since: CausalContext;
  /** In causal order. */
  readonly deltas: readonly Delta[];
}

export type DataMessage =
  | (Envelope & { readonly type: 'State'; readonly deltas?: readonly Delta[] } & StoreMessage)
  | (Envelope & { readonly type: 'Delta' } & DeltaMessageContent);

/** A silent peer is pinged, and answers with a pong. */
export type Message =
  | DataMessage
  | (Envelope & { readonly type: 'Ping' })
  | (Envelope & { readonly type: 'Pong' });

/** A snapshot replaces all earlier records, and the others change what those restore. */
export type DiskRecord =
  | { readonly type: 'deltas'; readonly deltas: readonly Delta[] }
  /**
   * Garbage collection has dropped these deltas from the buffer, and discarded these elements of
   * sequences.
   */
  | {
      readonly type: 'collected';
      readonly dropped: readonly Dot[];
      readonly discarded: readonly Dot[];
    }
  /** These deltas were dropped from a full buffer before they were stable. */
  | { readonly type: 'evicted'; readonly dropped: readonly Dot[] }
  | ({ readonly type: 'snapshot'; readonly deltas: readonly Delta[] } & StoreMessage);

export function storeMessage({ objects, context }: Store): StoreMessage {
  const states = [...objects].map(([object, state]) => [object, plainState(state)] as const);
  return { objects: Object.fromEntries(states), context };
}

/** In the order of the schema, since bytes have the names in another order. */
export function storeFrom(schema: Schema, { objects, context }: StoreMessage): Store {
  const held = Object.keys(schema).filter((object) => Object.hasOwn(objects, object));
  const states = held.map(
    (object) => [object, stateFrom(schema, object, objects[object])] as const,
  );
  return { objects: new Map(states), context };
}

export function plainDelta({ state, ...delta }: Delta): Delta {
  return { ...delta, state: plainState(state) };
}

export function deltaFrom(schema: Schema, { state, ...delta }: Delta): Delta {
  return { ...delta, state: stateFrom(schema, delta.object, state) };
}

/** Sorted by name, so that equal states have equal texts. */
function plainState(state: unknown): unknown {
  const entries = entriesOf(state);
  return entries === undefined ? state : Object.fromEntries(sortedMap(entries));
}

function stateFrom(schema: Schema, object: ObjectName, state: unknown): unknown {
  if (schema[object] === 'LwwRegister') return state;
  const entries = new Map(Object.entries(state as NamedValues<string>));
  return schema[object] === 'OrSet' ? orSetOf(entries) : entries;
}

/** The sender's causal context when it sent this. */
export function seenBy(message: DataMessage): CausalContext {
  if (message.type === 'State') return message.context;
  return message.deltas.reduce((seen, { dot }) => withDot(seen, dot), message.since);
}
