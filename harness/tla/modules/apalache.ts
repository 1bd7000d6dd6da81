/**
 * The operators of Apalache's module that stand for a nondeterministic choice. Their TLA+ text is
 * one fixed value, so a search that used it silently would miss behaviours. The rest of the module
 * is in community-library.ts.
 */
import { asSet, elementsOf } from '../values/membership.ts';
import type { Value } from '../values/value.ts';
import { host } from './host.ts';
import { type NativeModule, refused, unary, wrongArgument } from './native.ts';

export const guessRemark =
  'Guess took only the first element of its set, as in TLC. Apalache tries every element';

function guess(S: Value): Value {
  const [first, second] = elementsOf(asSet(S));
  if (first === undefined) throw wrongArgument('argument', 'Guess', 'a non-empty set', S);
  if (second !== undefined) host().remark?.(guessRemark);
  return first;
}

export const apalacheChoices: NativeModule = {
  name: 'Apalache',
  extends: [],
  operators: {
    Gen: refused(
      'Gen',
      [0],
      'it stands for any value of a type, which only Apalache can generate; choose from a finite set instead',
    ),
    Guess: unary(guess),
  },
};
