/**
 * Cases that the model does not generate: odd names, a lasting cut of one link, and the removal of
 * live nodes.
 */
import { expect, test } from 'vitest';
import { always } from '../../../models/broadcast/deliveries.ts';
import { remove } from '../../../models/broadcast/workload.ts';
import { Stage } from './stage.ts';

test('names of nodes and messages may be any text', () => {
  const nodes = ['__proto__', 'constructor', 'a b', '注文'];
  const stage = new Stage({ nodes });
  for (const node of nodes) stage.say(node, '').settle().say(node, `__proto__\n${node}`).settle();
  for (const node of nodes) expect(stage.given(node)).toHaveLength(8);
  expect(stage.broken(...always, 'uniform agreement')).toBeUndefined();
});

test('two nodes without a link forget a message that a third one reports as stable', () => {
  const stage = new Stage();
  stage.take({ type: 'partition', from: ['bob'], to: ['carol'] });
  stage.take({ type: 'partition', from: ['carol'], to: ['bob'] });
  for (let turn = 0; turn < 20; turn++) {
    stage.say('alice', `${turn}`).hearAll();
    for (const node of ['bob', 'carol']) {
      expect(stage.given(node)).toHaveLength(turn + 1);
      expect(stage.member(node).kept[0]?.length).toBeLessThan(3);
    }
  }
});

test('a node that was removed too soon is never credited with messages that it lacks', () => {
  const stage = new Stage();
  stage.take(remove('alice', 'carol'));
  stage.take(remove('bob', 'carol'));
  stage.say('alice', 'one').settle().say('carol', 'two').settle();
  expect(stage.given('bob')).toEqual(['one', 'two']);
  expect(stage.given('carol')).toEqual(['two']);
  expect(stage.member('carol').known[2]).toEqual([0, 0, 1]);
});

test('when the sides of a partition remove each other, only the majority delivers', () => {
  const minority = ['a', 'b'];
  const majority = ['c', 'd', 'e'];
  const stage = new Stage({ nodes: [...minority, ...majority] });
  for (const [from, to] of [
    [minority, majority],
    [majority, minority],
  ] as const) {
    stage.take({ type: 'partition', from, to });
    for (const node of from) for (const other of to) stage.take(remove(node, other));
  }
  stage.say('a', 'left').say('c', 'right').hearAll();
  expect(minority.flatMap((node) => stage.given(node))).toEqual([]);
  expect(majority.flatMap((node) => stage.given(node))).toEqual(['right', 'right', 'right']);
});
