/**
 * `lockstep run` on a folder with data: another tick is refused where it matters, backups are
 * restored, and lost servers are replaced by new ones.
 */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { folderOf } from '../../../scripts/cluster/cluster.ts';
import { askControl } from '../../../scripts/cluster/control.ts';
import { type ClusterFile, readClusterFile } from '../../../scripts/cluster/data-folder.ts';
import { isWhole } from '../../effort.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { lockstep } from '../command.ts';
import { runHere, timeoutMillis } from './started.ts';

const eventually = (check: () => unknown) =>
  vi.waitFor(check, { timeout: timeoutMillis, interval: 500 });

function clusterOf(name: string) {
  const data = temporaryFolder();
  const call = (words: string) =>
    askControl(readClusterFile(data) as ClusterFile, { words: words.split(' ') }, timeoutMillis);
  return {
    data,
    start: (nodes: number) => runHere(name, { data, tick: 10, nodes }),
    lose: (node: string) => rmSync(folderOf(data, node), { recursive: true }),
    /** Repeats the call, since one may time out on a busy machine. */
    expectAnswer: (words: string, answer: string | RegExp) =>
      eventually(async () => {
        expect(JSON.stringify(await call(words)), words).toMatch(answer);
      }),
  };
}

test('another tick is refused for a protocol that reads the clock, and nothing changes', async () => {
  const data = temporaryFolder();
  await (await runHere('newsql', { data, tick: 40 })).end();
  const before = readFileSync(join(data, 'cluster.json'), 'utf8');
  expect(await lockstep(['run', 'newsql', '--data', data, '--tick', '50'], data)).toMatchObject({
    status: 64,
    stderr: expect.stringMatching(/was written with tickMillis 40, not 50.*the same --tick/s),
  });
  expect(readFileSync(join(data, 'cluster.json'), 'utf8')).toBe(before);
});

test('a backup is restored as a whole, and refused in part', async () => {
  const { data, start, lose, expectAnswer } = clusterOf('raft');
  const backup = temporaryFolder();
  const runFor = async (words: string, answer: string): Promise<void> => {
    const cluster = await start(3);
    await expectAnswer(words, answer);
    expect(cluster.printed()).not.toContain('older copy');
    await cluster.end();
  };
  await runFor('put x saved', '"ok"');
  cpSync(data, backup, { recursive: true });
  await runFor('put x later', '"ok"');

  lose('s2');
  cpSync(folderOf(backup, 's2'), folderOf(data, 's2'), { recursive: true });
  await expect(start(3)).rejects.toThrow(/s2 cannot start: .* is an older copy/);
  lose('s2');
  await runFor('get x', '"later"');

  rmSync(data, { recursive: true });
  cpSync(backup, data, { recursive: true });
  await runFor('get x', '"saved"');
});

test.each([
  ['raft-reconfig', 2, 3],
  ['raft-reconfig', 5, 4],
  ['primary-backup', 2, 3],
  ['blob-store', 3, 4],
])('%s cannot go from %i to %i servers', async (name, before, after) => {
  const { start } = clusterOf(name);
  await (await start(before)).end();
  await expect(start(after)).rejects.toThrow('holds the disks of');
});

test.runIf(isWhole)(
  'raft-reconfig outlives the disks of all its first servers',
  async () => {
    const { data, start, lose, expectAnswer } = clusterOf('raft-reconfig');
    let cluster = await start(3);
    await expectAnswer('put x 1', /"ok"/);
    for (const lost of [1, 2, 3]) {
      await cluster.end();
      lose(`s${lost}`);
      cluster = await start(lost + 3);
      await cluster.until(new RegExp(`s${lost}: stopped: this node has lost its data.*stays down`));
      await expectAnswer(`remove s${lost}`, /"ok"|not a member/);
      await expectAnswer(`add s${lost + 3}`, /"ok"|already/);
      await expectAnswer(`promote s${lost + 3}`, /"ok"|already|not a learner/);
    }
    await expectAnswer('members', '{"voters":["s4","s5","s6"],"learners":[]}');
    await expectAnswer('get x', '"1"');
    expect(existsSync(folderOf(data, 's1'))).toBe(false);
  },
  300_000,
);

test.runIf(isWhole)(
  'primary-backup outlives the disks of all its first replicas',
  async () => {
    const { start, lose, expectAnswer } = clusterOf('primary-backup');
    let cluster = await start(3);
    await expectAnswer('put x 1', /"ok"/);
    for (const lost of [1, 2, 3]) {
      await cluster.end();
      lose(`n${lost}`);
      cluster = await start(lost + 3);
      const replicas = [1, 2, 3].map((step) => `n${lost + step}`);
      await expectAnswer(`assign ${replicas.join(' ')}`, /"outcome"/);
      await cluster.until(new RegExp(`coordinator: .*in sync:? ${replicas.join(',? ')} \\(`));
    }
    await expectAnswer('get x', '"1"');
  },
  300_000,
);

test.runIf(isWhole)(
  'blob-store outlives the disks of all its first extent nodes',
  async () => {
    const { data, start, lose, expectAnswer } = clusterOf('blob-store');
    const put = (key: string) =>
      expectAnswer(JSON.stringify({ type: 'put', key, value: `${key}!` }), /"ok"/);
    const hasCopy = (node: string) =>
      readdirSync(join(folderOf(data, node), 'files')).some((file) =>
        readFileSync(join(folderOf(data, node), 'files', file), 'latin1').includes('old!'),
      );
    let cluster = await start(4);
    await put('old');
    for (const lost of [1, 2, 3, 4]) {
      await cluster.end();
      lose(`e${lost}`);
      cluster = await start(lost + 4);
      const living = [1, 2, 3, 4].map((step) => `e${lost + step}`);
      await eventually(() => expect(living.filter(hasCopy).length).toBeGreaterThanOrEqual(3));
      await put(`new${lost}`);
    }
    for (const key of ['old', 'new4'])
      await expectAnswer(JSON.stringify({ type: 'get', key }), `${key}!`);
  },
  300_000,
);
