/** The pool that spreads a listener's operations over client nodes. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Outcome } from '../../../impl/protocol.ts';
import { ClientPool } from '../../../impl/runtime/listeners/client-pool.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function poolOfTwo() {
  const calls: { label: string; end: (outcome: Outcome | undefined) => void }[] = [];
  const givenUp: string[] = [];
  const pool = new ClientPool({
    clients: ['c1', 'c2'],
    validateOperation: (operation) => (operation === 'bad' ? 'it is bad' : undefined),
    call: (node, operation) =>
      new Promise((end) => calls.push({ label: `${operation} at ${node}`, end })),
    giveUp: (node) => givenUp.push(node),
  });
  const end = async (index: number, outcome: Outcome | undefined): Promise<void> => {
    calls[index]?.end(outcome);
    await vi.advanceTimersByTimeAsync(0);
  };
  return { pool, givenUp, end, labels: () => calls.map(({ label }) => label) };
}

const done: Outcome = { type: 'ok', output: 1 };

test('each client has one operation, and the others wait in order', async () => {
  const { pool, end, labels } = poolOfTwo();
  const results = ['a', 'b', 'c', 'd'].map((operation) => pool.call(operation));
  expect(labels()).toEqual(['a at c1', 'b at c2']);
  await end(1, done);
  expect(await results[1]).toEqual(done);
  expect(labels()).toEqual(['a at c1', 'b at c2', 'c at c2']);
});

test('an operation that a client declines goes to another, and one with an unknown outcome does not', async () => {
  const { pool, end, labels } = poolOfTwo();
  const result = pool.call('a');
  await end(0, undefined);
  await end(1, { type: 'info', reason: 'crashed' });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await result).toMatchObject({ type: 'info' });
  expect(labels()).toEqual(['a at c1', 'a at c2']);
});

test('at the time limit a running operation is unknown, and a waiting one is never sent', async () => {
  const { pool, end, labels, givenUp } = poolOfTwo();
  const results = Promise.all(['a', 'b'].map((operation) => pool.call(operation, ['c2'])));
  await vi.advanceTimersByTimeAsync(30_000);
  expect((await results).map(({ type }) => type)).toEqual(['info', 'busy']);
  expect(givenUp).toEqual(['c2']);
  await end(0, done);
  expect(labels()).toEqual(['a at c2']);
});

test('an invalid operation, and one beyond the limit of the queue, is refused at once', async () => {
  const { pool, labels } = poolOfTwo();
  expect(await pool.call('bad')).toEqual({ type: 'invalid', reason: 'it is bad' });
  expect(labels()).toEqual([]);
  for (let count = 0; count < 1024; count++) void pool.call('a');
  expect(await pool.call('a')).toMatchObject({ type: 'busy' });
});
