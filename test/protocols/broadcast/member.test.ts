/** A node in long use: any names and texts, bounded memory, restarts, and nodes that fail permanently. */
import { expect, test } from 'vitest';
import { always } from '../../../models/broadcast/deliveries.ts';
import { remove, say } from '../../../models/broadcast/workload.ts';
import { Stage } from './stage.ts';

test('names of nodes and messages may be any text', () => {
  const nodes = ['__proto__', 'constructor', 'a b', '注文'];
  const stage = new Stage({ nodes });
  for (const node of nodes) stage.say(node, '').settle().say(node, `__proto__\n${node}`).settle();
  for (const node of nodes) expect(stage.given(node)).toHaveLength(8);
  expect(stage.broken(...always, 'uniform agreement')).toBeUndefined();
});

test('nothing is kept of many messages, though a node was down meanwhile', () => {
  const stage = new Stage({ window: 2 });
  for (let turn = 0; turn < 20; turn++) {
    const down = ['alice', 'bob', 'carol'][turn % 3] as string;
    const speaker = ['bob', 'carol', 'alice'][turn % 3] as string;
    stage.take({ type: 'crash', node: down });
    stage.say(speaker, `${turn}`).settle();
  }
  for (const node of ['alice', 'bob', 'carol']) {
    expect(stage.given(node)).toHaveLength(20);
    expect(stage.member(node).kept).toEqual([[], [], []]);
  }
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

test('half of the nodes are no majority', () => {
  const stage = new Stage({ nodes: ['alice', 'bob', 'carol', 'dave'] });
  stage.say('alice', 'hello').arrive('hello to bob');
  expect(stage.given('bob')).toEqual([]);
  stage.arrive('hello to carol');
  expect(stage.given('carol')).toEqual([]);
  stage.arrive('hello to carol');
  expect(stage.given('carol')).toEqual(['hello']);
});

test('messages that keep coming do not put off what repairs the lost ones', () => {
  const stage = new Stage({ kind: 'reliable' });
  const timersOf = (value: string) =>
    stage.take(say('alice', value)).effects.filter(({ kind }) => kind === 'setTimer');
  expect(timersOf('one')).toHaveLength(1);
  expect(timersOf('two')).toEqual([]);
});

test('a restarted node recovers its messages, and not its knowledge of others', () => {
  const stage = new Stage();
  stage.say('alice', 'hello').arrive('hello to bob');
  stage.take({ type: 'crash', node: 'bob' });
  stage.take({ type: 'restart', node: 'bob' });
  const { delivered, kept, known } = stage.member('bob');
  expect(delivered).toEqual([1, 0, 0]);
  expect(kept[0]).toHaveLength(1);
  expect(known).toEqual([
    [1, 0, 0],
    [1, 0, 0],
    [0, 0, 0],
  ]);
});

test('a node keeps so many messages for others, and continues when one of these is removed', () => {
  const stage = new Stage({ window: 1 });
  stage.take({ type: 'crash', node: 'carol' });
  stage.say('alice', 'one').arrive('one to bob');
  for (const message of stage.world.network.inFlight.filter(({ dest }) => dest === 'alice'))
    stage.take({ type: 'deliver', message });
  stage.say('alice', 'two');
  expect(stage.outcomes()).toEqual(['alice 1', 'alice fail']);
  stage.take({ type: 'restart', node: 'carol' });
  stage.bury('carol').say('alice', 'three').settle();
  expect(stage.outcomes()).toEqual(['alice 1', 'alice fail', 'alice 2']);
  expect(stage.given('bob')).toEqual(['one', 'three']);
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

test('a removed node sends nothing more, and answers its waiting client', () => {
  const stage = new Stage();
  stage.say('alice', 'one').bury('alice').say('alice', 'two');
  expect(stage.outcomes()).toEqual(['alice info', 'alice fail']);
});

test('when the sides of a partition remove each other, only the majority delivers', () => {
  const [minority, majority] = [
    ['a', 'b'],
    ['c', 'd', 'e'],
  ];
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
