/** Scenarios of recovery from files that are missing or short, or that have frames of an earlier pass over the ring. */
import {
  type Bytes,
  type Disk,
  type FileName,
  filesOf,
  type RunCheck,
  type Scenario,
  scenario,
  type World,
} from 'lockstep/model';
import { controlFile } from '../../impl/lib/control-file.ts';
import {
  append,
  capacity,
  incompleteSegment,
  isFull,
  type Log,
  readLog,
} from '../../impl/write-ahead-log/log.ts';
import { encodeControl, type LogRecord } from '../../impl/write-ahead-log/record.ts';
import { type Files, restart as recover } from '../../impl/write-ahead-log/recovery.ts';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import { storeOptions, type WalOptions } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { expecting, outcomes } from './checks.ts';
import {
  committing,
  crash,
  cut,
  flushed,
  hear,
  read,
  ready,
  restart,
  sync,
  synced,
} from './moves.ts';
import { replayedWal } from './scopes.ts';

/** A file, the length to which it is cut or undefined if it is removed, and the reason for which the store must refuse it. */
export const damages: readonly (readonly [FileName, number | undefined, RegExp])[] = [
  ['control', undefined, /^the control file is missing, although log.1 has content$/],
  ['control', 3, /^the control file is corrupt$/],
  ['log.1', undefined, /^log.1 is missing$/],
  ['log.2', undefined, /^log.2 is missing$/],
  ['pages', undefined, /^pages is missing$/],
  ['log.1', 64, /^log.1 is too short: it has 64 of \d+ bytes$/],
  ['log.2', 0, /^log.2 is too short/],
];

/** The store's files, with one of them cut to this length, or removed. */
export function damaged({ nodes }: World, file: FileName, length: number | undefined): Files {
  const files = new Map(filesOf(nodes.get(storeName)?.disk as Disk));
  if (length === undefined) files.delete(file);
  else files.set(file, (files.get(file) as Bytes).slice(0, length));
  return files;
}

function refusalOf(files: Files, options: Partial<WalOptions> = {}): string {
  const { effects } = recover(storeOptions({ ...replayedWal, ...options }), files);
  return effects.find((effect) => effect.kind === 'halt')?.reason ?? 'accepted';
}

const refusesDamage: RunCheck = ({ world }) => {
  for (const [file, length, cause] of damages) {
    const refusal = refusalOf(damaged(world, file, length));
    if (!cause.test(refusal)) return `${file} with the length ${length}: ${refusal}`;
  }
  return undefined;
};

/** A control file for a log that starts here, and empty files of these names. */
const emptyFiles = (start: number, ...names: readonly FileName[]): Files =>
  new Map([
    [controlFile, encodeControl({ start, ended: new Map() })],
    ...names.map((name): [FileName, Bytes] => [name, '']),
  ]);

/** Fills the ring once, and then reads the log from this frame on. */
function readAfterOnePass(start: number): string {
  const { log: options } = storeOptions(replayedWal);
  const files = new Map<FileName, Bytes>();
  let log: Log<LogRecord> = { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
  for (let lsn = 1; lsn <= capacity(options); lsn++) {
    const step = append(options, log, { type: 'commit', tx: `a${lsn}` });
    log = step?.log ?? log;
    for (const effect of step?.effects ?? [])
      if (effect.kind === 'write')
        files.set(effect.file, (files.get(effect.file) ?? '') + effect.bytes);
  }
  const found = readLog(options, files, start);
  if (typeof found === 'string') return found;
  return `${found.entries.length} frames${isFull(options, found) ? ', full' : ''}`;
}

const logged = [...ready, ...committing('a', 'r'), ...sync];
const notACrash = 'README: a missing or short file is not a crash';

export const damageScenarios: readonly Scenario[] = [
  scenario('a store with a commit in its log refuses a missing or short file')
    .from(notACrash)
    .play(logged)
    .check(refusesDamage),
  scenario('a store whose log was truncated refuses a missing or short file')
    .from(notACrash)
    .play(logged, flushed('r'), cut)
    .check(refusesDamage)
    .expect(
      ({ world }) => refusalOf(damaged(world, 'pages', 191)),
      'pages is too short: it has 191 of 192 bytes',
    )
    .expect(({ world }) => refusalOf(damaged(world, 'pages', 192)), 'accepted'),
  scenario('empty segments are accepted only if the log was never used, and missing ones never')
    .from(notACrash)
    .expect(() => refusalOf(emptyFiles(1, 'log.1', 'log.2', 'pages')), 'accepted')
    .expect(() => refusalOf(emptyFiles(1, 'log.1', 'pages')), 'log.2 is missing')
    .expect(
      () => refusalOf(emptyFiles(2, 'log.1', 'log.2', 'pages')),
      'log.1 is too short: it has 0 of 384 bytes',
    ),
  scenario('a store refuses a log with a page that its options no longer have')
    .from('such a page could never be flushed')
    .play(logged)
    .expect(
      ({ world }) => refusalOf(filesOf(world.nodes.get(storeName)?.disk as Disk), { pages: ['p'] }),
      'the log has page r, which is not in `pages`',
    ),
  scenario('frames of an earlier pass over the ring are not read as new ones')
    .from('PostgreSQL: a recycled segment has valid records with old addresses')
    .expect(() => readAfterOnePass(1), '12 frames, full')
    .expect(() => readAfterOnePass(5), '8 frames'),
  scenario('the log names a missing segment, for programs that embed it without the store')
    .from('the documentation of `incompleteSegment`')
    .expect(() => {
      const ring = { segments: 2, segmentFrames: 1, frameBytes: 1 };
      return incompleteSegment(ring, new Map([['log.1', '\0']])) ?? 'complete';
    }, 'log.2 is missing'),
  scenario('the first sync of the directory fails, and the next start makes the files again')
    .from('Rebello et al. 2020: a later fsync does not make up for a failed one')
    .play(synced('format', 'io error'), restart, logged, hear('a'), crash(), restart)
    .settle()
    .play(read('b', 'r'))
    .settle()
    .check(expecting(outcomes, 'a null, b {"r":"a1"}')),
];
