/**
 * Each kind and order of broadcast keeps its own promise, and breaks the next stronger one on a run
 * that is kept here.
 */
import { expect, test } from 'vitest';
import { Stage } from './stage.ts';

const always = ['no creation', 'no duplication', 'validity', 'FIFO order'] as const;

test('best effort: the sender dies half way, and its message stays where it is', () => {
  const stage = new Stage({ kind: 'best effort' });
  stage.say('alice', 'hello').arrive('hello to bob').lose().bury('alice').settle();
  expect(stage.broken(...always)).toBeUndefined();
  expect(stage.broken('agreement')).toBe("agreement: carol was never given 'hello', and bob was");
});

test('reliable: only the dead have delivered the message', () => {
  const stage = new Stage({ kind: 'reliable' });
  stage.say('alice', 'hello').lose().bury('alice').settle();
  expect(stage.broken(...always, 'agreement')).toBeUndefined();
  expect(stage.broken('uniform agreement')).toBe(
    "uniform agreement: bob was never given 'hello', and alice was",
  );
});

test('reliable: every node that has the message passes it on', () => {
  const stage = new Stage({ kind: 'reliable' });
  stage.say('alice', 'hello').arrive('hello to bob').lose().bury('alice').settle();
  expect(stage.given('carol')).toEqual(['hello']);
});

test('uniform, in FIFO order: the answer comes before its question', () => {
  const stage = new Stage({ order: 'fifo' });
  stage.say('alice', 'question').arrive('question to bob').say('bob', 'answer');
  stage.arrive('answer to carol').settle();
  expect(stage.broken(...always, 'uniform agreement')).toBeUndefined();
  expect(stage.broken('causal order')).toBe(
    "causal order: carol was given 'answer' before 'question'",
  );
});

test('uniform, in causal order: two concurrent messages are delivered in two orders', () => {
  const stage = new Stage();
  stage.say('alice', 'one').say('bob', 'two').arrive('one to bob', 'two to alice').settle();
  expect(stage.broken(...always, 'causal order', 'uniform agreement')).toBeUndefined();
  expect(stage.given('alice')).toEqual(stage.given('bob').toReversed());
});
