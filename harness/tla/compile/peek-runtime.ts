/**
 * The runtime functions of peek.ts. Each returns what the operator would, or undefined, and never
 * throws. They test types with `instanceof`, because reading a property of an unassigned variable's
 * placeholder throws.
 */
import { vocabulary } from '../values/intern.ts';
import { Func, Rec, type Str, Tuple, type Value } from '../values/value.ts';

type Peeked = Value | undefined;

/** Larger domains are not searched. */
const scanMax = 24;

export function peekField(record: Peeked, name: Str): Peeked {
  if (!(record instanceof Rec)) return undefined;
  const { names } = record.shape;
  for (let i = 0; i < names.length; i++) if (names[i] === name) return record.values[i];
  return undefined;
}

export function peekImage(f: Peeked, x: Peeked): Peeked {
  if (f instanceof Tuple) return typeof x === 'number' && x > 0 ? f.items[x - 1] : undefined;
  // With typed model values, the search for an argument can fail before it is found.
  if (!(f instanceof Func) || vocabulary.hasTypedModelValues) return undefined;
  const { items } = f.domain;
  if (items.length > scanMax) return undefined;
  for (let i = 0; i < items.length; i++) if (items[i] === x) return f.values[i];
  return undefined;
}

export function peekHead(sequence: Peeked): Peeked {
  return sequence instanceof Tuple ? sequence.items[0] : undefined;
}

export function peekSum(a: Peeked, b: Peeked): Peeked {
  return typeof a === 'number' && typeof b === 'number' ? ifExact(a + b) : undefined;
}

export function peekDifference(a: Peeked, b: Peeked): Peeked {
  return typeof a === 'number' && typeof b === 'number' ? ifExact(a - b) : undefined;
}

function ifExact(result: number): Peeked {
  return Math.abs(result) <= Number.MAX_SAFE_INTEGER ? result : undefined;
}
