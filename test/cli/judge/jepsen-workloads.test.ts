/**
 * `judge` on what Jepsen's users have: banks and counters, Elle's names, failed writes, and files
 * with gaps.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { formatNdjson } from '../../../harness/consistency/formats/ndjson.ts';
import { ledgerHistory } from '../../harness/consistency/linearizability/ledger-history.ts';
import { lockstep } from '../command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-workloads-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, ...lines: readonly string[]): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), lines.join('\n'));
  return name;
}

async function judge(...args: string[]): Promise<string> {
  const { stdout, stderr } = await lockstep(['judge', ...args], folder);
  return (stdout + stderr).replaceAll('\n', ' ');
}

const verdictOf = async (...args: string[]): Promise<string> =>
  JSON.parse((await lockstep(['judge', ...args, '--json'], folder)).stdout).verdict;

/** An invocation and its completion, on two lines. */
const call = (process: number, f: string, value: string, result = value, type = 'ok'): string =>
  `{:process ${process}, :type :invoke, :f :${f}, :value ${value}}\n{:process ${process}, :type :${type}, :f :${f}, :value ${result}}`;

describe('a failed cas in a file that version 0.1.0 may have written', () => {
  const file = (from: number): string =>
    write(
      'named.edn',
      ...[
        call(0, 'write', '1'),
        call(0, 'cas', `[${from} 2]`, undefined, 'fail'),
        call(0, 'read', 'nil', '1'),
      ].map((lines) => lines.replaceAll(':process 0', ':process "c1"')),
    );
  const object = ['--object', 'cas-register'];

  test('needs no option and gets no note if both meanings give the same verdict', async () => {
    expect(await judge(file(7), ...object)).toMatch(/^(?!.*0\.1\.0).*\[ok]/);
  });

  test('is otherwise unknown, until --failed-cas gives its meaning', async () => {
    const words = [file(1), ...object];
    expect(await judge(...words)).toMatch(/line 4: .*ok with --failed-cas aborted.*\[unknown]/);
    expect(await verdictOf(...words, '--failed-cas', 'aborted')).toBe('ok');
    expect(await judge(...words, '--failed-cas', 'false')).toMatch(
      /\[violation].* --failed-cas false/,
    );
  });

  test('keeps the meaning of 0.1.0 when it is converted', async () => {
    const { stdout, stderr } = await lockstep(
      ['judge', file(1), ...object, '--convert', 'ndjson', '--failed-cas', 'false'],
      folder,
    );
    expect(stderr).toBe('');
    expect(await verdictOf(write('named.ndjson', stdout), ...object)).toBe('violation');
  });
});

describe('a bank', () => {
  const start = [
    call(0, 'read', 'nil', '{1 7, 2 3}'),
    call(0, 'transfer', '{:from 1, :to 2, :amount 4}'),
  ];

  test.each([
    ['{1 3, 2 7}', 'ok ok ok'],
    ['{1 7, 2 3}', 'violation ok ok'],
    ['{1 5, 2 5}', 'violation violation ok'],
    ['{1 3, 2 3}', 'violation violation violation'],
    ['{1 -1, 2 11}', 'violation violation violation'],
    ['{1 nil, 2 10}', 'violation violation violation'],
  ])(
    "that is then read as %s: linearizability, snapshot isolation and Jepsen's give %s",
    async (read, expected) => {
      const file = write('bank.edn', ...start, call(1, 'read', 'nil', read));
      const verdicts = [];
      for (const level of [[], ['--level', 'snapshot-isolation'], ['--level', 'jepsen']])
        verdicts.push(await verdictOf(file, '--object', 'bank', ...level));
      expect(verdicts.join(' ')).toBe(expected);
    },
  );

  const jepsen = ['--object', 'bank', '--level', 'jepsen'];
  const reads = (...values: string[]): string[] =>
    values.map((each) => call(1, 'read', 'nil', each));

  test('whose total is first seen after a transfer needs --initial, unless it is 100', async () => {
    const file = write('late.edn', start[1]!, ...reads('{1 2, 2 4}'));
    expect(await judge(file, ...jepsen)).toMatch(/total 6 is taken from.*--initial.*\[unknown]/);
    expect(await judge(file, '--object', 'bank')).toMatch(/total 6 is taken from.*\[unknown]/);
    expect(await verdictOf(file, ...jepsen, '--initial', '6')).toBe('ok');
    expect(await verdictOf(file, ...jepsen, '--initial', '10')).toBe('violation');
    write(file, start[1]!, ...reads('{1 60, 2 40}'));
    expect(await verdictOf(file, ...jepsen)).toBe('ok');
  });

  test('may be overdrawn with --negative-balances, but may not lose money', async () => {
    const file = write('debt.edn', ...start, ...reads('{1 -1, 2 11}'));
    const allowing = [file, ...jepsen, '--negative-balances'];
    expect(await judge(file, ...jepsen)).toMatch(/--negative-balances.*\[violation]/);
    expect(await verdictOf(...allowing)).toBe('ok');
    for (const initial of ['9', '{"1":5,"2":4}'])
      expect(await judge(...allowing, '--initial', initial)).toMatch(
        /\[violation].* --negative-balances/,
      );
    expect(await judge(file, '--object', 'bank', '--negative-balances')).toContain('needs');
  });

  test('blames the odd read, but trusts one that precedes all transfers', async () => {
    const odd = write('odd.edn', start[1]!, ...reads('{1 3, 2 3}', '{1 3, 2 7}', '{1 3, 2 7}'));
    expect(await judge(odd, ...jepsen)).toMatch(/add up to 6.*wrong total: 1 of 3/);
    const lost = write('lost.edn', ...start, ...reads('{1 3, 2 3}', '{1 3, 2 3}'));
    expect(await judge(lost, ...jepsen)).toMatch(/add up to 6.*wrong total: 2 of 3/);
  });

  test('with timeouts and old snapshots satisfies snapshot isolation', async () => {
    const history = ledgerHistory('bank', { length: 400, seed: 1, timeouts: 0.02, staleness: 8 });
    const file = write('stale.ndjson', formatNdjson(history));
    const words = ['--object', 'bank', '--level', 'snapshot-isolation', '--initial', '60'];
    expect(await verdictOf(file, ...words)).toBe('ok');
  });

  test('without a read is vacuous, and a wrong level is answered with those of a bank', async () => {
    const args = [write('unread.edn', start[1]!), '--object', 'bank', '--level'];
    expect(await verdictOf(...args, 'jepsen')).toBe('vacuous');
    expect(await judge(...args, 'prefix')).toMatch(
      /a bank has no level "prefix".*snapshot-isolation/,
    );
  });
});

describe('a counter', () => {
  test('may answer an addition with its total', async () => {
    const adds = [call(0, 'add', '5', '5'), call(0, 'add', '7', '12')];
    const file = write('totals.edn', ...adds, call(1, 'read', 'nil', '12'));
    expect(await verdictOf(file, '--object', 'counter')).toBe('ok');
  });

  const start = [call(0, 'add', '2'), call(1, 'add', '6', '6', 'info')];

  test.each([
    [1, 'violation'],
    [5, 'ok'],
    [9, 'violation'],
  ])("between 2 and 8 that is read as %i gets Jepsen's verdict %s", async (count, verdict) => {
    const file = write('counter.edn', ...start, call(2, 'read', 'nil', `${count}`));
    expect(await verdictOf(file, '--object', 'counter', '--level', 'jepsen')).toBe(verdict);
  });

  test('says which reads it takes as final', async () => {
    const file = write('counter.edn', ...start, call(2, 'read', 'nil', '1'));
    expect(await judge(file, '--object', 'counter', '--level', 'eventual')).toContain(
      'No read is marked as final',
    );
  });

  test("whose search gives up is unknown, with the remark that Jepsen's condition holds", async () => {
    const file = write('counter.edn', ...start, call(2, 'read', 'nil', '8'));
    expect(await judge(file, '--object', 'counter', '--budget', '1')).toMatch(
      /Jepsen's weaker condition holds.*\[unknown]/,
    );
  });
});

describe("Elle's names", () => {
  const txn = (process: number, value: string, result = value) =>
    call(process, 'txn', value, result);
  const histories = {
    'a serial history with :init': [
      call(0, 'init', 'nil'),
      txn(0, '[[:append :x 4]]'),
      txn(1, '[[:r :x nil]]', '[[:r :x [4]]]'),
    ],
    'a stale read': [txn(0, '[[:append :x 4]]'), txn(1, '[[:r :x nil]]')],
    'a read of a later write': [
      txn(0, '[[:r :x nil]]', '[[:r :x [4]]]'),
      txn(1, '[[:append :x 4]]'),
    ],
    'appends against session order': [
      txn(0, '[[:append :x 4]]'),
      txn(0, '[[:append :x 5]]'),
      txn(1, '[[:r :x nil]]', '[[:r :x [5 4]]]'),
    ],
    'a lost update': [txn(0, '[[:r :x nil] [:w :x 4]]'), txn(1, '[[:r :x nil] [:w :x 5]]')],
    'a fractured read': [
      txn(0, '[[:w :x 4] [:w :y 4]]'),
      txn(1, '[[:r :y nil] [:r :x nil]]', '[[:r :y nil] [:r :x 4]]'),
    ],
  };

  test.each([
    ['a serial history with :init', 'strong-serializable', 'ok'],
    ['a serial history with :init', 'monotonic-view', 'ok'],
    ['a stale read', ':PL-SS', 'violation'],
    ['a stale read', 'PL-3', 'ok'],
    ['a stale read', 'strong-read-committed', 'ok'],
    ['a read of a later write', 'strong-read-committed', 'violation'],
    ['a read of a later write', 'strong-read-uncommitted', 'ok'],
    ['a read of a later write', 'strong-session-read-committed', 'ok'],
    ['appends against session order', 'strong-session-PL-1', 'violation'],
    ['a lost update', 'cursor-stability', 'violation'],
    ['a lost update', 'PL-2', 'ok'],
    ['a fractured read', 'update-serializable', 'violation'],
    ['a fractured read', 'monotonic-view', 'unknown'],
  ] as const)('%s at %s is %s', async (history, level, verdict) => {
    const report = await judge(write('txn.edn', ...histories[history]), '--level', level);
    expect(report).toContain(`[${verdict}]`);
    if (verdict === 'violation') expect(report).toMatch(/violated .*T0/);
  });
});

test.each([
  [
    'register',
    'write',
    'read',
    /wrote 3 \(line 2\) is recorded as :fail.*timeout must be recorded as :info/,
  ],
  ['queue', 'enqueue', 'dequeue', /enqueued 3 \(line 2\) is recorded as :fail/],
  [
    'counter',
    'add',
    'read',
    /recorded as :fail can have taken effect.*timeout must be recorded as :info/,
  ],
])('a %s that shows a failed %s is explained by it', async (object, update, read, words) => {
  const file = write('failed.edn', call(0, update, '3', '3', 'fail'), call(1, read, 'nil', '3'));
  expect(await judge(file, '--object', object)).toMatch(words);
});

describe('no verdict rests on', () => {
  const operation = (input: object, invoke: number, output: unknown) =>
    JSON.stringify({
      process: `p${invoke}`,
      input,
      invoke,
      return: invoke + 1,
      outcome: 'ok',
      output,
    });
  const written = operation({ type: 'write', value: 3 }, 0, null);
  const stale = operation({ type: 'read' }, 5, null);

  test.each([
    ['empty', 'b.ndjson', '\n', /b\.ndjson is empty.*the verdict ok.*\[unknown]/],
    ['rotated', 'a.ndjson.1', stale, /a\.ndjson\.1 has operations too.*\[unknown]/],
    ['unrelated', 'settings.json', '{"process":"server"}', /\[ok]/],
  ])('a file of a folder that is %s', async (name, file, text, report) => {
    write(`${name}/a.ndjson`, written, operation({ type: 'read' }, 2, 3));
    write(`${name}/${file}`, text);
    expect(await judge(name, '--object', 'register')).toMatch(report);
  });

  test.each([
    [`INFO ${stale.replace('{', '{"node":"n1",')}`, /\[violation]/],
    [`INFO op=${stale}`, /\[violation]/],
    [`INFO ${JSON.stringify({ message: stale })}`, /app\.log:3: /],
    ['INFO {"proc', /app\.log:3: /],
  ])('a record in a log that was skipped: %s', async (line, report) => {
    const file = write('app.log', `INFO ${written}`, 'INFO process 7 is ok {"port":1}', line);
    expect(await judge(file, '--object', 'register')).toMatch(report);
  });

  test.each([
    '1\t:ok',
    'INFO jepsen.util: 1\t:o',
    'INFO jepsen.util: 1\t:okk\t:read\tnil',
    'jepsen.util:1\t:ok\t:read\tnil',
    '2\t:invoke\t:read\tnil 1\t:ok\t:read\tnil',
  ])('a damaged event: %j', async (line) => {
    const lines = [
      '0\t:invoke\t:write\t3',
      '0\t:ok\t:write\t3',
      'INFO {:type :ok :f :read, :count 4 :ok 3}',
      '0\t:invoke\t:read\tnil',
      '0\t:ok\t:read\t3',
      '1\t:invoke\t:read\tnil',
    ];
    expect(await judge(write('history.txt', ...lines), '--object', 'register')).toContain('[ok]');
    expect(await judge(write('history.txt', ...lines, line), '--object', 'register')).toContain(
      'history.txt:7: ',
    );
  });

  test('the transactions of a named client that only timed out', async () => {
    const file = write(
      'named.edn',
      '{:process "a", :type :info, :f :txn, :value [[:append 1 4]]}',
      '{:process "b", :type :ok, :f :txn, :value [[:r 1 [4]]]}',
    );
    expect(await verdictOf(file)).toBe('ok');
  });
});
