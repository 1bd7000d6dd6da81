/**
 * Single-point updates of interned values: EXCEPT, `S \cup {x}`, `S \ {x}` and Append. The new hash
 * is the old one with one summand changed. Most results are already interned, because a
 * specification moves between few values, and are then found without allocating or rehashing.
 * Callers try the operation cache first, which is faster still.
 */
import { candidate, hashAt, hashOf, saltOf } from './intern.ts';
import { sortedSet } from './make.ts';
import { Func, type FunctionValue, Rec, SetValue, Tag, Tuple, type Value } from './value.ts';

/** The function with one image replaced by an interned value. */
export function withImage(f: FunctionValue, position: number, image: Value): FunctionValue {
  const old = f.tag === Tag.tuple ? f.items : f.values;
  if (old[position] === image) return f;
  let hash = 0;
  if (f.hash !== 0) {
    const salt = saltOf(f);
    const change = hashAt(image, position) - hashAt(old[position] as Value, position);
    hash = (((f.hash ^ salt) + change) | 0) ^ salt;
    const found = candidate(hash);
    if (found !== undefined && isLike(found, f)) {
      const values = found.tag === Tag.tuple ? found.items : found.values;
      if (differsAt(values, old, position, image)) return found;
    }
  }
  const values = old.slice();
  values[position] = image;
  const made = remade(f, values);
  made.hash = hash;
  return made;
}

function isLike(found: object & { tag: number }, f: FunctionValue): found is FunctionValue {
  if (found.tag !== f.tag) return false;
  if (f.tag === Tag.record) return (found as Rec).shape === f.shape;
  return f.tag === Tag.tuple || (found as Func).domain === f.domain;
}

function remade(f: FunctionValue, values: readonly Value[]): FunctionValue {
  if (f.tag === Tag.tuple) return new Tuple(values);
  return f.tag === Tag.record ? new Rec(f.shape, values) : new Func(f.domain, values);
}

function differsAt(
  values: readonly Value[],
  old: readonly Value[],
  position: number,
  image: Value,
): boolean {
  if (values.length !== old.length || values[position] !== image) return false;
  for (let i = 0; i < old.length; i++) if (values[i] !== old[i] && i !== position) return false;
  return true;
}

/** The sequence with one more element, which is interned. */
export function appended(sequence: Tuple, x: Value): Tuple {
  const { items } = sequence;
  let hash = 0;
  if (sequence.hash !== 0) {
    const salt = saltOf(sequence);
    const more = hashAt(x, items.length) + 1;
    hash = (((sequence.hash ^ salt) + more) | 0) ^ salt;
    const found = candidate(hash);
    if (
      found !== undefined &&
      found.tag === Tag.tuple &&
      isLonger(found.items, items, items.length, x)
    )
      return found;
  }
  const made = new Tuple(items.toSpliced(items.length, 0, x));
  made.hash = hash;
  return made;
}

/** Whether `long` is `short` with x inserted at this index. */
function isLonger(long: readonly Value[], short: readonly Value[], at: number, x: Value): boolean {
  if (long.length !== short.length + 1 || long[at] !== x) return false;
  for (let i = 0; i < at; i++) if (long[i] !== short[i]) return false;
  for (let i = at; i < short.length; i++) if (long[i + 1] !== short[i]) return false;
  return true;
}

/** The set with an interned element inserted at its sorted position. */
export function inserted(S: SetValue, at: number, x: Value): SetValue {
  const { items } = S;
  let hash = 0;
  if (S.hash !== 0) {
    const salt = saltOf(S);
    hash = (((S.hash ^ salt) + hashOf(x) + 1) | 0) ^ salt;
    const found = candidate(hash);
    if (found !== undefined && found.tag === Tag.set && isLonger(found.items, items, at, x))
      return found;
  }
  const made = new SetValue(items.toSpliced(at, 0, x));
  made.hash = hash;
  return made;
}

/** The set without the element at this index. */
export function without(S: SetValue, at: number): SetValue {
  const { items } = S;
  let hash = 0;
  const x = items[at] as Value;
  if (S.hash !== 0) {
    const salt = saltOf(S);
    hash = (((S.hash ^ salt) - hashOf(x) - 1) | 0) ^ salt;
    const found = candidate(hash);
    if (found !== undefined && found.tag === Tag.set && isLonger(items, found.items, at, x))
      return found;
  }
  const made = sortedSet(items.toSpliced(at, 1));
  if (made.id === 0) made.hash = hash;
  return made;
}
