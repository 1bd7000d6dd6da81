/** The sequential blob store that client histories must be linearizable against. */
import { keyOf, type SequentialObject } from 'lockstep/model';
import type { Operation, Output } from '../../impl/blob-store/message.ts';
import { sha256 } from '../../impl/lib/hash/sha256.ts';

export const etagFor = (value: string | undefined): string | null =>
  value === undefined ? null : sha256(value).slice(0, 32);

export const blobMap: SequentialObject<ReadonlyMap<string, string>, Operation, Output> = {
  name: 'blob store',
  initial: new Map(),
  key: keyOf,
  describe: (operation, output) => `${keyOf(operation)}: ${keyOf(output ?? null)}`,
  apply(state, operation) {
    if (operation.type === 'list') {
      const { prefix, after, limit } = operation;
      const keys = [...state.keys()].filter(
        (key) => key.startsWith(prefix) && (after === undefined || key > after),
      );
      return [{ state, output: keys.sort().slice(0, limit) }];
    }
    const value = state.get(operation.key);
    if (operation.type === 'get')
      return [
        { state, output: value === undefined ? null : { value, etag: etagFor(value) as string } },
      ];
    const others = [...state].filter(([key]) => key !== operation.key);
    if (operation.type === 'delete') return [{ state: new Map(others), output: null }];
    if (operation.ifMatch !== undefined && operation.ifMatch !== etagFor(value))
      return [{ state, output: null }];
    return [
      {
        state: new Map(others).set(operation.key, operation.value),
        output: etagFor(operation.value),
      },
    ];
  },
};
