/** The sequential object of the synchronous and semi-synchronous modes. */
import {
  type KvInput,
  type KvOutput,
  type KvState,
  kv,
  type SequentialObject,
} from 'lockstep/model';
import type { Answered } from '../../impl/primary-backup/message.ts';

/** A key-value store whose replies all report a replication lag of 0. */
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

/** Asynchronous replication is not linearizable, so this accepts any value within the lag. loss.ts bounds what is lost. */
export const laggingStore = (lagMax: number): SequentialObject<null, KvInput, Answered> => ({
  name: 'kv with a bounded replication lag',
  initial: null,
  apply(state, _input, observed) {
    const output = (observed?.output ?? { value: null, lag: 0 }) as Answered;
    return output.lag <= lagMax ? [{ state, output }] : [];
  },
  key: () => '',
  describe: safeStore.describe,
});
