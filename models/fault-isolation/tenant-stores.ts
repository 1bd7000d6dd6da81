/**
 * The sequential object that client histories must be linearizable against: one key-value store for
 * each tenant.
 */
import { keyOf, type SequentialObject } from 'lockstep/model';
import type { Operation } from '../../impl/fault-isolation/message.ts';
import type { Answer, Value } from '../../impl/lib/key-value.ts';

export const tenantStores: SequentialObject<ReadonlyMap<string, Value>, Operation, Answer> = {
  name: 'a key-value store for each tenant',
  initial: new Map(),
  key: keyOf,
  describe: (operation, output) => `${keyOf(operation)}: ${keyOf(output ?? null)}`,
  apply(state, operation) {
    // A poison pill never succeeds.
    if (operation.isPoison) return [];
    const name = keyOf([operation.tenant, operation.key]);
    const value = state.get(name) ?? null;
    if (operation.type === 'get') return [{ state, output: value }];
    if (operation.type === 'put')
      return [{ state: new Map(state).set(name, operation.value), output: null }];
    return [
      value === operation.from
        ? { state: new Map(state).set(name, operation.to), output: true }
        : { state, output: false },
    ];
  },
};
