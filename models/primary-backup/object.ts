/** What clients of the synchronous and of the semi-synchronous mode rely on: a store of which no failover takes anything away. */
import {
  type KvInput,
  type KvOutput,
  type KvState,
  kv,
  type SequentialObject,
} from 'lockstep/model';
import type { Answered } from '../../impl/primary-backup/message.ts';

/** A key-value store, and each answer says that it is safe. */
export const safeStore: SequentialObject<KvState, KvInput, Answered> = {
  name: 'kv without loss in a failover',
  initial: kv.initial,
  apply: (state, input) =>
    kv.apply(state, input).map(({ state: next, output: value }) => ({
      state: next,
      output: { value, lag: 0 } as Answered,
    })),
  key: kv.key,
  partition: ({ key }) => key,
  isRead: (input, output) => kv.isRead?.(input, output.value as KvOutput) === true,
  describe: (input, output, outcome) => kv.describe(input, output?.value as KvOutput, outcome),
};
