/**
 * The limit of the guarantee about flags. A flag's version always gives a user one variant. But a user who has seen a feature may
 * lose it again, because hosts learn a new percentage at different times.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { timer } from '../../../harness/conformance/moves.ts';
import { applyDetailed } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { openOperation } from '../../../harness/simulation/history.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Board } from '../../../impl/progressive-rollout/board.ts';
import type { Page } from '../../../impl/progressive-rollout/message.ts';
import { pageGuarantees } from '../../../models/progressive-rollout/condition.ts';
import { model } from '../../../models/progressive-rollout/model.ts';
import { open, showTo } from '../../../models/progressive-rollout/workload.ts';
import { isWhole } from '../../effort.ts';

const turns = ['alice', 'h1', 'h2', 'h3', 'the share grows'] as const;
type Turn = (typeof turns)[number];
const choices = fc.array(fc.constantFrom(...turns), { minLength: 10, maxLength: 40 });

/** Alice gets her page, or opens one; a host hears of the share. */
function eventOf(world: World, turn: Turn): Event | undefined {
  if (turn === 'the share grows') {
    const board = world.nodes.get('share')?.state as Board;
    return showTo((board.notice.table.get('cart') ?? 0) + 20);
  }
  const message = world.network.inFlight.find(({ source, dest }) => [source, dest].includes(turn));
  if (message !== undefined) return { type: 'deliver', message };
  if (turn !== 'alice') return undefined;
  if (openOperation(world, turn) === undefined) return open(turn);
  const host = [...world.nodes].find(([, { timers }]) => timers.has('work alice'))?.[0];
  return host === undefined ? undefined : timer(host, 'work alice');
}

function play(list: readonly Turn[]): World {
  return list.reduce(
    (world, turn) => {
      const event = eventOf(world, turn);
      return (event && applyDetailed(world, event)?.after) ?? world;
    },
    createWorld(model.replay.protocol, { network: 'copies' }),
  );
}

const isSticky = (list: readonly Turn[]) =>
  pageGuarantees.judge({ world: play(list), steps: [] }).verdict === 'ok';

function isNeverTaken(list: readonly Turn[]): boolean {
  const shown = play(list).history.flatMap(({ outcome }) =>
    outcome?.type === 'ok' ? [(outcome.output as Page).head.shown] : [],
  );
  return !shown.some((before, index) => before && shown[index + 1] === false);
}

describe('a feature flag', () => {
  test('gives one answer for each version, on every generated history', () => {
    for (const list of fc.sample(choices, { seed: 11, numRuns: 300 }))
      expect(isSticky(list)).toBe(true);
  });

  test.runIf(isWhole)(
    'can come and go while hosts learn a new percentage: a generated history shows it',
    () => {
      const found = fc.check(fc.property(choices, isNeverTaken), { seed: 11, numRuns: 10_000 });
      expect(found.failed).toBe(true);
      const [list] = found.counterexample as [Turn[]];
      expect(isSticky(list)).toBe(true);
      expect(list).toMatchInlineSnapshot(`
      [
        "the share grows",
        "h2",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
        "alice",
      ]
    `);
    },
  );
});
