/** TLC's equality: TRUE, FALSE, or an error for values of incomparable types. */
import { EvaluationError } from '../diagnostic.ts';
import { enumerated, same } from './intern.ts';
import { str } from './make.ts';
import { mismatch } from './mismatch.ts';
import { show } from './print.ts';
import {
  argumentAt,
  type Func,
  type FunctionValue,
  imagesOf,
  isFunction,
  type ModelValue,
  type Rec,
  type SetValue,
  type Str,
  Tag,
  type Tuple,
  type Value,
} from './value.ts';

/**
 * `a = b`. Throws where TLC cannot tell, such as `1 = "a"`. Interns nothing: elements of composites
 * are interned already.
 */
export function equal(a: Value, b: Value): boolean {
  if (a === b) return true;
  return typeof a === 'number' && typeof b === 'number' ? false : equalInContent(a, b);
}

function equalInContent(a: Value, b: Value): boolean {
  if (typeof a !== 'object' || typeof b !== 'object') return differ(a, b);
  if (a.id !== 0 && b.id !== 0 && a.tag !== Tag.lazySet) return differ(a, b);
  const x = enumerated(a);
  const y = enumerated(b);
  return x === y || same(x, y) || differ(x, y);
}

/** Throws if TLC could not compare two values that are known to be different. */
export function assertComparable(a: Value, b: Value): void {
  differ(a, b);
}

/** For two unequal values: returns FALSE, or throws if their types are incomparable. */
function differ(a: Value, b: Value): false {
  if (typeof a !== 'object' || typeof b !== 'object')
    return typeof a === 'number' && typeof b === 'number' ? false : differInType(a, b);
  const { tag } = a;
  if (tag !== b.tag) return differInType(a, b);
  switch (tag) {
    case Tag.str:
      return false;
    case Tag.model:
      return a.type === (b as ModelValue).type ? false : differModelValues(a, b);
    case Tag.set:
    case Tag.tuple:
      return differItems(a.items, (b as SetValue | Tuple).items);
    case Tag.record:
      return a.shape === (b as Rec).shape ? differItems(a.values, (b as Rec).values) : false;
    case Tag.func:
      if (a.domain === (b as Func).domain) return differItems(a.values, (b as Func).values);
      return differFunctions(a, b as Func);
    default:
      return differInType(a, b);
  }
}

function differInType(a: Value, b: Value): false {
  if (typeof a !== 'object' || typeof b !== 'object') {
    if (typeof a === typeof b) return false;
    if (isModelValue(a) || isModelValue(b)) return differModelValues(a, b);
    throw new EvaluationError(mismatch('check equality of', a, b));
  }
  if (a.tag === Tag.tuple && b.tag === Tag.str) return differFromText(a, b);
  if (a.tag === Tag.model || b.tag === Tag.model) return differModelValues(a, b);
  if (isFunction(a) && isFunction(b)) return differFunctions(a, b);
  if (
    a.tag === Tag.lazySet &&
    b.tag === Tag.lazySet &&
    a.family !== undefined &&
    a.family === b.family
  )
    return false;
  throw new EvaluationError(mismatch('check equality of', a, b));
}

/**
 * As in TLC, a tuple treats a string as the tuple of its characters, but not the other way round:
 * `"a" = <<1>>` is an error, and `<<1, 2>> = "a"` is not. If the characters match we throw, because
 * the two are not the same value here.
 */
function differFromText(tuple: Tuple, text: Str): false {
  const letters = Array.from(text.text, str);
  const { items } = tuple;
  if (items.length === letters.length && items.every((item, i) => item === letters[i]))
    throw new EvaluationError(mismatch('check equality of', tuple, text));
  return differItems(items, letters);
}

function isModelValue(value: Value): value is ModelValue {
  return typeof value === 'object' && value.tag === Tag.model;
}

// An untyped model value differs from everything; a typed one may be compared with its own type and
// with untyped ones.
function differModelValues(a: Value, b: Value): false {
  const [model, other] = isModelValue(a) && a.type !== undefined ? [a, b] : [b, a];
  if (!isModelValue(model) || model.type === undefined) return false;
  if (!isModelValue(other)) {
    throw new EvaluationError(
      `Attempted to check equality of typed model value ${model.name} and non-model value\n${show(other)}`,
    );
  }
  if (other.type === undefined || other.type === model.type) return false;
  throw new EvaluationError(
    `Attempted to check equality of the differently-typed model values ${model.name} and ${other.name}`,
  );
}

// TLC compares element by element and so fails on {1} = {"a"}, but not on {1} = {"a", "b"}.
function differItems(a: readonly Value[], b: readonly Value[]): false {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) {
    if (a[i] !== b[i]) return differ(a[i] as Value, b[i] as Value);
  }
  return false;
}

// Functions with different domains differ whatever their images are.
function differFunctions(a: FunctionValue, b: FunctionValue): false {
  const imagesA = imagesOf(a);
  const imagesB = imagesOf(b);
  if (imagesA.length !== imagesB.length) return false;
  for (let i = 0; i < imagesA.length; i++) {
    const x = argumentAt(a, i);
    const y = argumentAt(b, i);
    if (x !== y) return differ(x, y);
  }
  return differItems(imagesA, imagesB);
}
