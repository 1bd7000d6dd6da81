/**
 * A key-value store. Each key is a partition (locality), so a history is checked key by key. An
 * absent key reads as `null`, and a put of `null` is a delete.
 */
import type { History, Impossible, OutcomeType, SequentialObject } from '../history.ts';
import { missingPiece, type Texts, unwrittenString } from '../impossible/appends.ts';
import { type Sources, withoutSource } from '../impossible/sources.ts';
import { staleOrLost } from '../impossible/stale.ts';
import { contentKey, sameContent } from '../plain.ts';
import { phrase, type Value } from './value.ts';

/** An operation on a key-value store. */
export type KvInput =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: Value }
  | { readonly type: 'delete'; readonly key: string }
  /**
   * Appends to a string. An absent key counts as the empty string, and a number as its decimal
   * text.
   */
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  | { readonly type: 'cas'; readonly key: string; readonly from: Value; readonly to: Value };

/** get: the value or `null`. cas: whether it succeeded. put, delete, append: `null`. */
export type KvOutput = Value;

/**
 * The state of a key-value store. It holds only keys that differ from their initial value, so equal
 * stores are equal maps.
 */
export type KvState = ReadonlyMap<string, Value>;

/**
 * The initial contents: one value for all keys, or values by key, where missing keys are absent.
 */
export type KvInitial = Value | Readonly<Record<string, Value>>;

type Store = SequentialObject<KvState, KvInput, KvOutput>;

/**
 * The sequential specification of a key-value store, which is checked key by key. Every input has a
 * `key` and a `type`: `get` returns the value or `null`; `put` (`value`), `append` (`value`) and
 * `delete` return `null`; `cas` (`from`, `to`) returns whether it succeeded.
 *
 * @param initial One initial value for all keys (`null` for an empty store), or the initial values
 * by key.
 * @example
 * checkLinearizable(history, keyValueStore({ x: 0, y: 0 }));
 */
export function keyValueStore(initial: KvInitial): Store {
  const first = (key: string): Value => {
    if (typeof initial !== 'object' || initial === null) return initial;
    return Object.hasOwn(initial, key) ? initial[key]! : null;
  };
  const held = (state: KvState, key: string): Value =>
    state.has(key) ? state.get(key)! : first(key);
  return {
    name: 'kv',
    initial: new Map(),
    apply(state, input) {
      const { value, output } = answer(held(state, input.key), input);
      return [{ state: withValue(state, input.key, value, first(input.key)), output }];
    },
    key: stateKey,
    partition: (input) => input.key,
    isRead: (input, output) => input.type === 'get' || (input.type === 'cas' && output === false),
    growth: {
      excludes(state, input, output) {
        const current = held(state, input.key);
        if (input.type !== 'get' || typeof current !== 'string') return false;
        return typeof output !== 'string' || !output.startsWith(current);
      },
      resets: (input) => input.type !== 'get' && input.type !== 'append',
    },
    asRegister(input, output) {
      if (input.type === 'get') return { type: 'read', value: output ?? null };
      if ((output ?? null) !== null) return undefined;
      if (input.type === 'put') return { type: 'write', value: input.value };
      return input.type === 'delete' ? { type: 'write', value: null } : undefined;
    },
    impossible: (history) =>
      hasAppends(history)
        ? unwrittenString(history, texts(first(history[0]!.input.key)))
        : withoutSource(history, sources(first)),
    diagnose(history, _, stuck): Impossible | undefined {
      if (!hasAppends(history)) return staleOrLost(history, { ...sources(first), describe });
      return stuck === undefined ? undefined : missingPiece(history, texts(null), stuck);
    },
    describe,
  };
}

function describe(input: KvInput, output: KvOutput | undefined, outcome: OutcomeType): string {
  const tells = input.type === 'get' || input.type === 'cas';
  return phrase(words(input), { output, outcome, tells });
}

/**
 * The sequential specification of an initially empty key-value store. See `keyValueStore` for its
 * operations.
 */
export const kv: Store = keyValueStore(null);

function answer(current: Value, input: KvInput): { readonly value: Value; readonly output: Value } {
  switch (input.type) {
    case 'get':
      return { value: current, output: current };
    case 'put':
      return { value: input.value, output: null };
    case 'delete':
      return { value: null, output: null };
    case 'append':
      return { value: `${current ?? ''}${input.value}`, output: null };
    case 'cas':
      return sameContent(current, input.from)
        ? { value: input.to, output: true }
        : { value: current, output: false };
  }
}

function withValue(state: KvState, key: string, value: Value, first: Value): KvState {
  if ((state.has(key) ? state.get(key) : first) === value) return state;
  const next = new Map(state);
  if (value === first) next.delete(key);
  else next.set(key, value);
  return next;
}

const hasAppends = (history: History<KvInput, KvOutput>) =>
  history.some(({ input }) => input.type === 'append');

function brings(input: KvInput, output: KvOutput | undefined): Value[] {
  if (input.type === 'put') return [input.value];
  if (input.type === 'delete') return [null];
  return input.type === 'cas' && output !== false ? [input.to] : [];
}

function needs(input: KvInput, output: KvOutput): Value[] {
  if (input.type === 'get') return [output];
  return input.type === 'cas' && output !== false ? [input.from] : [];
}

/** One key that is never appended to. */
const sources = (first: (key: string) => Value): Sources<KvInput, KvOutput> => ({
  brings,
  needs,
  isInitial: (value, input) => sameContent(value ?? null, first(input.key)),
  verb: 'wrote',
  replaces: true,
  initially: (value) => ({ what: 'the store held it initially', value }),
});

const asText = ([value]: readonly Value[]) => (value === undefined ? undefined : `${value ?? ''}`);

/** One key that is appended to. */
const texts = (initial: Value): Texts<KvInput, KvOutput> => ({
  initial: `${initial ?? ''}`,
  appended: (input) => (input.type === 'append' ? `${input.value}` : undefined),
  put: (input, output) => asText(brings(input, output)),
  read: (input, output) => asText(needs(input, output)),
});

// The usual state has one key (a partition) whose value may be a long string. Nothing follows it,
// so it is not escaped.
function stateKey(state: KvState): string {
  if (state.size === 1) for (const [key, value] of state) return oneKey(key, value);
  const entries = [...state].map(([key, value]) => `${JSON.stringify(key)}:${contentKey(value)}`);
  return entries.sort().join();
}

function oneKey(key: string, value: Value): string {
  const shown = typeof value === 'string' ? `"${value}"` : contentKey(value);
  return `${JSON.stringify(key)} = ${shown}`;
}

function words(input: KvInput): unknown[] {
  if (input.type === 'cas') return ['cas', input.key, input.from, input.to];
  return 'value' in input ? [input.type, input.key, input.value] : [input.type, input.key];
}
