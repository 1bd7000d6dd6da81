/**
 * Scenarios of the write-ahead log that no invariant covers: the cost of a run without faults, the detection of corruption, and
 * the outcomes of clients that give up.
 */

import {
  type Bytes,
  crashDisk,
  type Disk,
  type FileName,
  filesOf,
  flipBit,
  loseAll,
  type Move,
  type RunCheck,
  type Scenario,
  scenario,
  synced,
  type World,
} from 'lockstep/model';
import { controlFile } from '../../impl/lib/control-file.ts';
import { rewrite } from '../../impl/write-ahead-log/log.ts';
import { encodeControl } from '../../impl/write-ahead-log/record.ts';
import { pageFile, type Store } from '../../impl/write-ahead-log/store.ts';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import { expecting, outcomes, summaryOf } from './checks.ts';
import { damageScenarios } from './damage-scenarios.ts';
import {
  boot,
  commit,
  committing,
  crash,
  cut,
  deliver,
  drop,
  duplicate,
  flushed,
  flushIfDue,
  giveUp,
  hear,
  put,
  read,
  ready,
  restart,
  sync,
  timer,
  write,
} from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { optionsOf, sectorBytes } from './scopes.ts';
import { sessionScenarios } from './session-scenarios.ts';

/** The result of recovery from these files: the mode, the start and length of the log, and the values of the pages. */
function openedFrom({ protocol }: World, files: ReadonlyMap<FileName, Bytes>): string {
  const { state, effects } = protocol.program(storeName).start(storeName, [], files);
  const { mode, log, mem } = state as Store;
  if (effects.some(({ kind }) => kind === 'halt')) return `${mode}, halted`;
  const values = [...mem.values()].map(({ value }) => value ?? '-');
  return `${mode} ${log.start}+${log.entries.length} ${values.join(' ')}`;
}

/** Flips one durable bit at a time. Each case has the file, the byte, and the expected result of recovery. */
function rotting(places: readonly (readonly [FileName, number, string])[]): RunCheck {
  return ({ world }) => {
    const disk = crashDisk(world.nodes.get(storeName)?.disk as Disk);
    for (const [file, offset, wanted] of places) {
      const rotten = flipBit(disk, file, offset, 0);
      if (rotten === undefined) return `there is no byte ${offset} in ${file}`;
      const found = openedFrom(world, filesOf(rotten));
      if (found !== wanted) return `bit of byte ${offset} of ${file}: ${found}; wanted: ${wanted}`;
    }
    return undefined;
  };
}
const protocolAware =
  'Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST 2018';
const inFrame = (index: number) => (index - 1) * sectorBytes + 8;

/** The files of a store after 2^41 frames, of which one is left, and with more sessions than a short text can hold. */
function oldFiles(world: World): ReadonlyMap<FileName, Bytes> {
  const { log } = optionsOf(world);
  const start = 2 ** 41 + 1;
  const entry = { type: 'update', tx: 'a7', page: 'q', before: null, after: 'a7' } as const;
  const entries = {
    start,
    entries: [entry],
    durable: Array(12).fill(start - 1),
    synced: start,
    syncing: 0,
  };
  const files = rewrite(log, entries).effects.flatMap((effect): [FileName, Bytes][] =>
    effect.kind === 'write' ? [[effect.file, effect.bytes]] : [],
  );
  const letters = [...'abcdefgh'];
  const names = letters.flatMap((first) => letters.map((second) => first + second));
  const ended = new Map(names.map((name, index) => [name, index + 1] as const));
  return new Map([...files, [pageFile, ''], [controlFile, encodeControl({ start, ended })]]);
}

const logged: readonly Move[] = [
  ...ready,
  ...committing('a', 'p', 'q'),
  ...sync,
  ...committing('b', 'r'),
  ...sync,
];
const pagesFlushed = ['p', 'q', 'r'].flatMap(flushed);

/** Three frames: a put, its undo, and the end of the abort. */
const rolledBack = (number: number): readonly Move[] => [
  write('a', { p: `a${number}` }),
  deliver('Put', 'a', storeName),
  giveUp('a'),
  deliver('Abort', 'a', storeName),
  timer(`undo a${number}`),
  timer(`undo a${number}`),
];

export const scenarios: readonly Scenario[] = [
  scenario('a sync makes later frames in the same file durable too')
    .from('POSIX.1, fsync: all data of the file')
    .play(ready, committing('a', 'p'), sync, hear('a'), flushed('p'), cut)
    .play([2, 3, 4, 5].flatMap(rolledBack), sync, crash(), restart)
    .settle()
    .play(read('b', 'p'))
    .settle()
    .check(expecting(outcomes, `a null, ${'a fail given up, '.repeat(4)}b {"p":"a1"}`)),
  scenario('two commits that wait at the same time share a sync')
    .from('group commit: Gray 1978; DeWitt et al. 1984')
    .play(ready, committing('a', 'p', 'q'), committing('b', 'r'), sync, hear('a'), hear('b'))
    .check(expecting(summaryOf, 'write 8 sync 5 rename 1 Put 3 Reply 5 Commit 2; a null, b null')),
  scenario('a flipped bit in the log')
    .from(protocolAware)
    .play(logged)
    .check(
      rotting([
        // A later frame knew these to be durable.
        ['log.1', inFrame(1), 'refused, halted'],
        ['log.1', inFrame(3), 'refused, halted'],
        // The last ones are like a torn tail; behind them nothing is lost.
        ['log.1', inFrame(4), 'opening 1+3 a1 a1 -'],
        ['log.1', inFrame(5), 'opening 1+4 a1 a1 b1'],
        ['log.1', inFrame(6), 'opening 1+5 a1 a1 b1'],
      ]),
    ),
  scenario('a flipped bit in a page that the log has')
    .from(protocolAware)
    .play(logged, pagesFlushed)
    .check(rotting([['pages', 8, 'opening 1+5 a1 a1 b1']])),
  scenario('a flipped bit in data that the log no longer covers')
    .from(protocolAware)
    .play(logged, pagesFlushed, cut)
    .check(
      rotting([
        ['control', 1, 'refused, halted'],
        ['control', 3, 'refused, halted'],
        ['pages', 8, 'refused, halted'],
        ['pages', 2 * sectorBytes, 'refused, halted'],
        ['log.1', inFrame(1), 'opening 6+0 a1 a1 b1'],
      ]),
    ),
  scenario('a store with large LSNs restarts')
    .from(
      'numbers that were thought large enough: transaction ids of PostgreSQL, which wrap around',
    )
    .play(ready)
    .check(({ world }) => {
      const files = oldFiles(world);
      const { state, effects } = world.protocol.program(storeName).start(storeName, [], files);
      const { log, mem } = state as Store;
      const [control] = effects;
      if (control?.kind !== 'write' || control.bytes !== files.get(controlFile))
        return 'the control file is another one';
      return log.entries.length === 1 && mem.get('q')?.value === 'a7'
        ? undefined
        : 'the log is not read';
    }),
  scenario('a page of an open transaction may be flushed as soon as its record is durable')
    .from('Mohan et al. 1992, section 1.1: steal')
    .play(ready, write('a', { p: 'a1' }), put('a'), sync, flushed('p'), crash())
    .play(giveUp('a'), restart)
    .settle()
    .play(read('a', 'p'))
    .settle()
    .check(expecting(outcomes, 'a info no answer, a {"p":null}')),
  scenario('a page of an open transaction waits for its record')
    .from('Gray 1978; Mohan et al. 1992, section 1.1: the write-ahead rule')
    .play(ready, write('a', { p: 'a1' }), put('a'), flushIfDue('p'), crash(), giveUp('a'))
    .play(restart)
    .settle()
    .play(read('a', 'p'))
    .settle()
    .check(expecting(outcomes, 'a info no answer, a {"p":null}')),
  scenario('a page that was never written does not exist')
    .from('POSIX.1, lseek: a gap in a file reads as zeros')
    .play(ready, committing('a', 'q'), sync, hear('a'), flushed('q'), crash(), restart)
    .settle()
    .play(read('a', 'p', 'q', 'r'))
    .settle()
    .check(expecting(outcomes, 'a null, a {"p":null,"q":"a1","r":null}')),
  scenario('the power fails during recovery, and nothing durable is lost')
    .from('Pillai et al. 2014: a file that is written over is not atomic')
    .play(logged, hear('b'), crash(), restart, boot.slice(0, 2))
    .play(
      [0, 1, 2, 3, 4].flatMap((write) => [
        crash({ writes: [write], torn: sectorBytes / 2 }),
        restart,
        ...boot.slice(0, 2),
      ]),
    )
    .settle()
    .play(read('b', 'p', 'q', 'r'))
    .settle()
    .check(expecting(outcomes, 'a null, b null, b {"p":"a1","q":"a1","r":"b1"}')),
  scenario('every message is lost once, and each write happens once')
    .from('sessions with numbers: Gray and Reuter 1992, section 10.3')
    .play(ready, write('a', { p: 'a1', q: 'a1' }), drop('Put', 'a', storeName), timer('retry', 'a'))
    .play(duplicate('Put', 'a', storeName), deliver('Put', 'a', storeName))
    .play(drop('Reply', storeName, 'a'), deliver('Put', 'a', storeName), hear('a'))
    .play(put('a'), commit('a'), timer('retry', 'a'), commit('a'), sync)
    .play(drop('Reply', storeName, 'a'), timer('retry', 'a'), duplicate('Commit', 'a', storeName))
    .play(commit('a'), hear('a'), commit('a'), hear('a'), read('a', 'p', 'q', 'r'))
    .play(deliver('Read', 'a', storeName), hear('a'))
    .settle()
    .check(
      expecting(
        summaryOf,
        'write 9 sync 9 rename 2 Put 3 Reply 7 Commit 3 Read 1; a null, a {"p":"a1","q":"a1","r":null}',
      ),
    ),
  scenario('a client that does not get a lock fails')
    .from('Gray and Reuter 1992, section 10.3: a client that has asked for the commit cannot know')
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), put('a'))
    .play(write('b', { q: 'b1', r: 'b1' }), put('b'), deliver('Abort', 'b', storeName))
    .play(read('b', 'p', 'q', 'r'), deliver('Read', 'b', storeName), hear('b'))
    .play(read('c', 'r'), deliver('Read', 'c', storeName), hear('c'))
    .play(write('c', { r: 'c2', p: 'c2' }), put('c'), put('c'))
    .play(deliver('Abort', 'c', storeName), commit('a'), crash(), giveUp('a'), restart)
    .settle()
    .play(read('a', 'p', 'q', 'r'))
    .settle()
    .check(
      expecting(
        summaryOf,
        'write 10 sync 8 rename 2 Put 5 Reply 8 Commit 1 Abort 2 Read 3; a info no answer, b fail locked, b fail locked, c {"r":null}, c fail locked, a {"p":null,"q":null,"r":null}',
      ),
    ),
  scenario('a client moves on, and its open transaction is rolled back')
    .from('Mohan et al. 1992, section 1.2: rollback in the order of the log, from its end')
    .play(ready, committing('a', 'p', 'q'), sync, hear('a'))
    .play(write('b', { q: 'b1', r: 'b1' }), put('b'), put('b'), commit('b'))
    .play(crash({ writes: [0, 1] }), restart, boot, timer('undo b1'), timer('undo b1'), sync, sync)
    .play(crash(), giveUp('b'), restart, boot, write('b', { r: 'b2' }))
    .play(deliver('Put', 'b', storeName))
    .settle()
    .play(read('a', 'p', 'q', 'r'))
    .settle()
    .check(
      expecting(
        summaryOf,
        'write 25 sync 24 rename 5 Put 6 Reply 8 Commit 3 Read 1; a null, b info no answer, b null, a {"p":"a1","q":"a1","r":"b2"}',
      ),
    ),
  ...sessionScenarios,
  scenario('a transaction is logged, acknowledged, flushed and checkpointed')
    .from('Mohan et al. 1992, section 1.1')
    .play(ready, committing('a', 'p', 'q'), sync, hear('a'), flushed('p'), flushed('q'), cut)
    .check(expecting(outcomes, 'a null')),
  scenario('a crash in the middle of a transaction leaves none of its pages')
    .from('Gray 1978: the write-ahead rule')
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), flushIfDue('p'), synced(storeName))
    .play(crash(), giveUp('a'), loseAll, restart)
    .settle()
    .play(read('b', 'p', 'q'))
    .settle()
    .check(expecting(outcomes, 'a fail given up, b {"p":null,"q":null}')),
  ...damageScenarios,
  ...optionScenarios,
];
