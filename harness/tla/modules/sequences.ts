/**
 * The module Sequences, as TLC has it: strings are sequences too for Len, \o, Head, Tail, SubSeq
 * and SelectSeq.
 */
import { OperatorError } from '../diagnostic.ts';
import { asSequence } from '../values/functions.ts';
import { seqSet } from '../values/infinite-set.ts';
import { cachedResult, cacheResult, canonical, codeOf, intern } from '../values/intern.ts';
import { emptyTuple, str } from '../values/make.ts';
import { Operation } from '../values/operation-cache.ts';
import { show } from '../values/print.ts';
import { appended } from '../values/update.ts';
import { Tag, Tuple, type Value } from '../values/value.ts';
import {
  asBoolean,
  binary,
  higherOrder,
  type NativeModule,
  type Operator,
  ternary,
  unary,
  wrongArgument,
} from './native.ts';

function isTuple(value: Value): value is Tuple {
  return typeof value === 'object' && value.tag === Tag.tuple;
}

function textOf(value: Value): string | undefined {
  return typeof value === 'object' && value.tag === Tag.str ? value.text : undefined;
}

/** The elements of a sequence argument. Throws TLC's error for any other value. */
export function sequenceItems(
  value: Value,
  operator: string,
  which = 'argument',
): readonly Value[] {
  if (typeof value === 'object' && value.tag === Tag.tuple) return value.items;
  const sequence = asSequence(value);
  if (sequence !== undefined) return sequence.items;
  const text = textOf(value);
  if (text !== undefined) return Array.from(text, str);
  throw wrongArgument(which, operator, 'a sequence', value);
}

/** A sequence of items that are interned. */
export function sequenceOf(items: readonly Value[]): Tuple {
  return items.length === 0 ? emptyTuple : new Tuple(items);
}

/** A sequence of these items; a string if `like` is one, in which case the items are strings. */
export function sequenceLike(like: Value, items: readonly Value[]): Value {
  if (textOf(like) === undefined) return sequenceOf(items);
  const texts = items.map(textOf);
  return texts.includes(undefined) ? sequenceOf(items) : str(texts.join(''));
}

function length(s: Value): number {
  if (isTuple(s)) return s.items.length;
  return textOf(s)?.length ?? sequenceItems(s, 'Len').length;
}

/** `s \\o t`, of two sequences or two strings. */
export function concatenate(s: Value, t: Value): Value {
  if (isTuple(s) && isTuple(t)) return joined(s, t);
  const text = textOf(s);
  if (text !== undefined) {
    const rest = textOf(t);
    if (rest !== undefined) return str(text + rest);
    throw new OperatorError(
      `Evaluating an expression of the form t \\o s when s is not a string:\n${show(t)}`,
    );
  }
  const left = asSequence(s);
  if (left === undefined) {
    throw new OperatorError(
      `Evaluating an expression of the form s \\o t when s is not a sequence:\n${show(s)}`,
    );
  }
  const end = textOf(t);
  const right = end === undefined ? asSequence(t) : sequenceOf(Array.from(end, str));
  if (right === undefined) {
    throw new OperatorError(
      `Evaluating an expression of the form t \\o s when s is not a sequence:\n${show(t)}`,
    );
  }
  return joined(left, right);
}

function joined(left: Tuple, right: Tuple): Tuple {
  if (left.items.length === 0) return right;
  if (right.items.length === 0) return left;
  if (left.items.length === 1 && right.id !== 0) return withFirst(left.items[0] as Value, right);
  if (right.items.length === 1) return withLast(left, right.items[0] as Value);
  return new Tuple([...left.items, ...right.items]);
}

/** `<<x>> \o s`, which is how PlusCal pushes a stack frame. */
function withFirst(x: Value, s: Tuple): Tuple {
  const code = codeOf(x);
  const known = cachedResult(s, Operation.prepend, code) as Tuple | undefined;
  return known ?? cacheResult(s, Operation.prepend, code, canonical(new Tuple([x, ...s.items])));
}

function withLast(s: Tuple, x: Value): Tuple {
  const code = codeOf(x);
  const known = cachedResult(s, Operation.append, code) as Tuple | undefined;
  return known ?? cacheResult(s, Operation.append, code, appended(s, x));
}

export function append(s: Value, x: Value): Value {
  if (isTuple(s)) return withLast(s, intern(x));
  const text = textOf(s);
  const end = textOf(x);
  if (text !== undefined && end !== undefined) return str(text + end);
  const sequence = asSequence(s);
  if (sequence === undefined) {
    throw new OperatorError(
      `Evaluating an expression of the form Append(v, s) when s is not a sequence:\n${show(s)}`,
    );
  }
  return withLast(sequence, intern(x));
}

function head(s: Value): Value {
  if (isTuple(s) && s.items.length > 0) return s.items[0] as Value;
  const text = textOf(s);
  const first = text !== undefined ? firstOf(text) : sequenceItems(s, 'Head')[0];
  if (first === undefined)
    throw new OperatorError('Attempted to apply Head to the empty sequence.');
  return first;
}

function firstOf(text: string): Value | undefined {
  return text === '' ? undefined : str(text.slice(0, 1));
}

function tail(s: Value): Value {
  if (isTuple(s) && s.id !== 0 && s.items.length > 0) {
    const known = cachedResult(s, Operation.tail, 0);
    return known ?? cacheResult(s, Operation.tail, 0, canonical(sequenceOf(s.items.slice(1))));
  }
  const text = textOf(s);
  const items = text === undefined ? sequenceItems(s, 'Tail') : undefined;
  if ((text ?? items)?.length === 0) {
    throw new OperatorError('Attempted to apply Tail to the empty sequence.');
  }
  return text !== undefined ? str(text.slice(1)) : sequenceOf((items as readonly Value[]).slice(1));
}

/** `SubSeq(s, m, n)`: empty if m > n, whatever they are; else both must be positions of s. */
export function subSequence(s: Value, m: Value, n: Value): Value {
  const text = textOf(s);
  const items = text === undefined ? sequenceItems(s, 'SubSeq', 'first argument') : undefined;
  if (typeof m !== 'number')
    throw wrongArgument('second argument', 'SubSeq', 'a natural number', m);
  if (typeof n !== 'number') throw wrongArgument('third argument', 'SubSeq', 'a natural number', n);
  if (m > n) return text === undefined ? emptyTuple : str('');
  const size = text?.length ?? (items as readonly Value[]).length;
  if (m < 1 || m > size) throw outside('second', s, m);
  if (n > size) throw outside('third', s, n);
  if (text !== undefined) return str(text.slice(m - 1, n));
  return m === 1 && n === size ? s : sequenceOf((items as readonly Value[]).slice(m - 1, n));
}

function outside(which: string, s: Value, position: number): OperatorError {
  return new OperatorError(
    `The ${which} argument of SubSeq must be in the domain of its first argument:\n${show(s)}\n, but instead it is\n${position}`,
  );
}

function selectSequence(s: Value, test: Operator): Value {
  const text = textOf(s);
  const items =
    text === undefined ? sequenceItems(s, 'SelectSeq', 'first argument') : Array.from(text, str);
  return sequenceOf(items.filter((item) => asBoolean(test(item), 'SelectSeq')));
}

export const sequences: NativeModule = {
  name: 'Sequences',
  extends: [],
  operators: {
    Seq: unary(seqSet),
    Len: unary(length),
    '\\o': binary(concatenate),
    Append: binary(append),
    Head: unary(head),
    Tail: unary(tail),
    SubSeq: ternary(subSequence),
    SelectSeq: higherOrder([0, 1], selectSequence),
  },
};
