/**
 * The examples give the verdicts that docs/systems.md lists, on real servers. A test is skipped if
 * its server is missing.
 */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isInstalled } from '../../../scripts/dev/bench/databases.ts';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';
import { type Driven, driver, leftoversOf } from './drive.ts';

const { drive } = driver();

const has = (program: string): boolean => isWhole && isInstalled(program);

/**
 * A run that should show a violation is repeated until it does. Any other is repeated only while it
 * is vacuous.
 */
async function expectVerdict(
  verdict: string,
  name: string,
  flags: string,
  seconds: number,
  isShown = (_: Driven) => true,
): Promise<Driven> {
  const system = join(root, 'examples/systems', `${name}.ts`);
  const words = flags.split(' ').map((word) => word.replace('+', ' '));
  const isEnough = (one: Driven): boolean =>
    (verdict === 'ok' ? one.verdict !== 'vacuous' : one.verdict === verdict) && isShown(one);
  let result: Driven | undefined;
  const leftovers = await leftoversOf(async () => {
    result = await drive(['--system', system, '--recovery', '60', ...words], { seconds, isEnough });
  });
  expect(result?.verdict, JSON.stringify(result)).toBe(verdict);
  expect(leftovers).toEqual([]);
  return result!;
}

const levelsOf = ({ check }: Driven) => check.levels as Readonly<Record<string, string>>;

describe.runIf(has('initdb'))('PostgreSQL', () => {
  test.each([
    ['read+committed', 'list-append', 'monotonic-atomic-view', 'snapshot-isolation'],
    ['repeatable+read', 'rw-register', 'snapshot-isolation', 'serializable'],
  ])('%s, %s: satisfies %s, violates %s', async (isolation, workload, weaker, stronger) => {
    const flags = `--set isolation=${isolation} --workload ${workload} --rate 1000`;
    const isShown = (one: Driven): boolean => levelsOf(one)[stronger] === 'violation';
    const result = await expectVerdict('violation', 'postgres', flags, 2, isShown);
    expect(levelsOf(result)).toMatchObject({ [weaker]: 'ok', [stronger]: 'violation' });
  });

  test('serializable holds under kills and pauses', async () => {
    await expectVerdict(
      'ok',
      'postgres',
      '--workload list-append --level serializable --faults kill,pause --fault-millis 500',
      5,
    );
  });

  test('without synchronous commit, a kill loses commits', async () => {
    await expectVerdict(
      'violation',
      'postgres',
      '--workload list-append --set sync=off --faults kill --fault-millis 300',
      3,
    );
  });
});

describe.runIf(has('etcd'))('etcd', () => {
  test('is linearizable under kills, pauses and partitions', async () => {
    await expectVerdict(
      'ok',
      'etcd',
      '--workload cas-register --faults partition,pause,kill --fault-millis 1000',
      10,
    );
  });

  test('serializable reads are stale during a partition', async () => {
    await expectVerdict(
      'violation',
      'etcd',
      '--workload register --set reads=serializable --faults partition --fault-millis 3000',
      5,
    );
  });

  test('its revisions are fencing tokens', async () => {
    await expectVerdict('ok', 'etcd', '--workload fencing-lock --rate 50', 2);
  });
});

describe.runIf(has('redis-server'))('Redis', () => {
  test('a failover loses acknowledged elements', async () => {
    const flags =
      '--workload set --level eventual --faults partition --fault-millis 60000 --recovery 1';
    const { check } = await expectVerdict('violation', 'redis', flags, 9);
    expect(check.lost).toBeGreaterThan(0);
  });

  test.each([
    ['violation', '--workload lock'],
    ['violation', '--workload fencing-lock --set fence=off'],
    ['ok', '--workload fencing-lock'],
  ])('a lease that expires gives %s with %s', async (verdict, flags) => {
    await expectVerdict(verdict, 'redis', `${flags} --set downAfter=600000`, 3);
  });
});
