/** Files that are missing or short: refused where no crash leaves them so, and accepted wherever one does. */
import { describe, expect, test } from 'vitest';
import { crashDisk, type Disk, filesOf, unsynced } from '../../../harness/simulation/disk.ts';
import { restart } from '../../../impl/write-ahead-log/recovery.ts';
import { storeOptions } from '../../../impl/write-ahead-log/write-ahead-log.ts';
import { damaged, damages } from '../../../models/write-ahead-log/damage-scenarios.ts';
import {
  boot,
  deliver,
  format,
  put,
  sync,
  synced,
  timer,
  write,
} from '../../../models/write-ahead-log/moves.ts';
import { optionsOf, replayedWal } from '../../../models/write-ahead-log/scopes.ts';
import { Stage } from './stage.ts';

const logged = [
  ...format,
  ...boot,
  write('a', { r: 'a1' }),
  ...put('a'),
  deliver('Commit', 'a', 'store'),
  ...sync,
];
const cut = [
  ...logged,
  timer('flush r'),
  synced('page'),
  timer('checkpoint'),
  synced('control file'),
  synced('control name'),
];

const diskOf = (stage: Stage): Disk => stage.world.nodes.get('store')?.disk as Disk;

function refusalOf(stage: Stage, files: ReadonlyMap<string, string>): string | undefined {
  const { effects } = restart(optionsOf(stage.world), files);
  return effects.find((effect) => effect.kind === 'halt')?.reason;
}

describe.each([
  ['with a commit in its log', logged],
  ['whose log was truncated', cut],
])('a store %s', (_, moves) => {
  test.each(damages)('refuses %s with the length %s', (file, length, cause) => {
    const stage = new Stage().play(...moves);
    expect(refusalOf(stage, damaged(stage.world, file, length))).toMatch(cause);
  });
});

test('a store refuses a file of pages that ends before a page which the log no longer has', () => {
  const stage = new Stage().play(...cut);
  const files = new Map(filesOf(diskOf(stage))).set('pages', '');
  expect(refusalOf(stage, files)).toBe('pages is too short: it has 0 of 192 bytes');
});

test('a crash at any step from the first start on is accepted, whichever run of writes it keeps', () => {
  const stage = new Stage();
  for (const move of cut) {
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
