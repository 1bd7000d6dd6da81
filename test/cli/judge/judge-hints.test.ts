/**
 * Where the first value or the rule of an object decides the verdict, `judge` says so and names the
 * option.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { initialObjects } from '../../../scripts/judge/initial-objects.ts';
import { lockstep } from '../command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-hints-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A history in Jepsen's EDN: each operation returns before the next one begins. */
function written(name: string, operations: readonly (readonly [string, string, string])[]) {
  const file = join(folder, `${name}.edn`);
  const lines = operations.flatMap(([f, asked, answered], process) =>
    [`:invoke, :value ${asked}`, `:ok, :value ${answered}`].map(
      (rest) => `{:process ${process}, :f ${f}, :type ${rest}}\n`,
    ),
  );
  writeFileSync(file, lines.join(''));
  return file;
}

it.each([
  ['register', ':read', 'nil', '7', '7', 'the register held it initially, add --initial 7'],
  ['kv', ':read', '[:k nil]', '[:k 7]', '{"k":7}', 'the store held it initially, add --initial 7'],
  ['queue', ':dequeue', 'nil', '7', '[7]', "the queue held it initially, add --initial '[7]'"],
  ['counter', ':read', 'nil', '7', '7', 'the counter had another initial value, add --initial 7'],
])('a %s that held a value at first', async (object, f, asked, answered, initial, hint) => {
  const file = written(object, [[f, asked, answered]]);
  const without = await lockstep(['judge', file, '--object', object]);
  expect(without.stdout).toContain(
    `If ${hint.replace(', add', ', this history is linearizable:\nadd')}\n`,
  );
  const given = await lockstep(['judge', file, '--object', object, '--initial', initial]);
  expect(given.stdout).toMatch(/^\[ok\]/m);
});

it.each<[string, [string, string, string][], string | undefined]>([
  [
    'counter',
    [
      [':read', 'nil', '0'],
      [':add', '4', '4'],
      [':read', 'nil', '9'],
    ],
    undefined,
  ],
  [
    'counter',
    [
      [':add', '4', '4'],
      [':read', 'nil', '1'],
    ],
    undefined,
  ],
  [
    'register',
    [
      [':read', 'nil', '7'],
      [':read', 'nil', '8'],
    ],
    undefined,
  ],
  [
    'kv',
    [
      [':read', '[:j nil]', '[:j 7]'],
      [':read', '[:k nil]', '[:k 8]'],
    ],
    `'{"j":7,"k":8}'`,
  ],
  [
    'queue',
    [
      [':dequeue', 'nil', '7'],
      [':dequeue', 'nil', '8'],
    ],
    "'[7,8]'",
  ],
  ['set', [[':read', 'nil', '[7 8]']], "'[7,8]'"],
])('advises --initial for a %s only where it helps: %j', async (object, operations, initial) => {
  const { stdout, status } = await lockstep([
    'judge',
    written('tried', operations),
    '--object',
    object,
  ]);
  expect([status, /--initial (.*)/.exec(stdout)?.[1]]).toEqual([12, initial]);
});

it('a lock that another process releases is a mutex', async () => {
  const file = written('lock', [
    [':acquire', 'nil', 'nil'],
    [':release', 'nil', 'nil'],
  ]);
  const judged = await lockstep(['judge', file, '--object', 'lock']);
  expect(judged.stdout).toContain('Only its holder can release a lock.');
  expect(judged.stdout).toContain('--object mutex');
  expect((await lockstep(['judge', file, '--object', 'mutex'])).stdout).toMatch(/^\[ok\]/m);
});

it('a lock for each key is no mutex for all of them', async () => {
  const file = written('locks', [
    [':acquire', '[:x nil]', '[:x nil]'],
    [':release', '[:y nil]', '[:y nil]'],
  ]);
  const judged = await lockstep(['judge', file, '--object', 'lock']);
  expect(judged.stdout).toContain('[violation]');
  expect(judged.stdout).not.toContain('mutex');
});

it('registers of transactions that held a value at first', async () => {
  const file = written('txn', [
    [':txn', '[[:r :x nil] [:w :x 1]]', '[[:r :x 0] [:w :x 1]]'],
    [':txn', '[[:r :x nil] [:r :y nil]]', '[[:r :x 1] [:r :y 0]]'],
  ]);
  expect((await lockstep(['judge', file])).stdout).toContain('add --initial 0\n');
  expect((await lockstep(['judge', file, '--initial', '0'])).stdout).toContain('[ok]');
  const used = await lockstep(['judge', file, '--initial', '1']);
  expect([used.status, used.stderr]).toEqual([64, expect.stringContaining('T0 writes 1')]);
});

it('every object refuses what it cannot hold, and says what it can', async () => {
  const file = written('any', [[':read', 'nil', 'nil']]);
  for (const [name, { takes }] of Object.entries(initialObjects)) {
    if (takes === 'any value') continue;
    const { status, stderr } = await lockstep([
      'judge',
      file,
      '--object',
      name,
      '--initial',
      '{"a":{"b":1}}',
    ]);
    expect([status, stderr]).toEqual([64, expect.stringContaining(takes)]);
  }
});
