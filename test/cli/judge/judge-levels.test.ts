/** `lockstep judge --level` and `--all`: verdicts and explanations, as a user sees them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { formatNdjson } from '../../../harness/consistency/formats/ndjson.ts';
import { formatJepsenTransactions } from '../../../harness/consistency/formats/write-transactions.ts';
import { asStore } from '../../harness/consistency/registers/random.ts';
import { type Store, simulatedHistory } from '../../harness/consistency/transactions/simulated.ts';
import { lockstep } from '../command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-levels-'));
afterAll(() => rmSync(folder, { recursive: true }));

function judge(text: string, ...options: readonly string[]) {
  writeFileSync(join(folder, 'history'), text);
  return lockstep(['judge', join(folder, 'history'), ...options]);
}

const lines = (...values: readonly object[]) => values.map((one) => JSON.stringify(one)).join('\n');

const put = (process: string, value: number, invoke: number, end = invoke + 1) => ({
  process,
  input: { type: 'put', key: 'k', value },
  invoke,
  return: end,
  outcome: 'ok',
  output: null,
});
const get = (process: string, output: number | null, invoke: number) => ({
  process,
  input: { type: 'get', key: 'k' },
  invoke,
  return: invoke + 1,
  outcome: 'ok',
  output,
});
const pending = {
  process: 'z',
  input: { type: 'put', key: 'k', value: 9 },
  invoke: 1,
  outcome: 'info',
};

const atLevel = (level: string, ...operations: readonly object[]) =>
  judge(lines(...operations), '--object', 'kv', '--level', level);

describe('eventual', () => {
  const writes = [put('p', 7, 0), put('q', 8, 2)];
  const finalReads = (value: number | null) => [get('p', value, 10), get('q', value, 12)];

  it.each([
    ['the initial value', [...writes, ...finalReads(null)], 12],
    [
      'the initial value, while another write is pending',
      [...writes, pending, ...finalReads(null)],
      12,
    ],
    ['a value that was never written', [...writes, ...finalReads(3)], 12],
    ['the later write', [...writes, ...finalReads(8)], 0],
    ['the earlier write', [...writes, ...finalReads(7)], 0],
  ])('when all final reads return %s', async (_, history, status) => {
    expect((await atLevel('eventual', ...history)).status).toBe(status);
  });

  it('counts the lost writes, also where the level holds', async () => {
    const { stdout } = await atLevel('eventual', ...writes, ...finalReads(7));
    expect(stdout).toContain('Lost or not yet visible: 1 of 2 acknowledged writes');
  });
});

describe('staleness', () => {
  const overlapping = [put('p', 1, 0, 9), put('q', 2, 2), get('r', 2, 20)];

  it('is 0 in a linearizable history', async () => {
    const { status, stdout } = await atLevel('staleness=0', ...overlapping);
    expect([status, stdout]).toEqual([0, expect.stringContaining('at most 0 versions behind')]);
  });

  it.each([
    ['a value that was never written', [put('p', 1, 0), get('q', 5, 2)]],
    ['a value that is written only later', [get('q', 1, 0), put('p', 1, 5)]],
  ])('has no bound that allows reading %s', async (_, history) => {
    expect((await atLevel('staleness=100', ...history)).status).toBe(12);
  });

  it('is not judged by linearizability where values repeat', async () => {
    const history = [put('p', 1, 0), put('p', 1, 2), put('p', 2, 4), get('q', 1, 10)];
    const statuses: number[] = [];
    for (const bound of ['0', '3', '4t', '6t'])
      statuses.push((await atLevel(`staleness=${bound}`, ...history)).status);
    expect(statuses).toEqual([12, 2, 12, 0]);
  });
});

describe('--seconds', () => {
  const store: Store = {
    transactions: 400,
    clients: 8,
    keys: 6,
    accessesMax: 1,
    isolation: 'snapshot',
    lags: true,
  };
  const registers = formatNdjson(asStore(simulatedHistory(1, store)));
  const transactions = formatJepsenTransactions(simulatedHistory(1, { ...store, accessesMax: 4 }));

  it.each([
    ['registers', registers, ['--object', 'kv', '--level', 'sequential']],
    ['transactions', transactions, ['--level', 'snapshot-isolation']],
  ])('bounds the search for %s', async (_, text, options) => {
    const { status, stdout } = await judge(text, ...options, '--seconds', '0');
    expect([status, stdout]).toEqual([2, expect.stringContaining('the time limit was reached')]);
    expect((await judge(text, ...options, '--seconds', '600')).status).toBe(0);
  });
});

type Accesses = readonly (readonly unknown[])[];

/** The two events of a transaction that runs alone. */
const alone = (process: number, time: number, ...value: Accesses) => [
  { type: 'invoke', process, time, f: 'txn', value },
  { type: 'ok', process, time: time + 1, f: 'txn', value },
];
const nemesis = (f: string) => ({ type: 'info', process: 'nemesis', f });

describe('the explanation of transactions', () => {
  it('says of no read that it missed an element which it returned', async () => {
    const history = lines(
      ...alone(0, 100, ['append', 'a', 1]),
      ...alone(1, 200, ['r', 'a', [1]]),
      ...alone(2, 300, ['append', 'a', 2]),
      ...alone(2, 310, ['append', 'a', 3]),
      ...alone(2, 320, ['append', 'a', 4]),
      ...alone(1, 400, ['r', 'a', [1, 2, 3, 4]]),
      ...alone(1, 500, ['r', 'a', [1]]),
    );
    const { stdout } = await judge(history);
    expect(stdout).toContain('monotonic-reads is violated');
    expect(stdout).not.toMatch(/missed T\d's append of 1/);
  });

  it('shows both reads of a non-monotonic read, with lines, times, faults and the lost appends', async () => {
    const history = lines(
      ...alone(0, 100, ['append', 'a', 5], ['append', 'b', 6]),
      nemesis('start-partition'),
      ...alone(1, 200, ['r', 'a', [5]]),
      nemesis('stop-partition'),
      nemesis('kill'),
      nemesis('start'),
      ...alone(1, 300, ['r', 'b', []]),
    );
    const { status, stdout } = await judge(history);
    expect(status).toBe(12);
    expect(stdout).toContain(`    T1 = read a [5]   (process 1, line 5, time 201, during partition)
    T2 = read b []   (process 1, line 10, time 301)
  Then
    process 1 saw T0 in T1; later, in T2, it missed T0's append of 6 to b and read b from the initial state: a contradiction.
  Meanwhile: kill.`);
    expect(stdout).toContain('1 of 2 acknowledged appends, missing from the last read');
  });

  it('shows the chain of reads by which a write had to be seen', async () => {
    const history = lines(
      ...alone(0, 10, ['w', 'a', 1]),
      ...alone(1, 20, ['r', 'a', 1]),
      ...alone(1, 30, ['w', 'b', 1]),
      ...alone(2, 40, ['r', 'b', 1], ['r', 'a', null]),
    );
    expect((await judge(history)).stdout).toContain(
      "(T1 read T0's write of 1 to a; T1 came before T2 in process 1; T3 read T2's write of 1 to b)",
    );
  });

  it('counts every kind of anomaly, so a non-repeatable read does not hide lost updates', async () => {
    const increments = Array.from({ length: 31 }, (_, n) =>
      alone(n, 10 * n, ['r', 'n', null], ['r', 'n', null], ['w', 'n', n + 1]),
    );
    const history = lines(...increments.flat(), ...alone(0, 900, ['r', 'n', 1], ['r', 'n', 2]));
    const { stdout } = await judge(history);
    expect(stdout).toContain('non-repeatable-read: 1, such as in T31 (line 64)');
    expect(stdout).toContain('lost-update: 30, such as in T0 (line 2), T1 (line 4)');
    expect(JSON.parse((await judge(history, '--json')).stdout).anomalyCounts).toContainEqual({
      anomaly: 'lost-update',
      count: 30,
      isExact: true,
      transactions: [0, 1],
    });
  });

  it('says what databases mean by the name of a violated level, if that holds', async () => {
    const skew = lines(
      ...alone(0, 0, ['r', 'alice', null], ['w', 'bob', 1]),
      ...alone(1, 5, ['r', 'bob', null], ['w', 'alice', 1]),
    );
    const dirty = lines(
      ...alone(0, 0, ['w', 'a', 1], ['w', 'a', 2]),
      ...alone(1, 5, ['r', 'a', 1]),
    );
    const report = async (text: string, level: string) =>
      (await judge(text, '--level', level)).stdout;
    expect(await report(skew, 'repeatable-read')).toContain(
      'PostgreSQL calls snapshot isolation REPEATABLE READ; to test that, use --level snapshot-isolation.',
    );
    expect(await report(skew, 'serializable')).toContain('Oracle');
    expect(await report(dirty, 'repeatable-read')).not.toContain('to test that');
  });
});
