/**
 * The limit of the guarantee about flags. A flag's version always gives a user one variant. But a
 * user who has seen a feature may lose it again, because hosts learn a new percentage at different
 * times. Also: hosts that were removed.
 */
import { expect, test } from 'vitest';

import { createWorld, input, timer, work } from '../../../harness/model-api.ts';

import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { pageGuarantees } from '../../../models/progressive-rollout/condition.ts';
import { planOf } from '../../../models/progressive-rollout/mapping.ts';
import { protocolFor, replayed } from '../../../models/progressive-rollout/scopes.ts';
import { open, release, showTo } from '../../../models/progressive-rollout/workload.ts';

test('a feature can come and go while hosts learn a new percentage', () => {
  const pageFrom = (host: string) => [
    open('alice'),
    work('alice', host),
    timer(host, 'work alice'),
    work('alice', host),
  ];
  const { world } = playedOrThrow(createWorld(protocolFor(replayed)), [
    showTo(100),
    work('share', 'h2'),
    ...pageFrom('h2'),
    ...pageFrom('h3'),
  ]);
  expect(world.history.map(({ outcome }) => outcome)).toMatchObject(
    [true, false].map((shown) => ({ output: { head: { shown } } })),
  );
  expect(pageGuarantees.judge({ world, steps: [] }).verdict).toBe('ok');
});

test.each([
  ['bake', []],
  ['steady', [input('orchestrator', { type: 'roll back' })]],
])('a rollout whose canary was removed goes on to the phase %s', (phase, commands) => {
  const world = createWorld(protocolFor({ ...replayed, removedHosts: ['h1'] }));
  const moves = [release('v1'), ...commands, timer('orchestrator', 'beat')];
  expect(planOf(playedOrThrow(world, moves).world)?.phase).toBe(phase);
});
