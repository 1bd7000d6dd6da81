/**
 * The condition of a shared limit detects one token too many, and the next stronger condition does
 * not hold.
 */
import { expect, test } from 'vitest';
import { timer } from '../../../harness/conformance/model/moves.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Setting } from '../../../impl/rate-limiter/message.ts';
import { withinBound } from '../../../models/rate-limiter/bound.ts';
import { mapping } from '../../../models/rate-limiter/mapping.ts';
import { model } from '../../../models/rate-limiter/model.ts';
import { clusterOf, replayed as setting } from '../../../models/rate-limiter/scopes.ts';
import { take } from '../../../models/rate-limiter/workload.ts';
import { brokenByChance } from '../../generated-history.ts';
import { PlainStage } from '../../stage.ts';

/** One limiter that has a share of 8, and is checked as if it had one of 2. */
const one: Setting = { ...setting, limiters: ['l1'], locals: [], alone: 0 };
const judged = withinBound(one);

function verdictOf(events: readonly Event[]): unknown {
  const protocol = clusterOf({ ...setting, ...one, share: 8 });
  const stage = new PlainStage(createWorld(protocol, { strict: true }), mapping);
  for (const event of events) stage.take(event);
  return judged.judge(stage);
}

test('a burst, a share and what one tick brings may pass at once, and no token more', () => {
  // 3 and 2; a tick brings two thirds of a token.
  expect(verdictOf([take('l1', 5)])).toEqual({ verdict: 'ok' });
  expect(verdictOf([take('l1', 5), take('l1')])).toEqual({
    verdict: 'violation',
    broken: 'within the limit',
    words: '6 tokens of "alice" passed in 0 ticks, but the bound is 5',
  });
});

test('an interval is as long as the timers in it need', () => {
  expect(verdictOf([take('l1', 5), timer('l1', 'report'), take('l1')])).toEqual({ verdict: 'ok' });
});

test('the next stronger condition fails in a generated history: more passes than through one bucket', () => {
  const condition = withinBound({ ...setting, share: 0, alone: 0 });
  expect(brokenByChance(model.replay, condition)).toBe('within the limit');
});
