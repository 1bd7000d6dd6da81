/**
 * Which folders a run continues, deletes and refuses, and which nodes may come back with an empty
 * disk.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type ClusterFile,
  type FolderUse,
  takeFolder,
  writeClusterFile,
} from '../../../scripts/cluster/data-folder.ts';
import { mayLoseDisk } from '../../../scripts/cluster/run-scope.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { unpack } from '../../runtime/data-folders/fixture.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';

const nodes = ['s1', 's2', 's3', 'c1', 'c2', 'c3'];
const named: FolderUse = {
  protocol: 'raft',
  nodes,
  here: undefined,
  isNamed: true,
  isKept: true,
  isFresh: false,
};
const unnamed: FolderUse = { ...named, isNamed: false };
const fresh: FolderUse = { ...named, isFresh: true };
const scratch: FolderUse = { ...named, isNamed: false, isKept: false };
const machine: FolderUse = { ...named, isNamed: false, here: ['s1', 'c1'] };

/** What becomes of a folder with this file. */
async function fate(fields: Partial<ClusterFile>, use: FolderUse): Promise<string> {
  const folder = temporaryFolder();
  writeClusterFile(folder, {
    protocol: 'raft',
    cluster: 'x',
    port: 1,
    pid: 0,
    starts: [],
    ...fields,
  });
  const result = await takeFolder(folder, use).then(
    ({ lock }) => {
      lock.release();
      return 'continued';
    },
    () => 'refused',
  );
  return existsSync(join(folder, 'cluster.json')) ? result : 'deleted';
}

const started = (names: readonly string[]) => ({ starts: names.map((node) => [node, 1] as const) });

test.each([
  ['a scratch folder in a scratch run', 'deleted', { nodes, isKept: false }, scratch],
  ['a scratch folder in a lasting run', 'continued', { nodes, isKept: false }, unnamed],
  ['a kept folder with --fresh', 'deleted', { nodes: ['s1'], isKept: true }, fresh],
  ['the folder of another protocol with --fresh', 'refused', { protocol: 'paxos' }, fresh],
  ['a whole cluster on a machine of several', 'refused', { nodes, ...started(nodes) }, machine],
  ['a part of a cluster in a whole one', 'refused', { nodes, ...started(['s1', 'c1']) }, unnamed],
  ['a kept folder on a machine of several', 'continued', { nodes, isKept: true }, machine],
  ['a kept folder in a scratch run', 'refused', { nodes, isKept: true }, scratch],
  [
    'a kept folder with fewer nodes',
    'refused',
    { nodes, isKept: true },
    { ...named, nodes: ['s1'] },
  ],
  ['a released folder of this machine', 'continued', started(['s1', 'c1']), machine],
  ['a released whole folder in a lasting run', 'continued', started(nodes), unnamed],
  ['a released folder in a scratch run', 'deleted', started(nodes), scratch],
])('%s is %s', async (_, expected, fields, use) => {
  expect(await fate(fields, use)).toBe(expected);
});

test('a released folder is refused with another number of servers, before its nodes have an identity', async () => {
  const folder = temporaryFolder();
  const path = join(
    import.meta.dirname,
    '..',
    '..',
    'runtime',
    'data-folders',
    'recorded',
    'unversioned',
    'raft.json',
  );
  unpack(JSON.parse(readFileSync(path, 'utf8')), folder);
  for (const other of [
    ['s1', 'c1', 'c2', 'c3'],
    [...nodes, 's4', 's5'],
  ])
    await expect(takeFolder(folder, { ...named, nodes: other })).rejects.toThrow(
      'holds the disks of s1, s2, s3',
    );
  const { before, lock } = await takeFolder(folder, named);
  lock.release();
  expect(before).toMatchObject({ protocol: 'raft' });
});

test.each([
  ['raft', 's1', true, false],
  ['paxos', 'a1', false, true],
  ['paxos', 'alice', true, false],
  ['crdts', 'a', true, true],
  ['crdts', 'a', false, false],
])(
  'in %s, node %s (one machine: %s) may lose its disk: %s',
  async (name, node, isOneMachine, may) => {
    expect(mayLoseDisk(await locateModel(name), node, isOneMachine)).toBe(may);
  },
);
