/** `judge --object` on what real systems answer, and what its explanations say about the file. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { lockstep } from '../command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-objects-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Step = readonly [input: object, output?: unknown];

/** Lines of ndjson; each operation returns before the next one begins. */
const inTurn = (...steps: Step[]) =>
  steps.map(([input, output], at) =>
    JSON.stringify({
      process: `c${at % 2}`,
      input,
      invoke: 100 * at,
      return: 100 * at + 9,
      outcome: 'ok',
      output,
    }),
  );

function judged(object: string, lines: readonly string[], ...more: string[]) {
  const file = join(folder, 'history');
  writeFileSync(file, lines.join('\n'));
  return lockstep(['judge', file, '--object', object, ...more]);
}

const key = 'k';
const read = { type: 'read' };

it.each<[string, Step[]]>([
  [
    'kv',
    [
      [{ type: 'put', key, value: 'a' }, 'OK'],
      [{ type: 'append', key, value: 'b' }, 2],
      [{ type: 'get', key }, 'ab'],
      [{ type: 'delete', key }, 1],
    ],
  ],
  [
    'set',
    [
      [{ type: 'add', value: 3 }, 1],
      [{ type: 'add', value: 3 }, 0],
      [{ type: 'contains', value: 3 }, 1],
    ],
  ],
  [
    'counter',
    [
      [read, null],
      [{ type: 'addAndGet', amount: 4 }, 4],
      [read, '4'],
    ],
  ],
  [
    'queue',
    [
      [{ type: 'enqueue', value: 'job' }, 1],
      [{ type: 'dequeue' }, 'job'],
    ],
  ],
  [
    'fencing-lock',
    [
      [{ type: 'acquire', owner: 'x' }, 0],
      [{ type: 'acquire', owner: 'y' }, false],
      [{ type: 'release', owner: 'x', token: 0 }, false],
      [{ type: 'acquire', owner: 'y' }, '812'],
    ],
  ],
])('a %s takes the replies of real systems', async (object, steps) => {
  expect((await judged(object, inTurn(...steps))).stdout).toMatch(/^\[ok\]/m);
});

it('checks a reply of 1 or 0, and says which replies it does not check', async () => {
  const add = { type: 'add', value: 3 };
  expect((await judged('set', inTurn([add, 1], [add, 1]))).status).toBe(12);
  const { stderr } = await judged('counter', inTurn([{ type: 'add', amount: 1 }, 5]));
  expect(stderr).toContain('line 1: add returned 5; the replies to add are not checked');
});

it.each<[string, Step, string]>([
  [
    'register',
    [{ type: 'write', value: 1 }, false],
    ':1: write returned false; an operation that was refused',
  ],
  ['counter', [read, 'many'], ':1: read returned "many", not a whole number'],
])('a %s refuses a reply without a meaning', async (object, step, message) => {
  const { status, stderr } = await judged(object, inTurn(step));
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});

it('a drain that misses the last element shows a loss', async () => {
  const events = (drained: string) =>
    [':enqueue :value 1', ':enqueue :value 2', `:drain :value ${drained}`].flatMap((rest) =>
      [':invoke', ':ok'].map(
        (type) =>
          `{:process 0 :type ${type} :f ${rest.replace(type === ':invoke' ? drained : '?', 'nil')}}`,
      ),
    );
  expect((await judged('queue', events('[1 2]'))).status).toBe(0);
  expect((await judged('queue', events('[1]'))).stdout).toContain(
    '1 of 2 acknowledged elements is lost',
  );
});

it('a stale read is three operations with their lines, times and faults', async () => {
  const put = (value: string): Step => [{ type: 'put', key, value }];
  const lines = [
    '{"fault":"leader paused","from":150,"to":260}',
    ...inTurn(put('old'), put('new'), [{ type: 'get', key }, 'new'], put('newer'), [
      { type: 'get', key },
      'old',
    ]),
  ];
  const { witness } = JSON.parse((await judged('kv', lines, '--json')).stdout);
  expect(witness.lines).toEqual([3, 6]);
  expect(witness.words.split('\n')).toEqual([
    'kv, partition k: get k -> old (c0, line 6) is stale: put k new had replaced old before it began.',
    '',
    '  put k old     process c0, line 2, time 0',
    '  put k new     process c1, line 3, time 100',
    '  get k -> old  process c0, line 6, time 400',
    '',
    'Meanwhile: leader paused.',
  ]);
});

it('a write that was not fenced off is two operations', async () => {
  const rounds = [20, 30, 40].flatMap((token): Step[] => [
    [{ type: 'acquire', owner: 'x' }, token],
    [{ type: 'write', token, value: 'v' }, true],
  ]);
  const lines = inTurn(...rounds, [{ type: 'write', token: 20, value: 'w' }, true]);
  const { witness } = JSON.parse((await judged('fencing-lock', lines, '--json')).stdout);
  expect(witness.lines).toEqual([6, 7]);
  expect(witness.words.replaceAll('\n', ' ')).toContain(
    'the store accepted token 20 after it had accepted token 40',
  );
});

it('a counter that lost additions says how many, and advises nothing', async () => {
  const add: Step = [{ type: 'add', amount: 3 }];
  const { stdout } = await judged('counter', inTurn(add, add, add, [read, 3]));
  expect(stdout).toContain('c1 read 3, though 9 had been acknowledged');
  expect(stdout).toContain('lacks 6 of the acknowledged 9');
  expect(stdout).not.toContain('--initial');
});

it('a replicated type names the format that it cannot use', async () => {
  const { status, stderr } = await judged('replicated-counter', [
    '{:process 0 :type :invoke :f :read}',
  ]);
  expect([status, stderr]).toEqual([
    64,
    expect.stringContaining('is jepsen-edn; a replicated-counter needs ndjson'),
  ]);
});
