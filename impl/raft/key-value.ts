/** The state machine of Raft's key-value store: its operations, their limits, and what they do. */
import { toUtf8 } from '../lib/codec/utf8.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import {
  integer,
  nameBytesMax,
  nullable,
  type Shape,
  text,
  variants,
} from '../lib/validation/shape.ts';
import type { Answer, Operation, Value } from './command.ts';
import { type ApplyContext, mapSnapshot, type StateMachine } from './state-machine.ts';
import { bytesPerWeight, entryWeight, pairWeight, totalWeight } from './storage/weight.ts';

/** Present keys only. */
type Values = ReadonlyMap<string, NonNullable<Value>>;

export type KeyValueMachine = StateMachine<Values, Operation, Answer>;

/** `valueBytesMax` is the limit of a value, in bytes of UTF-8. */
export function keyValueMachine(valueBytesMax: number): KeyValueMachine {
  const reason = `the value would exceed the limit of ${valueBytesMax} bytes`;
  return {
    name: 'raft',
    initial: new Map(),
    operations: operationShape(valueBytesMax),
    isRead: ({ type }) => type === 'get',
    read: answer,
    apply: applyOperation,
    snapshot: mapSnapshot(),
    outcome: ({ type }, output) =>
      type === 'append' && output === false ? { type: 'fail', reason } : { type: 'ok', output },
    // Logged only with an append that could reach it.
    valueLimit(store, { type, key }, pending) {
      if (type !== 'append') return undefined;
      const weight = pairWeight([key, store.get(key)]) + totalWeight(pending, entryWeight);
      return bytesPerWeight * weight <= valueBytesMax ? undefined : valueBytesMax;
    },
  };
}

function operationShape(valueBytesMax: number): Shape<Operation> {
  const key = text(Math.min(nameBytesMax, valueBytesMax));
  const string = text(valueBytesMax);
  const number = integer();
  const value: Shape<Value> = nullable({
    check: (given, path) => (typeof given === 'number' ? number : string).check(given, path),
  });
  return variants<Operation>({
    get: { key },
    put: { key, value },
    append: { key, value: string },
    cas: { key, from: value, to: value },
  });
}

export function applyOperation(
  store: Values,
  logged: Operation,
  { valueBytesMax }: ApplyContext,
): { readonly state: Values; readonly output: Answer } {
  const operation = parseOperation(store, logged, valueBytesMax);
  if (operation === undefined) return { state: store, output: false };
  return { state: written(store, operation), output: answer(store, operation) };
}

function answer(store: Values, operation: Operation): Answer {
  const current = store.get(operation.key) ?? null;
  if (operation.type === 'get') return current;
  return operation.type === 'cas' ? current === operation.from : null;
}

function written(store: Values, operation: Operation): Values {
  const current = store.get(operation.key) ?? null;
  switch (operation.type) {
    case 'get':
      return store;
    case 'put':
      return withValue(store, operation.key, operation.value);
    case 'append':
      return withValue(store, operation.key, `${current ?? ''}${operation.value}`);
    case 'cas':
      return current === operation.from ? withValue(store, operation.key, operation.to) : store;
  }
}

function withValue(store: Values, key: string, value: Value): Values {
  return value === null ? without(store, key) : withEntry(store, key, value);
}

/**
 * The operation that a committed command stands for. Undefined: it changes nothing, and its answer
 * is `false`. That holds for an append beyond its limit, and for malformed operations, which
 * version 0.1.0 let into the log. Those that it gave a meaning keep it: a key that is no string, or
 * a value that is absent or of another type.
 */
function parseOperation(
  store: Values,
  logged: unknown,
  valueBytesMax?: number,
): Operation | undefined {
  const { type, key: name, value = null, from, to = null } = (logged ?? {}) as Loose;
  if (name === undefined || !isPrimitive(name)) return undefined;
  const key = `${name}`;
  if (type === 'put') return { type, key, value };
  if (type === 'cas') return { type, key, from: from as Value, to };
  const current = store.get(key) ?? '';
  if (type !== 'append' || !isPrimitive(value) || !isPrimitive(current)) return undefined;
  const fits = valueBytesMax === undefined || toUtf8(`${current}${value}`).length <= valueBytesMax;
  return fits ? { type, key, value: `${value}` } : undefined;
}
type Loose = Partial<Record<'type' | 'key' | 'value' | 'from' | 'to', Value>>;

function isPrimitive(value: unknown): boolean {
  return typeof value !== 'object' || value === null;
}
