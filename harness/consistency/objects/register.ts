/** A read/write register: the simplest object, and the one with the fastest checker. */
import type { SequentialObject } from '../history.ts';
import { type Sources, withoutSource } from '../impossible/sources.ts';
import { staleOrLost } from '../impossible/stale.ts';
import { contentKey, sameContent } from '../plain.ts';
import { phrase, type Value } from './value.ts';

export type RegisterInput =
  | { readonly type: 'read' }
  | { readonly type: 'write'; readonly value: Value };

/**
 * The sequential specification of a read/write register. Its inputs are `{ type: 'read' }`, which
 * returns the value, and `{ type: 'write', value }`, which returns `null`.
 *
 * @param initial The value before the first write. Default: `null`.
 */
export function register(initial: Value = null): SequentialObject<Value, RegisterInput, Value> {
  return {
    name: 'register',
    initial,
    apply: (state, input) =>
      input.type === 'read' ? [{ state, output: state }] : [{ state: input.value, output: null }],
    key: contentKey,
    isRead: (input) => input.type === 'read',
    asRegister(input, output) {
      if (input.type === 'read') return { type: 'read', value: output ?? null };
      return (output ?? null) === null ? { type: 'write', value: input.value } : undefined;
    },
    impossible: (history, first) => withoutSource(history, sources(first)),
    diagnose: (history, first) => staleOrLost(history, { ...sources(first), describe }),
    describe,
  };
}

const describe: SequentialObject<Value, RegisterInput, Value>['describe'] = (
  input,
  output,
  outcome,
) =>
  input.type === 'read'
    ? phrase(['read'], { output, outcome, tells: true })
    : phrase(['write', input.value], { output, outcome, tells: false });

const sources = (first: Value): Sources<RegisterInput, Value> => ({
  brings: (input) => (input.type === 'write' ? [input.value] : []),
  needs: (input, output) => (input.type === 'read' ? [output] : []),
  isInitial: (value) => sameContent(value, first),
  verb: 'wrote',
  replaces: true,
  initially: (value) => ({ what: 'the register held it initially', value }),
});
