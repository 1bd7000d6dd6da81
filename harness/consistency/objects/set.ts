/**
 * A set with add, remove and contains. Each element is a partition. A history that also reads the
 * whole set is checked against `snapshotSet`, which cannot be partitioned.
 */
import type { Answer, CollectionAccess, SequentialObject } from '../history.ts';
import { elementOutOfPlace } from '../impossible/elements.ts';
import { contentKey } from '../plain.ts';
import { phrase, type Value } from './value.ts';

export type SetInput =
  | { readonly type: 'add' | 'remove' | 'contains'; readonly value: Value }
  | { readonly type: 'members' };

/**
 * add, remove: whether the set changed, or `null` if the client does not know. contains: whether
 * the element is present. members: all elements, sorted by content key.
 */
export type SetOutput = boolean | null | readonly Value[];

/** Elements by their content keys. */
export type SetState = ReadonlyMap<string, Value>;

/**
 * The sequential specification of a set that can also be read as a whole. It has the inputs of
 * `set`, and `{ type: 'members' }`, which returns all elements sorted by their JSON text.
 */
export const snapshotSet: SequentialObject<SetState, SetInput, SetOutput> = {
  name: 'snapshot-set',
  initial: new Map(),
  apply,
  key: (state) => [...state.keys()].sort().join(),
  isRead: (input, output) =>
    input.type === 'contains' || input.type === 'members' || output === false,
  impossible: elementOutOfPlace,
  collection: {
    kind: 'snapshot-set',
    isEmpty: (state) => state.size === 0,
    access: snapshotAccess,
  },
  describe(input, output, outcome) {
    if (input.type === 'members') return phrase(['members'], { output, outcome, tells: true });
    return phrase([input.type, input.value], { output, outcome, tells: output !== null });
  },
};

/**
 * The sequential specification of a set, which is checked element by element. Its inputs have a
 * `value` and a `type`: `add` and `remove` return whether the set changed (or `null` if the client
 * does not know), and `contains` returns whether the element is present.
 *
 * @throws TypeError during checking, for a `members` input. Use `snapshotSet` for those.
 */
export const set: SequentialObject<SetState, SetInput, SetOutput> = {
  ...snapshotSet,
  name: 'set',
  partition(input) {
    if (input.type === 'members') throw new TypeError('set: to read all members, use snapshotSet');
    return contentKey(input.value);
  },
  collection: { kind: 'set', isEmpty: (state) => state.size === 0, access },
};

/** Covers adds and whole-set reads. Histories with other operations are left to the search. */
function snapshotAccess(
  input: SetInput,
  output: SetOutput | undefined,
): CollectionAccess | undefined {
  if (input.type === 'members')
    return output === undefined || Array.isArray(output)
      ? { type: 'all', values: output ?? [] }
      : undefined;
  const isAdded = input.type === 'add' && (output ?? true) === true;
  return isAdded ? { type: 'insert', value: input.value } : undefined;
}

// A removal that does not report whether it changed the set has no `CollectionAccess`.
function access(input: SetInput, output: SetOutput | undefined): CollectionAccess | undefined {
  if (input.type === 'members' || ![true, false, null, undefined].includes(output as boolean))
    return undefined;
  if (input.type === 'add')
    return output === false ? { type: 'present' } : { type: 'insert', value: input.value };
  if (output === null) return undefined;
  if (output === false) return { type: 'absent' };
  return input.type === 'contains' ? { type: 'present' } : { type: 'remove', value: input.value };
}

function apply(state: SetState, input: SetInput): readonly Answer<SetState, SetOutput>[] {
  if (input.type === 'members') return [{ state, output: members(state) }];
  const key = contentKey(input.value);
  const present = state.has(key);
  if (input.type === 'contains') return [{ state, output: present }];
  const changes = present === (input.type === 'remove');
  const next = changes ? changed(state, key, input) : state;
  return [
    { state: next, output: changes },
    { state: next, output: null },
  ];
}

function changed(state: SetState, key: string, input: SetInput & { value: Value }): SetState {
  const next = new Map(state);
  if (input.type === 'add') next.set(key, input.value);
  else next.delete(key);
  return next;
}

function members(state: SetState): readonly Value[] {
  return [...state.keys()].sort().map((key) => state.get(key)!);
}
