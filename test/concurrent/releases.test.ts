/**
 * The examples and async tests of each release, unchanged, get the verdicts that they got then.
 * They come from git, so this needs the whole history, and it is slow, so only the nightly job
 * runs it. old-programs.test.ts is the quick part. After a release, add its commit here.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { JsonTestResults } from 'vitest/reporters';
import { root } from '../../scripts/repository.ts';
import { lockstep } from '../cli/command.ts';
import { isNightly } from '../effort.ts';

/** It lists source files, and has no verdict. */
const layout = 'process.test.ts: the entry does not import the TLA+ engine statically';

/**
 * A limit on steps also ended correct calls that were only long, so it is `unknown` since 33524985.
 * The report names `recoveryMillis`, which makes such a wait a hang.
 */
const busyHangs = [
  'scheduling.test.ts: a hang is found although an interval keeps firing',
  'scheduling.test.ts: a retry loop that never ends is a hang, with a table of bounded length',
];

/** These compare the text of a report or of the manual, which 3414ba1d changed. */
const reworded = [
  'hosts.test.ts: the HTTP example has the report that the manual shows, and its fix passes',
  'hosts.test.ts: a check in which only the final calls succeed is vacuous',
];

/**
 * For each release that has `lockstep/concurrent`: the tests whose expectation was corrected since.
 */
const releases: Readonly<Record<string, readonly string[]>> = {
  '1a9120b16ede0d2804e1562afff33c408b9b9534': [
    // It was `unknown`. A run now waits for that work.
    'control.test.ts: work on the thread pool',
    // The breaker has a timeout that its specification lacks. The manual said that any timeout may
    // fire before an answer, but an interval kept the search from reaching this one.
    'known-bugs.test.ts: is fixed in opossum-4.2.0',
    // It reads the layout of the manual. test/released.test.ts guards the exports.
    'examples.test.ts: the manual lists exactly the exports of the entry, and each has a doc comment',
    ...busyHangs,
    layout,
  ],
  '67767b68bdb9606be264352fcd5868264835e22b': [
    // A crash closes an idle connection, as that of a real process does.
    'hosts.test.ts: a crash stops timers and work, ends calls, and resets and refuses connections',
    ...reworded,
    ...busyHangs,
    layout,
  ],
  '33524985ff79e74d46678e0733b355d5a1fad394': [
    // These were `unknown`, and `ok` in the release before.
    "postgres.test.ts: real time gives unknown: select age(timestamp '2001-01-01')",
    'postgres.test.ts: real time gives unknown: insert into past values (now())',
    'real-network.test.ts: Listening on b gives unknown',
    // MySQL was not supported. Now this test would connect to its default port.
    'correct-code.test.ts: what is not supported is unknown, with advice that applies',
    // The remark on when the state is observed has other words. The verdicts are the same.
    'observe.test.ts: an ok names liveness, hidden variables and the actions that no run took',
    'observe.test.ts: passes, and takes every action',
    ...reworded,
    layout,
  ],
  '3414ba1d67a752a2f8dba9ba4a0786b0d3bf5611': [layout],
};

/** Internal modules that a release's tests import from, and whose declarations have moved since. */
const moved = [
  { test: 'requirements.test.ts', from: 'check-options.ts', to: 'fault-tables.ts' },
] as const;

/**
 * The examples that the async tests do not use: a command, and its exit code in every release that
 * has the file.
 */
const commands: readonly (readonly [string, number])[] = [
  ['check examples/two-generals/TwoGenerals.tla', 12],
  ['check examples/inductive-invariant/Voting.tla', 0],
  ['replay examples/viewstamped-replication/model.ts', 0],
];

const timeout = 3_600_000;

/** A pattern for the full names of all other tests. */
function allBut(tests: readonly string[]): string {
  const titles = tests.map((name) => name.replace(/^.*?: /, '').replace(/[^\w ]/g, '\\$&'));
  return `^(?!.*(${titles.join('|')})$)`;
}

/** Fills the folder with the release's tests and examples, and with links to the present code. */
function unpack(commit: string, folder: string): void {
  if (spawnSync('git', ['cat-file', '-e', commit], { cwd: root }).status !== 0)
    throw new Error(`This clone lacks the release ${commit}. Run git fetch --unshallow.`);
  const archive = join(folder, 'release.tar');
  execFileSync('git', ['archive', '-o', archive, commit, 'test/concurrent', 'examples'], {
    cwd: root,
  });
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  for (const { test, from, to } of moved) {
    const file = join(folder, 'test/concurrent', test);
    if (existsSync(file)) writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));
  }
  for (const parent of ['', 'test'])
    for (const name of readdirSync(join(root, parent)))
      if (name !== '.git' && !existsSync(join(folder, parent, name)))
        symlinkSync(join(root, parent, name), join(folder, parent, name));
}

describe.runIf(isNightly).each(Object.entries(releases))('the release %s', (commit, corrected) => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-release-'));
    unpack(commit, folder);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test('passes its async tests', { timeout }, () => {
    const results = join(folder, 'results.json');
    const vitest = join(root, 'node_modules/vitest/vitest.mjs');
    const filters = ['test/concurrent/', '--testNamePattern', allBut(corrected)];
    const args = ['run', ...filters, '--root', folder, '--maxWorkers', '1'];
    const env = { ...process.env, CI: '1', NIGHTLY: '', UPDATE: '', RESULTS: results };
    const { stderr } = spawnSync(process.execPath, [vitest, ...args], {
      cwd: folder,
      env,
      timeout,
      maxBuffer: 1 << 28,
    });
    expect(existsSync(results), String(stderr)).toBe(true);
    const { testResults, numPassedTests }: JsonTestResults = JSON.parse(
      readFileSync(results, 'utf8'),
    );
    expect(numPassedTests).toBeGreaterThan(testResults.length);
    const failures = testResults.flatMap(({ name, message, assertionResults }) => [
      ...(message ? [{ test: basename(name), message }] : []),
      ...assertionResults
        .filter(({ status }) => status === 'failed')
        .map(({ title, failureMessages }) => ({
          test: `${basename(name)}: ${title}`,
          message: String(failureMessages),
        })),
    ]);
    const files = readdirSync(join(folder, 'test/concurrent'));
    expect(testResults).toHaveLength(files.filter((name) => name.endsWith('.test.ts')).length);
    expect(failures.filter((one) => !corrected.includes(one.test))).toEqual([]);
  });

  test.for(commands)('%s exits with %i', async ([command, exitCode], { skip }) => {
    const args = command.split(' ');
    skip(!existsSync(join(folder, args[1]!)), 'the release has no such example');
    const { status, stdout, stderr } = await lockstep(args, folder);
    expect(status, stdout + stderr).toBe(exitCode);
  });
});
