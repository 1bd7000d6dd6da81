/** CI checks in full what a change can affect. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changesSince, chooseProtocols, sample } from '../scripts/dev/ci/choose-protocols.ts';
import { protocolNames, root } from '../scripts/repository.ts';
import { temporaryFolder } from './runtime/temporary-folder.ts';

const chosen = (changes: Record<string, number>, among = ['saga', 'newsql', 'paxos-commit']) => {
  const { checked, left } = chooseProtocols(root, among, new Map(Object.entries(changes)));
  return { checked: checked.slice(sample.length), left };
};

test.each([
  ['harness/verify.ts', []],
  ['specs/saga/README.md', []],
  ['specs/saga/Saga.tla', ['saga']],
  ['test/protocols/saga/new.test.ts', ['saga']],
  ['impl/raft/election.ts', ['newsql']],
])('a change of %s adds %j to the sample', (path, checked) => {
  expect(chosen({ [path]: 1 })).toEqual({ checked, left: [] });
});

test('a shared module counts for the protocols that name it', () => {
  const { checked } = chosen({ 'specs/lib/TCommit.tla': 1 }, ['tcp', 'paxos-commit']);
  expect(checked).toEqual(['paxos-commit']);
});

test('beyond the limit, own changes come first, and the rest is named', () => {
  const { checked, left } = chosen({ 'impl/protocol.ts': 90, 'impl/tcp/new.ts': 1 }, [
    ...protocolNames(),
  ]);
  expect(checked[0]).toBe('tcp');
  expect(left).not.toEqual([]);
  expect([...sample, ...checked, ...left].sort()).toEqual(protocolNames());
});

test('the change is what followed the base, or else the recent commits', () => {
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
  const commit = (file: string, hour: number) => {
    writeFileSync(join(cwd, file), 'one\ntwo\n');
    git('add .');
    git('commit -q --no-gpg-sign -m change', `2030-01-01T${hour}:00:00Z`);
  };
  git('init -q');
  commit('old', 10);
  expect([...changesSince(cwd).keys()]).toEqual(['old']);
  commit('recent', 19);
  commit('last', 20);
  expect(Object.fromEntries(changesSince(cwd))).toEqual({ recent: 2, last: 2 });
  expect([...changesSince(cwd, 'HEAD~1').keys()]).toEqual(['last']);
});
