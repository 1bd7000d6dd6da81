/**
 * The sequential object for client histories: a key-value store with bounded staleness, as in
 * BoundedObject.tla. A read with a bound of 0 is a get, and the condition is then linearizability.
 * Other reads also take effect at one instant, and return one of the newest values.
 */

import { kv, type SequentialObject } from 'lockstep/model';
import { isQuery, type Operation } from '../../impl/chain-replication/store.ts';
import type { Value } from '../../impl/lib/key-value.ts';

/** The values that a key has had, newest first, as many as a read may ask for. */
type State = ReadonlyMap<string, readonly Value[]>;

/** `boundMax`: bounds above it count as this one; with 0 every read must be linearizable. */
export function boundedKv(boundMax: number): SequentialObject<State, Operation, unknown> {
  return {
    name: 'kv with bounded reads',
    initial: new Map(),
    apply(state, input) {
      const values = state.get(input.key) ?? [null];
      const [current = null] = values;
      const after = (value: Value): State =>
        new Map(state).set(input.key, [value, ...values].slice(0, boundMax + 1));
      switch (input.type) {
        case 'get':
          return [{ state, output: current }];
        case 'read':
          return [...new Set(values.slice(0, Math.min(input.bound, boundMax) + 1))].map(
            (output) => ({ state, output }),
          );
        case 'put':
          return [{ state: after(input.value), output: null }];
        case 'cas':
          if (current !== input.from) return [{ state, output: false }];
          return [{ state: after(input.to), output: true }];
      }
    },
    key: (state) => JSON.stringify([...state].sort()),
    partition: ({ key }) => key,
    isRead: (input, output) => isQuery(input) || (input.type === 'cas' && output === false),
    describe(input, output, outcome) {
      if (input.type !== 'read') return kv.describe(input, output as Value, outcome);
      const { key, bound } = input;
      const words = kv.describe({ type: 'get', key }, output as Value, outcome);
      return bound === 0 ? words : `${words} (at most ${bound} behind)`;
    },
  };
}
