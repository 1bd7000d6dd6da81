/**
 * What clients see: a linearizable store, or with asynchronous replication a loss within the
 * reported lag.
 */

import type { Condition, World } from 'lockstep/model';
import {
  type KvInput,
  type KvOutput,
  type KvState,
  kv,
  type SequentialObject,
} from 'lockstep/model';
import type { Answered, Entry } from '../../impl/primary-backup/message.ts';
import { diskOf, epochsOf, replicasOf, sent } from './disk.ts';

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

/**
 * Asynchronous replication is not linearizable, so this accepts any value within the lag.
 * `lossWithinLag` bounds what is lost.
 */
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

export const lossWithinLag: Condition = {
  name: 'within the reported replication lag',
  // The condition reads the messages that were sent.
  needsSteps: true,
  judge({ world }) {
    const logs = epochsOf(world).map((epoch) => writtenIn(world, epoch));
    const newest = logs.findLast((log) => log.length > 0) ?? [];
    for (const { epoch, position, dest, answer } of sent(world, 'Reply')) {
      const left = inCommon(logs[epoch - 1] ?? [], newest);
      if (left >= position - answer.lag) continue;
      const words = `${dest} was answered at position ${position} with a lag of ${answer.lag}, and ${left} entries are left`;
      return { verdict: 'violation', broken: 'within the reported replication lag', words };
    }
    return { verdict: 'ok' };
  },
};

function writtenIn(world: World, epoch: number): readonly Entry[] {
  return replicasOf(world).flatMap((name) => diskOf(world, name).written.get(epoch) ?? []);
}

/** An entry is known by its position and its epoch. */
function inCommon(one: readonly Entry[], other: readonly Entry[]): number {
  const parted = one.findIndex(({ epoch }, index) => epoch !== other[index]?.epoch);
  return parted < 0 ? one.length : parted;
}
