/** The condition, on runs that went well and were edited then: each promise is seen to fail. */
import { expect, test } from 'vitest';
import type { DiskRecord } from '../../../impl/broadcast/message.ts';
import { causalBroadcast, settled } from '../../../models/broadcast/deliveries.ts';
import { Stage } from './stage.ts';

/**
 * Alice broadcasts twice and Bob replies. The function then changes the records on Carol's disk.
 */
function edited(edit: (records: readonly DiskRecord[]) => readonly DiskRecord[]): Stage {
  const stage = new Stage();
  stage.say('alice', 'one').settle().say('alice', 'two').settle().say('bob', 'answer').settle();
  const nodes = [...stage.world.nodes].map(([name, node]) => {
    const records = name === 'carol' ? edit(node.records as DiskRecord[]) : node.records;
    return [name, { ...node, records }] as const;
  });
  stage.world = { ...stage.world, nodes: new Map(nodes) };
  return stage;
}

function judged(edit: (records: readonly DiskRecord[]) => readonly DiskRecord[]): string {
  const verdict = causalBroadcast.judge(edited(edit));
  return verdict.verdict === 'violation' ? `${verdict.broken}: ${verdict.words}` : verdict.verdict;
}

const isDelivery = ({ type }: DiskRecord) => type === 'delivered';

/** The stored messages are unchanged, and the deliveries are reordered. */
function reordered(order: readonly number[]) {
  return (records: readonly DiskRecord[]) => {
    const deliveries = records.filter(isDelivery);
    return [
      ...records.filter((record) => !isDelivery(record)),
      ...order.map((i) => deliveries[i] as DiskRecord),
    ];
  };
}

test('a correct run passes the check', () => {
  expect(judged((records) => records)).toBe('ok');
  expect(judged(reordered([0, 1, 2]))).toBe('ok');
});

test('nothing is delivered that was not broadcast', () => {
  const invented = (record: DiskRecord): DiskRecord =>
    record.type === 'held' ? { ...record, post: { ...record.post, value: 'three' } } : record;
  expect(judged((records) => records.map(invented))).toBe(
    "no creation: carol delivered 'three', which alice has not broadcast",
  );
});

test('nothing is delivered twice', () => {
  expect(judged(reordered([0, 0, 1, 2]))).toBe("no duplication: carol was given 'one' twice");
});

test('messages of one sender come in order, and an answer after its question', () => {
  expect(judged(reordered([1, 0, 2]))).toBe("FIFO order: carol was given 'two' before 'one'");
  expect(judged(reordered([0, 2, 1]))).toBe("causal order: carol was given 'answer' before 'two'");
});

test('eventually all nodes have all messages, and acknowledged ones stay', () => {
  const stage = edited(reordered([0, 1]));
  expect(settled(stage.world, stage)).toBe(
    "carol was never given 'answer', and alice was: UniformAgreementProp",
  );
  const forgetful = new Stage();
  forgetful.say('alice', 'one').settle();
  const empty = [...forgetful.world.nodes].map(
    ([name, node]) => [name, { ...node, records: [] }] as const,
  );
  const world = { ...forgetful.world, nodes: new Map(empty) };
  expect(causalBroadcast.judge({ world, steps: [] })).toMatchObject({
    broken: 'validity',
    words: "alice has lost 'one'",
  });
});
