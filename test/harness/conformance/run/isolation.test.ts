/** An isolation level as a condition on the calls of a run. */
import { expect, test } from 'vitest';
import { type FinishedRun, isolationLevel } from '../../../../harness/model-api.ts';

const read = (key: string, value?: unknown) => ({ type: 'read', key, value });
const write = (key: string, value: unknown) => ({ type: 'write', key, value });
const append = (key: string, value: number) => ({ type: 'append', key, value });
const committed = (...accesses: object[]) => [accesses, { type: 'ok', output: accesses }];

/** Concurrent calls, each an operation and its outcome. */
function runOf(...calls: unknown[][]): FinishedRun {
  const history = calls.map(([operation, outcome], at) => ({
    process: `c${at}`,
    operation,
    outcome,
    invoke: at,
    return: 10 + at,
  }));
  return { world: { history }, steps: [] } as never;
}

const serializable = isolationLevel('serializable');

test.each([write, append])(
  'write skew has snapshot isolation, and is not serializable: %o',
  (put) => {
    const skew = runOf(
      committed(read('x', null), put('y', 1)),
      committed(read('y', null), put('x', 1)),
    );
    expect(isolationLevel('snapshot-isolation').judge(skew)).toEqual({ verdict: 'ok' });
    expect(serializable.judge(skew)).toMatchObject({
      broken: 'serializable',
      words: expect.stringContaining('write-skew'),
    });
  },
);

test('the write of an open call may be read, and that of a failed call may not', () => {
  const verdicts = [undefined, { type: 'fail' }].map(
    (outcome) =>
      serializable.judge(runOf([[read('x'), write('x', 1)], outcome], committed(read('x', 1))))
        .verdict,
  );
  expect(verdicts).toEqual(['ok', 'violation']);
});

test('the second argument translates operations of another form', () => {
  const { judge } = isolationLevel<string, number | null>('serializable', (key, value = null) => [
    { type: 'read', key, value },
  ]);
  const verdicts = [null, 7].map((output) => judge(runOf(['x', { type: 'ok', output }])).verdict);
  expect(verdicts).toEqual(['ok', 'violation']);
});

test.each([
  [committed(read('x')), 'the value of a committed read'],
  [[[read('x')], { type: 'ok', output: [1] }], 'repeats the accesses'],
  [[{ type: 'get' }], 'a list of accesses'],
  [committed({ type: 'put', key: 'x', value: 1 }), 'of the form'],
  [committed(write('x', { n: 1 })), 'of the form'],
  [committed(write('x', 1), append('y', 1)), 'either writes or appends'],
])('a call that cannot be checked is refused: %j', (call, message) => {
  expect(() => serializable.judge(runOf(call))).toThrow(message);
});

test('a misspelt level is refused', () => {
  expect(() => isolationLevel('serialisable' as never)).toThrow('did you mean "serializable"?');
});
