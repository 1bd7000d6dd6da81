/**
 * `test-drive --system` never says `ok` for a system that lost data, refuses mistakes early, and
 * leaves nothing behind.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';
import { lockstep } from '../command.ts';
import { type Driven, driver, fixture, leftoversOf, processesIn } from './drive.ts';

const { folder, drive } = driver();
const memory = ['--system', fixture('memory-system.js')];
const server = ['--system', fixture('set-system.js'), '--workload', 'set'];

/** Enough operations for the first key to retire, and for a queue to fill. */
const isEnough = ({ operations }: Driven): boolean => operations.ok > 500;

function inMemory(bug: string, workload: string, level?: string): Promise<Driven> {
  const flags = [
    ...(level ? ['--level', level] : []),
    ...(['none', 'late'].includes(bug) ? [] : ['--recovery', '1']),
  ];
  const args = [
    ...memory,
    '--set',
    `bug=${bug}`,
    '--workload',
    workload,
    '--rate',
    '2000',
    '--timeout',
    '60000',
  ];
  return drive([...args, ...flags], { isEnough });
}

type Case = readonly [bug: string, workload: string, level?: string];
const some = (few: readonly Case[], more: readonly Case[]) => [...few, ...(isWhole ? more : [])];

test.for(
  some(
    [['none', 'list-append']],
    [
      ['none', 'cas-register'],
      ['none', 'queue'],
      ['none', 'lock'],
      ['late', 'set', 'eventual'],
      ['late', 'register', 'eventual'],
      ['late', 'rw-register', 'serializable'],
    ],
  ),
)('bug=%s passes the %s workload', async ([bug, workload, level]) => {
  expect(await inMemory(bug, workload, level)).toMatchObject({
    verdict: 'ok',
    exitCode: 0,
    writes: { unread: 0 },
  });
});

test.for(
  some(
    [
      ['retired-key', 'register'],
      ['failover', 'set'],
    ],
    [
      ['retired-key', 'list-append'],
      ['failover', 'queue'],
      ['one-replica', 'counter', 'eventual'],
      ['one-replica', 'register', 'sequential'],
    ],
  ),
)('bug=%s violates the %s workload', async ([bug, workload, level]) => {
  expect(await inMemory(bug, workload, level)).toMatchObject({
    verdict: 'violation',
    exitCode: 12,
  });
});

test('a lost write is a violation even at a level that allows any stale read', async () => {
  expect(await inMemory('last-append', 'list-append', 'read-committed')).toMatchObject({
    verdict: 'violation',
    words: expect.stringMatching(/^Lost: [1-4] of/),
    check: { verdict: 'ok' },
  });
});

describe.runIf(isWhole)('missing evidence', () => {
  test('a register that fell back to an older value may have lost writes', async () => {
    const { verdict, words } = await inMemory('first-value', 'rw-register', 'read-uncommitted');
    expect(verdict).not.toBe('ok');
    expect(words).toContain('Possibly lost');
  });

  test('a replica that does not answer the final reads makes the verdict unknown', async () => {
    expect(await inMemory('silent-replica', 'set')).toMatchObject({
      verdict: 'unknown',
      words: expect.stringContaining('b did not answer'),
    });
  });

  test('a system that stays down reports its downtime, its errors and the unread writes', async () => {
    const args = [...memory, '--set', 'bug=goes-down', '--workload', 'set', '--recovery', '1'];
    const result = await drive(args, {
      seconds: 2,
      isEnough: (one) => one.secondsWithoutAnswers > 0.5,
    });
    expect(result).toMatchObject({
      verdict: 'unknown',
      errors: [{ outcome: 'fail', error: expect.stringContaining('DOWN') }],
    });
    expect(result.secondsWithoutAnswers).toBeGreaterThan(0.5);
    expect(result.writes.unread).toBeGreaterThan(0);
  });

  test('a run without an acknowledged write is vacuous', async () => {
    const args = [...memory, '--set', 'bug=read-only', '--workload', 'register'];
    expect(await drive(args, { isEnough: () => true })).toMatchObject({
      verdict: 'vacuous',
      exitCode: 3,
    });
  });
});

describe('mistakes', () => {
  const own = (members: string): string[] => {
    const file = join(folder, `own-${readdirSync(folder).length}.ts`);
    writeFileSync(file, `export default () => ({ nodes: ['n'], connect() {}, ${members} });`);
    return ['--system', file, '--workload', 'set'];
  };

  test.each([
    [[], 'needs a protocol, --system or --bin'],
    [['raft', '--faults', 'kill'], '--faults cannot be used with a protocol'],
    [[...memory, '--bin', 'x'], '--bin cannot be used with --system'],
    [memory, '--workload is missing'],
    [['--system', 'node_modules/a/etcd.ts', '--workload', 'set'], 'Copy it into your project'],
    [[...server, '--set', 'bgu=volatile'], 'has no setting bgu'],
    [[...server, '--level', 'causal'], 'has no level "causal"'],
    [[...server, '--faults', 'flood'], 'there is no fault "flood"'],
    [[...server, '--faults', 'cut'], 'at least two nodes'],
    [[...memory, '--workload', 'set', '--faults', 'kill'], 'without `start` cannot get faults'],
    [['--bin', 'x', '--workload', 'kafka'], "no checker for Maelstrom's kafka"],
    [own('isDefinate() {}'), 'no member `isDefinate`'],
    [own("workloads: ['queue']"), 'does not implement the workload set'],
    [own("start: () => ['lockstep-no-such-server']"), 'lockstep-no-such-server cannot be started'],
    [own("start: () => ['sh', '-c', 'echo bad flag; exit 7']"), 'bad flag'],
  ])('%j: %s', async (args, message) => {
    const { stderr, status } = await lockstep(['test-drive', ...args], folder);
    expect(stderr).toContain(message);
    expect([64, 69]).toContain(status);
  });
});

describe.runIf(isWhole && process.platform === 'linux')('real processes', () => {
  const short = ['--fault-millis', '300', '--timeout', '100'];

  test('a durable server survives kills and pauses, which reach the child that left its group', async () => {
    const leftovers = await leftoversOf(async () => {
      const metBoth = ({ errors }: Driven): boolean =>
        errors.some(({ error }) => error === 'timed out') &&
        errors.some(({ outcome }) => outcome === 'connect');
      const isDone = (one: Driven): boolean =>
        one.verdict !== 'vacuous' && (one.verdict !== 'ok' || metBoth(one));
      const result = await drive([...server, '--faults', 'pause,kill', ...short], {
        seconds: 3,
        isEnough: isDone,
      });
      expect(result.verdict).toBe('ok');
      expect(metBoth(result)).toBe(true);
    });
    expect(leftovers).toEqual([]);
  });

  test('a server without a disk loses data in a kill', async () => {
    const args = [...server, '--set', 'bug=volatile', '--faults', 'kill', ...short];
    expect((await drive(args, { seconds: 2 })).verdict).toBe('violation');
  });

  test('a crash ends the run and shows the log', async () => {
    const args = [...server, '--set', 'bug=crash'];
    expect(await drive(args, { seconds: 60 })).toMatchObject({
      verdict: 'unknown',
      words: expect.stringContaining('a exited unexpectedly'),
    });
  });

  test.each([
    ['relay', false],
    ['direct', true],
  ])('with a %s link, partitions are reported as ineffective: %s', async (link, isBypassed) => {
    const args = [...server, '--set', `link=${link}`, '--faults', 'partition', ...short];
    const { words = '' } = await drive(args, {
      isEnough: (one) => one.faults.cutOff > 0 && !/No (write|partition)/.test(one.words ?? ''),
    });
    expect(words.includes('blocked no connection')).toBe(isBypassed);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)(
    '%s leaves no process, and nodes shut down cleanly',
    async (signal) => {
      const patiently = { timeout: 120_000, interval: 100 };
      const leftovers = await leftoversOf(async (temporary) => {
        const args = [join(root, 'bin/lockstep.js'), 'test-drive', ...server, '--seconds', '200'];
        const child = spawn(process.execPath, args, { cwd: folder, stdio: 'ignore' });
        const elements = (): string =>
          readFileSync(join(temporary, readdirSync(temporary)[0]!, 'a/elements'), 'utf8');
        try {
          await vi.waitFor(() => expect(elements()).not.toBe(''), patiently);
          expect(processesIn(temporary)).toHaveLength(2);
        } finally {
          child.kill(signal);
        }
        expect(await once(child, 'exit')).toEqual(
          signal === 'SIGINT' ? [130, null] : [null, signal],
        );
        await vi.waitFor(() => expect(readdirSync(temporary)).toEqual([]), patiently);
      });
      expect(leftovers).toEqual([]);
      expect(readFileSync(join(folder, 'out/test-drive/set-system-set/a.log'), 'utf8')).toContain(
        'clean shutdown',
      );
    },
  );
});
