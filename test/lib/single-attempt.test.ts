import { expect, test } from 'vitest';
import {
  completeAttempt,
  sendAttempt,
  startSingleAttempt,
  timeOutAttempt,
} from '../../impl/lib/client/single-attempt.ts';

test('an attempt is sent once with its timeout, and its number is never used again', () => {
  const message = { type: 'Get', source: 'alice', dest: 's' };
  const { state, effects } = sendAttempt(startSingleAttempt('alice', []).state, message, 7);
  expect(effects.filter(({ kind }) => kind === 'send')).toEqual([{ kind: 'send', message }]);
  expect(effects).toContainEqual({ kind: 'setTimer', timer: 'timeout', ticks: 7 });
  const outcome = { type: 'ok', output: 1 } as const;
  const answered = completeAttempt(state, outcome);
  expect(answered.effects).toContainEqual({ kind: 'cancelTimer', timer: 'timeout' });
  expect(answered.effects).toContainEqual({ kind: 'complete', outcome });
  const records = effects.flatMap((one) => (one.kind === 'persist' ? [one.record] : []));
  for (const next of [
    answered,
    timeOutAttempt(state, outcome),
    startSingleAttempt('alice', records),
  ])
    expect(next.state.number).toBeGreaterThan(state.number);
});
