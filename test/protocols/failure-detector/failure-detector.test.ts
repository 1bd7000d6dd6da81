/** Invalid options, a lost disk, and a larger group than those of the model. */
import { describe, expect, test } from 'vitest';
import { reboot, restart, work } from '../../../harness/conformance/model/moves.ts';
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { failureDetector } from '../../../impl/failure-detector/failure-detector.ts';
import type { Message } from '../../../impl/failure-detector/message.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { detectorOf, mapping } from '../../../models/failure-detector/mapping.ts';
import { calm } from '../../../models/failure-detector/scenarios.ts';
import { PlainStage } from '../../stage.ts';

function play(protocol: Protocol, moves: readonly (Event | Move)[]): PlainStage {
  return new PlainStage(createWorld(protocol, { strict: true }), mapping).play(...moves);
}

test.each([{ nodes: ['a', 'a'] }, { seeds: ['b'] }, { windowBeats: 0 }, { windowBeats: 1.5 }])(
  'the options %j are refused',
  (wrong) => {
    expect(() => failureDetector({ nodes: ['a'], ...wrong })).toThrow(RangeError);
  },
);

test('a node whose disk is lost begins above all incarnations that others remember', () => {
  const all = ['a', 'b'];
  const stage = play(failureDetector({ nodes: all }), [
    work(...all),
    ...reboot('b'),
    work(...all),
    ...reboot('b'),
    work(...all),
    { type: 'loseDisk', node: 'b' } as const,
    restart('b'),
    ...calm(2, ...all),
  ]);
  expect(detectorOf(stage.world, 'a')?.members.get('b')).toMatchObject({
    status: 'alive',
    incarnation: 4,
  });
});

describe('a group of twenty', () => {
  const nodes = Array.from({ length: 20 }, (_, index) => `n${index + 10}`);
  const protocol = failureDetector({ nodes, seeds: ['n10'], claimsMax: 4, copies: 1 });
  const probesIn = (steps: PlainStage['steps']) =>
    steps.flatMap(({ effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' && effect.message.type === 'Ping'
          ? (effect.message as Message).claims.length
          : [],
      ),
    );

  test('finds together by one seed, and then has no more updates to gossip', () => {
    const { steps, world } = play(protocol, calm(24, ...nodes));
    const sizes = nodes.map((node) => detectorOf(world, node)?.members.size);
    expect(new Set(sizes)).toEqual(new Set([20]));
    // Its own claim, and the four that the setting allows.
    expect(Math.max(...probesIn(steps))).toBe(5);
    expect(new Set(probesIn(steps.slice(-100)))).toEqual(new Set([1]));
  });
});
