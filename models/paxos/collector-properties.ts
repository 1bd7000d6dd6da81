/** Properties of the acceptors' collectors. That no empty register remains is checked at rest, in replay and in the soak. */
import { type NodeStep, nodeInvariant, notBefore, sameData, stepProperty } from 'lockstep/model';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import type { CollectingAcceptor } from '../../impl/paxos/collector.ts';
import type { AcceptorRecord, Message } from '../../impl/paxos/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { emptyCells } from './workload.ts';

type Node = CollectingAcceptor;
type Step = Pick<NodeStep<Node>, 'effects'> & Record<'before' | 'after', Node | undefined>;

const { sent } = messageReaders<Message>();

const collects = (state: Node): boolean => Number.isFinite(state.collector?.setting.collectTicks);

/** The key that the collector begins to read in this step. */
function begunKey({ before, after }: Step): string | undefined {
  const isNew = before !== undefined && before.collector?.number !== after?.collector?.number;
  return isNew ? after?.collector?.attempt?.operation.key : undefined;
}

function writtenKeys({ effects }: Step): readonly string[] {
  return effects.flatMap((effect) => {
    const record = effect.kind === 'persist' ? (effect.record as AcceptorRecord | string) : '';
    return typeof record === 'object' && 'key' in record ? [record.key] : [];
  });
}

export const collectorInvariants = [
  nodeInvariant<Node>('exactly the cells without a value have an age', collects, (state) =>
    sameData([...state.ages.keys()].sort(), emptyCells(state).toSorted()),
  ),
  nodeInvariant<Node>(
    'a collector has at most two unfinished removals',
    collects,
    ({ collector }) => collector.removals.length <= 2,
  ),
  nodeInvariant<Node>(
    'a collector that is free to read leaves no register unused for two periods',
    collects,
    ({ collector: { attempt, removals }, ages }) =>
      attempt !== undefined ||
      removals.length === 2 ||
      [...ages].every(([key, age]) => age < 2 || removals.some((removal) => removal.key === key)),
  ),
];

export const collectorSteps = [
  stepProperty<Node>(
    'a collector takes its request numbers from the last block that it has reserved on disk',
    (step) => begunKey(step) !== undefined,
    ({ node, after, world }) =>
      world.nodes.get(node)?.records.filter((record) => typeof record === 'string').length ===
      Math.ceil(after.collector.number / blockSize),
  ),
  stepProperty<Node>(
    'a collector only reads, one empty register at a time, and none that it is removing',
    (step) => begunKey(step) !== undefined,
    (step) => {
      const { attempt, removals } = step.after.collector;
      const key = begunKey(step) as string;
      return (
        attempt?.operation.type === 'get' &&
        emptyCells(step.after).includes(key) &&
        removals.every((removal) => removal.key !== key) &&
        sent(step, 'Prepare').every((prepare) => prepare.key === key)
      );
    },
  ),
];

export const collectorTimed = [
  notBefore<Node>('a register is collected only after it was unused for collectTicks', {
    appliesTo: collects,
    opens: (step) => [...writtenKeys(step), begunKey(step) ?? []].flat(),
    forbids: begunKey,
    ticks: ({ collector }) => collector.setting.collectTicks,
  }),
];
