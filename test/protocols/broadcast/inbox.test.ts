/**
 * Delivery to the application: backpressure, the size of a reply, and snapshots without an inbox.
 */
import { expect, test } from 'vitest';
import { broadcastGroup } from '../../../impl/broadcast/broadcast.ts';
import { repliesOf } from '../../../models/broadcast/mapping.ts';
import { poll } from '../../../models/broadcast/workload.ts';
import { Stage } from './stage.ts';

function polled(stage: Stage, node: string, after: number): readonly string[] {
  stage.take(poll(node, after));
  return (repliesOf(stage.world, node).at(-1) ?? []).map(({ value }) => value);
}

test('applications that wait for their broadcasts do not block each other with full inboxes', () => {
  const stage = new Stage({ inboxMax: 1 });
  for (const node of ['alice', 'bob', 'carol']) polled(stage, node, 0);
  stage.say('bob', 'two').say('carol', 'three').lose();
  stage.say('alice', 'one').hearAll().settle();
  expect(stage.outcomes().slice(3, 6)).toEqual(['bob waits', 'carol 1', 'alice 1']);
  // Bob now waits only for applications that are free to poll.
  polled(stage, 'carol', 2);
  expect(stage.settle().outcomes().slice(3, 6)).toEqual(['bob 1', 'carol 1', 'alice 1']);
});

test('a poll returns no more than fits into a frame, and the next one continues', () => {
  const stage = new Stage();
  for (const letter of 'abcde') stage.say('alice', letter.repeat(2 ** 20)).hearAll();
  expect(polled(stage, 'bob', 0).map(([first]) => first)).toEqual(['a', 'b', 'c']);
  expect(polled(stage, 'bob', 3).map(([first]) => first)).toEqual(['d', 'e']);
});

test('positions continue after a snapshot that has no inbox', () => {
  const program = broadcastGroup({ nodes: ['alice'], window: 1 }).program('alice');
  const snapshot = { known: [[7]], delivered: [7], kept: [[]], removed: [false] };
  const { state } = program.start('alice', [{ type: 'so far', ...snapshot }], new Map());
  expect(program.call?.(state, { type: 'broadcast', value: 'next' })?.state.inbox).toEqual([
    { position: 8, origin: 'alice', number: 8, value: 'next' },
  ]);
});

test.each([{ fanout: 0 }, { inboxMax: 0 }, { gossipTicks: Number.NaN }, { reorderMax: -1 }])(
  'the option %j is refused',
  (option) => {
    expect(() => broadcastGroup({ nodes: ['a', 'b'], window: 1, ...option })).toThrow(RangeError);
  },
);
