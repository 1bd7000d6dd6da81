/**
 * A register with compare-and-set, as etcd, ZooKeeper and Consul offer it and as Jepsen tests it.
 */
import type { Answer, OutcomeType, SequentialObject } from '../history.ts';
import { type Sources, withoutSource } from '../impossible/sources.ts';
import { staleOrLost } from '../impossible/stale.ts';
import { contentKey, sameContent } from '../plain.ts';
import { phrase, type Value } from './value.ts';

export type CasRegisterInput =
  | { readonly type: 'read' }
  | { readonly type: 'write'; readonly value: Value }
  | { readonly type: 'cas'; readonly from: Value; readonly to: Value };

/** A read returns the value, a write `null`, and a compare-and-set whether it succeeded. */
export type CasRegisterOutput = Value;

/**
 * The sequential specification of a register with compare-and-set. Its inputs are those of
 * `register`, and `{ type: 'cas', from, to }`, which returns whether it succeeded.
 *
 * @param initial The value before the first write. Default: `null`.
 */
export function casRegister(
  initial: Value = null,
): SequentialObject<Value, CasRegisterInput, CasRegisterOutput> {
  return {
    name: 'cas-register',
    initial,
    apply: (state, input) => [answer(state, input)],
    key: contentKey,
    isRead: (input, output) => input.type === 'read' || (input.type === 'cas' && output === false),
    asRegister(input, output) {
      if (input.type === 'read') return { type: 'read', value: output ?? null };
      if (input.type === 'cas' || (output ?? null) !== null) return undefined;
      return { type: 'write', value: input.value };
    },
    impossible: (history, first) => withoutSource(history, sources(first)),
    diagnose: (history, first) => staleOrLost(history, { ...sources(first), describe }),
    describe,
  };
}

function describe(
  input: CasRegisterInput,
  output: Value | undefined,
  outcome: OutcomeType,
): string {
  if (input.type === 'read') return phrase(['read'], { output, outcome, tells: true });
  if (input.type === 'cas')
    return phrase(['cas', input.from, input.to], { output, outcome, tells: true });
  return phrase(['write', input.value], { output, outcome, tells: false });
}

const sources = (first: Value): Sources<CasRegisterInput, CasRegisterOutput> => ({
  brings: (input, output) =>
    input.type === 'write' ? [input.value] : isSet(input, output) ? [input.to] : [],
  needs: (input, output) =>
    input.type === 'read' ? [output] : isSet(input, output) ? [input.from] : [],
  isInitial: (value) => sameContent(value, first),
  verb: 'wrote',
  replaces: true,
  initially: (value) => ({ what: 'the register held it initially', value }),
});

/** A compare-and-set that succeeded, or may have. */
function isSet(
  input: CasRegisterInput,
  output: CasRegisterOutput | undefined,
): input is CasRegisterInput & { type: 'cas' } {
  return input.type === 'cas' && output !== false;
}

function answer(state: Value, input: CasRegisterInput): Answer<Value, Value> {
  if (input.type === 'read') return { state, output: state };
  if (input.type === 'write') return { state: input.value, output: null };
  return sameContent(state, input.from)
    ? { state: input.to, output: true }
    : { state, output: false };
}
