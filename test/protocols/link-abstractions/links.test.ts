/** What random histories do not cover: repeated texts, odd names and a large window. */
import { expect, test } from 'vitest';
import { arrive, copy } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { linkAbstractions } from '../../../impl/link-abstractions/link-abstractions.ts';
import type { Setting } from '../../../impl/link-abstractions/message.ts';
import { symbolicKeys } from '../../../models/link-abstractions/attacker.ts';
import { deliveredTo, linkOf } from '../../../models/link-abstractions/mapping.ts';
import { send } from '../../../models/link-abstractions/workload.ts';
import { expectRefusedOptions } from '../refused-options.ts';
import { Stage } from './stage.ts';

test('a text that is sent twice is delivered twice, and a copy is not', () => {
  const again = send('alice', 'hello', 'bob');
  const stage = new Stage().play(again, ...copy('Data bob'), ...arrive('Data bob'), again).settle();
  expect(stage.given('bob')).toEqual(['hello', 'hello']);
});

test('nodes may have the names of members of JavaScript objects, and texts may be empty', () => {
  const nodes = ['constructor', '__proto__'];
  const stage = new Stage();
  const setting = { nodes, window: 2, timeoutTicks: [10, 40] } as const;
  stage.world = createWorld(linkAbstractions(setting, symbolicKeys), { strict: true });
  stage
    .play(send('constructor', '', '__proto__'), send('__proto__', '\u20ac', 'constructor'))
    .settle();
  expect(nodes.map((node) => deliveredTo(stage.world, node).map(({ text }) => text))).toEqual([
    ['\u20ac'],
    [''],
  ]);
});

test('999 early numbers collapse into one when the gap is filled', () => {
  const setting = { nodes: ['alice', 'bob'], window: 1_000, timeoutTicks: [10, 40] } as const;
  const stage = new Stage();
  stage.world = createWorld(linkAbstractions(setting, symbolicKeys));
  const texts = Array.from({ length: 1_000 }, (_, i) => `a${i + 1}`);
  stage.play(...texts.map((text) => send('alice', text, 'bob')));
  const [first, ...others] = stage.world.network.inFlight;
  for (const message of others) stage.take({ type: 'deliver', message });
  expect(linkOf(stage.world, 'bob')?.seen.get('alice')?.early).toHaveLength(999);
  stage.take({ type: 'deliver', message: first ?? { type: '', source: '', dest: '' } });
  expect(linkOf(stage.world, 'bob')?.seen.get('alice')).toEqual({
    epoch: 1,
    upTo: 1_000,
    early: [],
  });
});

test('invalid options are refused', () => {
  expectRefusedOptions<Omit<Setting, 'nodes'>>(
    (options) => linkAbstractions({ nodes: [], ...options }, symbolicKeys),
    [
      [{ window: 0, timeoutTicks: [1, 2] }, 'window must be'],
      [{ window: 1, timeoutTicks: [0, 2] }, 'timeoutTicks[0] must be'],
      [{ window: 1, timeoutTicks: [1, 0] }, 'timeoutTicks[1] must be'],
    ],
  );
});
