/**
 * Files that are missing or short: refused where no crash leaves them so, and accepted wherever one
 * does.
 */

import { describe, expect, test } from 'vitest';
import type { Bytes, FileName, World } from '../../../harness/model-api.ts';
import { crashDisk, type Disk, filesOf, unsynced } from '../../../harness/simulation/disk.ts';
import { encodeControl } from '../../../impl/write-ahead-log/record.ts';
import { type Files, restart } from '../../../impl/write-ahead-log/recovery.ts';
import { storeOptions } from '../../../impl/write-ahead-log/write-ahead-log.ts';
import { committing, cut, flushed, ready, sync } from '../../../models/write-ahead-log/moves.ts';
import { optionsOf, replayedWal } from '../../../models/write-ahead-log/scopes.ts';
import { Stage } from './stage.ts';

const logged = [...ready, ...committing('a', 'r'), ...sync];
const truncated = [...logged, ...flushed('r'), ...cut];

/**
 * A file, the length to which it is cut or undefined if it is removed, and the reason for which the
 * store must refuse it.
 */
const damages: readonly (readonly [FileName, number | undefined, RegExp])[] = [
  ['control', undefined, /^the control file is missing, although log.1 has content$/],
  ['control', 3, /^the control file is corrupt$/],
  ['log.1', undefined, /^log.1 is missing$/],
  ['log.2', undefined, /^log.2 is missing$/],
  ['pages', undefined, /^pages is missing$/],
  ['log.1', 64, /^log.1 is too short: it has 64 of \d+ bytes$/],
  ['log.2', 0, /^log.2 is too short/],
];

/** The store's files, with one of them cut to this length, or removed. */
function damaged({ nodes }: World, file: FileName, length: number | undefined): Files {
  const files = new Map(filesOf(nodes.get('store')?.disk as Disk));
  if (length === undefined) files.delete(file);
  else files.set(file, (files.get(file) as Bytes).slice(0, length));
  return files;
}

/** A control file for a log that starts here, and empty files of these names. */
const emptyFiles = (start: number, ...names: readonly FileName[]): Files =>
  new Map([
    ['control', encodeControl({ start, ended: new Map() })],
    ...names.map((name): [FileName, Bytes] => [name, '']),
  ]);

const diskOf = (stage: Stage): Disk => stage.world.nodes.get('store')?.disk as Disk;

function refusalOf(stage: Stage, files: ReadonlyMap<string, string>): string | undefined {
  const { effects } = restart(optionsOf(stage.world), files);
  return effects.find((effect) => effect.kind === 'halt')?.reason;
}

describe.each([
  ['with a commit in its log', logged],
  ['whose log was truncated', truncated],
])('a store %s', (_, moves) => {
  test.each(damages)('refuses %s with the length %s', (file, length, cause) => {
    const stage = new Stage().play(...moves);
    expect(refusalOf(stage, damaged(stage.world, file, length))).toMatch(cause);
  });
});

test('a store refuses a file of pages that ends before a page which the log no longer has', () => {
  const stage = new Stage().play(...truncated);
  const files = new Map(filesOf(diskOf(stage))).set('pages', '');
  expect(refusalOf(stage, files)).toBe('pages is too short: it has 0 of 192 bytes');
});

test('a store refuses a page that is newer than the end of its log', () => {
  const stage = new Stage().play(...logged, ...flushed('r'));
  const files = new Map(filesOf(diskOf(stage)));
  files.set('log.1', '\0'.repeat(files.get('log.1')?.length ?? 0));
  expect(refusalOf(stage, files)).toBe('page r is newer than the end of the log');
});

test('a crash at any step from the first start on is accepted, whichever run of writes it keeps', () => {
  const stage = new Stage();
  for (const move of truncated) {
    const disk = diskOf(stage);
    const all = [...unsynced(disk).keys()];
    for (const from of all) {
      for (let to = from; to <= all.length; to++) {
        const left = filesOf(crashDisk(disk, { writes: all.slice(from, to), torn: 30 }));
        expect(refusalOf(stage, left)).toBe(undefined);
      }
    }
    stage.play(move);
  }
});

test('a store refuses a log with a page that its options no longer have', () => {
  const stage = new Stage().play(...logged);
  const options = storeOptions({ ...replayedWal, pages: ['p', 'q'] });
  expect(restart(options, filesOf(diskOf(stage))).effects).toEqual([
    { kind: 'halt', reason: 'the log has page r, which is not in `pages`' },
  ]);
});

test.each([
  [emptyFiles(1, 'log.1', 'log.2', 'pages'), undefined],
  [emptyFiles(1, 'log.1', 'pages'), 'log.2 is missing'],
  [emptyFiles(2, 'log.1', 'log.2', 'pages'), 'log.1 is too short: it has 0 of 384 bytes'],
])('empty segments are accepted only if the log was never used: %#', (files, refusal) => {
  expect(refusalOf(new Stage(), files)).toBe(refusal);
});
