/** Each kind and order of broadcast keeps its own promise, and breaks the next stronger one on a run that is kept here. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { PropertyName } from '../../../models/broadcast/deliveries.ts';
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

describe('uniform, in causal order', () => {
  const nodes = ['alice', 'bob', 'carol'];
  const choices = fc.array(fc.tuple(fc.nat(2), fc.nat(5)), { minLength: 3, maxLength: 20 });

  /** A node broadcasts, or receives one of the messages in flight to it. */
  function play(list: readonly (readonly [number, number])[]): Stage {
    const stage = new Stage();
    for (const [index, choice] of list) {
      const node = nodes[index] as string;
      const { inFlight } = stage.world.network;
      const message = inFlight.filter(({ dest }) => dest === node)[choice];
      if (message !== undefined) stage.take({ type: 'deliver', message });
      else if (!stage.outcomes().includes(`${node} waits`)) stage.say(node, `${node} ${choice}`);
    }
    return stage.settle();
  }
  const keeps = (stage: Stage, ...names: readonly PropertyName[]) =>
    stage.broken(...names) === undefined;

  test('every generated run satisfies the guarantees of its kind', () => {
    for (const list of fc.sample(choices, { seed: 11, numRuns: 100 })) {
      expect(play(list).broken(...always, 'causal order', 'uniform agreement')).toBeUndefined();
    }
  });

  test('there is no one order of all messages: a generated run shows it', () => {
    const inOneOrder = fc.property(choices, (list) => keeps(play(list), 'total order'));
    const found = fc.check(inOneOrder, { seed: 11, numRuns: 1_000 });
    expect(found.failed).toBe(true);
    const [list] = found.counterexample as [[number, number][]];
    expect(list).toMatchInlineSnapshot(`
      [
        [
          0,
          0,
        ],
        [
          0,
          0,
        ],
        [
          1,
          1,
        ],
      ]
    `);
  });
});
