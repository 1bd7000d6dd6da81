/** `npm test` and CI verify what a change can affect. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changedFiles, forkPoint, recentPoint, upstreamPoint } from '../scripts/dev/ci/changes.ts';
import { chooseProtocols } from '../scripts/dev/ci/choose-protocols.ts';
import { slowSuites, untouchedSuites } from '../scripts/dev/ci/choose-suites.ts';
import { protocolNames, root } from '../scripts/repository.ts';
import { temporaryFolder } from './runtime/temporary-folder.ts';
import { readTree } from './tidy/tree.ts';

const among = ['saga', 'newsql', 'paxos-commit'];

test.each([
  ['scripts/judge.ts', []],
  ['harness/verify.ts', among],
  ['specs/saga/Saga.tla', ['saga']],
  ['test/protocols/saga/new.test.ts', ['saga']],
  ['impl/raft/election.ts', ['newsql']],
])('after a change of %s, CI verifies %j', (path, verified) => {
  expect(chooseProtocols(root, among, [path]).verified).toEqual(verified);
});

test('a shared module counts for the protocols that name it', () => {
  const { verified } = chooseProtocols(root, ['tcp', 'paxos-commit'], ['specs/lib/TCommit.tla']);
  expect(verified).toEqual(['paxos-commit']);
});

test('every changed protocol is verified, and the most changed one joins the sample', () => {
  const changed = [...protocolNames().map((name) => `impl/${name}/a.ts`), 'impl/tcp/b.ts'];
  const { verified, sampled } = chooseProtocols(root, protocolNames(), changed);
  expect(verified).toEqual(protocolNames());
  expect(sampled).toContain('tcp');
  expect(sampled.length).toBeLessThan(verified.length / 2);
});

const isOmitted = (file: string, changed: string) =>
  untouchedSuites([changed]).some(({ tests }) => tests.some((start) => file.startsWith(start)));

test.each([
  ['test/cli/fuzz-async.test.ts', 'concurrent/control/watchdog.ts'],
  ['test/runtime/data-folders/released.test.ts', 'impl/saga/company.ts'],
  ['test/study/site.test.ts', 'models/saga/lesson.ts'],
  ['test/package.test.ts', 'test/package/install.ts'],
  ['test/package.test.ts', 'package-lock.json'],
  ['test/cli/test-drive/system.test.ts', 'test/cli/own-folder.ts'],
])('CI runs %s after a change of %s, but not of an unrelated file', (file, changed) => {
  expect([isOmitted(file, changed), isOmitted(file, 'scripts/judge.ts')]).toEqual([false, true]);
});

test('the slow suites name only paths that exist, and no test of the harness', () => {
  const paths = [...readTree().keys()];
  const starts = slowSuites.flatMap(({ tests, sources }) => [...tests, ...sources]);
  expect(starts.filter((start) => !paths.some((path) => path.startsWith(start)))).toEqual([]);
  const ofHarness = paths.filter((path) => path.startsWith('test/harness/'));
  expect(ofHarness.filter((path) => isOmitted(path, 'scripts/judge.ts'))).toEqual([]);
});

function checkout() {
  const cwd = temporaryFolder();
  const git = (words: string, date = '') =>
    execFileSync(
      'git',
      ['-c', 'user.name=a', '-c', 'user.email=a@b.example', ...words.split(' ')],
      {
        cwd,
        env: { ...process.env, GIT_COMMITTER_DATE: date },
      },
    );
  const write = (file: string, text = 'one\n') => writeFileSync(join(cwd, file), text);
  const commit = (file: string, hour = 10) => {
    write(file);
    git('add .');
    git('commit -q --no-gpg-sign -m change', `2030-01-01T${hour}:00:00Z`);
  };
  git('init -q -b main');
  return { cwd, git, write, commit };
}

test('for CI, the change is what followed the base, or else the recent commits', () => {
  const { cwd, commit } = checkout();
  commit('old', 10);
  expect(changedFiles(cwd, recentPoint(cwd))).toEqual(['old']);
  commit('recent', 19);
  commit('last', 20);
  expect(changedFiles(cwd, recentPoint(cwd))).toEqual(['last', 'recent']);
  expect(changedFiles(cwd, forkPoint(cwd, 'HEAD~1'))).toEqual(['last']);
});

test('for npm test, it is what differs from the upstream branch, committed or not', () => {
  const { cwd, git, write, commit } = checkout();
  const changed = () => changedFiles(cwd, upstreamPoint(cwd) as string).toSorted();
  commit('edited');
  expect(changed()).toEqual([]);
  git('checkout -q --track -b topic main');
  commit('committed');
  write('edited', 'two\n');
  write('néw file');
  write('README.md');
  expect(changed()).toEqual(['committed', 'edited', 'néw file']);
});

test("a copy without git has no upstream, also inside another project's checkout", () => {
  const { cwd, commit } = checkout();
  commit('other');
  mkdirSync(join(cwd, 'copy'));
  expect(upstreamPoint(join(cwd, 'copy'))).toBeUndefined();
  expect(upstreamPoint(temporaryFolder())).toBeUndefined();
});
