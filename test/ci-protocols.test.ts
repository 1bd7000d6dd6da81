/** `npm test` and CI verify what a change can affect. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changedFiles, forkPoint, testedPoint, upstreamPoint } from '../scripts/dev/ci/changes.ts';
import { chooseProtocols } from '../scripts/dev/ci/choose-protocols.ts';
import {
  omittedIfSlow,
  omittedInFreshClone,
  slowSuites,
  untouchedSuites,
} from '../scripts/dev/ci/choose-suites.ts';
import { ImportGraph } from '../scripts/dev/ci/import-graph.ts';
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

const graph = new ImportGraph(root);
const unrelated = 'scripts/repl.ts';
const isOmitted = (file: string, changed: string) =>
  untouchedSuites(graph, [changed]).some(({ tests }) =>
    tests.some((start) => file.startsWith(start)),
  );

test.each([
  ['test/cli/fuzz-async.test.ts', 'concurrent/control/watchdog.ts'],
  ['test/runtime/data-folders/released.test.ts', 'impl/saga/company.ts'],
  ['test/study/site.test.ts', 'models/saga/lesson.ts'],
  ['test/package.test.ts', 'test/package/install.ts'],
  ['test/package.test.ts', 'package-lock.json'],
  ['test/cli/test-drive/system.test.ts', 'test/cli/own-folder.ts'],
  ['test/cli/race/safety.test.ts', 'scripts/definitions/services.ts'],
  ['test/cli/race/safety.test.ts', 'scripts/command/owned-path.ts'],
  ['test/concurrent/observe.test.ts', 'harness/tla/engine.ts'],
  ['test/cli/cluster/run.test.ts', 'scripts/models/located-model.ts'],
  ['test/cli/cluster/run.test.ts', 'models/raft/run.ts'],
  ['test/study/site.test.ts', 'harness/simulation/apply.ts'],
  ['test/study/site.test.ts', 'scripts/a-file-that-nothing-imports.ts'],
  ['test/package.test.ts', 'tsconfig.build.json'],
])('CI runs %s after a change of %s, but not of an unrelated file', (file, changed) => {
  expect([isOmitted(file, changed), isOmitted(file, unrelated)]).toEqual([false, true]);
});

test('the slow suites name only paths that exist, and no test of the harness', () => {
  const paths = [...readTree().keys()];
  const starts = slowSuites
    .flatMap(({ tests, sources }) => [...tests, ...sources])
    .concat(omittedInFreshClone, omittedIfSlow);
  expect(starts.filter((start) => !paths.some((path) => path.startsWith(start)))).toEqual([]);
  const ofHarness = paths.filter((path) => path.startsWith('test/harness/'));
  const slow = slowSuites.flatMap(({ tests }) => tests);
  expect(ofHarness.filter((path) => slow.some((start) => path.startsWith(start)))).toEqual([]);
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

test('for CI, the change is all that followed the fork from upstream, however old', () => {
  const { cwd, git, commit } = checkout();
  commit('tested', 10);
  git('checkout -q --track -b topic main');
  commit('old', 11);
  commit('last', 20);
  expect(changedFiles(cwd, testedPoint(cwd) as string)).toEqual(['last', 'old']);
  expect(changedFiles(cwd, forkPoint(cwd, 'HEAD~1'))).toEqual(['last']);
});

test('git cannot tell the change without an upstream branch, or in a fresh clone', () => {
  const { cwd, git, commit } = checkout();
  commit('first');
  commit('second');
  expect(testedPoint(cwd)).toBeUndefined();
  const clone = temporaryFolder();
  git(`clone -q . ${clone}`);
  writeFileSync(join(clone, 'left by the CI system'), '');
  expect(testedPoint(clone)).toBeUndefined();
  commit('later');
  git(`-C ${clone} fetch -q`);
  expect(testedPoint(clone)).toBeUndefined();
  writeFileSync(join(clone, 'first'), 'edited');
  expect(changedFiles(clone, testedPoint(clone) as string)).toContain('first');
});

test('a branch that has been pushed is compared with the default branch', () => {
  const { git, commit } = checkout();
  commit('tested');
  git('checkout -q -b topic');
  commit('pushed');
  git('checkout -q main');
  const clone = temporaryFolder();
  git(`clone -q -b topic . ${clone}`);
  expect(changedFiles(clone, testedPoint(clone) as string)).toEqual(['pushed']);
});

test('where git cannot tell the change, CI says so and verifies every protocol', () => {
  const output = execFileSync(process.execPath, ['--import', 'tsx', 'scripts/dev/ci/choose.ts'], {
    cwd: root,
    env: { ...process.env, BASE: '', GIT_DIR: temporaryFolder() },
    encoding: 'utf8',
  });
  const [verified, , omitted, reason, ifSlow] = output.split('\n');
  expect(verified).toBe(protocolNames().join(','));
  expect(omitted).toBe(omittedInFreshClone.join(' '));
  expect(reason).toContain('cannot tell');
  expect(ifSlow).toBe(omittedIfSlow.join(' '));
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
