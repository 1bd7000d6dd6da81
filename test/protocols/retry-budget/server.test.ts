/** The server alone, overloaded and with timers that fire late. */
import { expect, test } from 'vitest';
import { accept, finish, serverProgram } from '../../../impl/retry-budget/server.ts';

test('most of the work still ends by its deadline', () => {
  const setting = { workTicks: 5, queueMax: 50 } as never;
  const lateWorkTicks = 7;
  const calls = 100;
  let { state } = serverProgram(setting).start('server', [], new Map());
  for (let now = 0; now <= calls * lateWorkTicks; now++) {
    if (now % lateWorkTicks === 0) state = finish(state, setting, now)?.state ?? state;
    const request = { type: 'Request', source: 'front', number: now, body: '', left: 50 };
    if (now % 2 === 0) state = accept(state, request as never, setting, now)?.state ?? state;
  }
  expect(state.receipts).toBeGreaterThan(0.9 * calls);
});
