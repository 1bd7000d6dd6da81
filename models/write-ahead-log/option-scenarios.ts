/** Scenarios of the store's options and limits, and of its timers under other options. */
import {
  createWorld,
  type Event,
  type FinishedRun,
  input,
  type Move,
  nodeNames,
  played,
  type Scenario,
  scenario,
} from 'lockstep/model';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import {
  storeOptions,
  type WalOptions,
  writeAheadLog,
} from '../../impl/write-ahead-log/write-ahead-log.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { outcomes } from './checks.ts';
import { commit, committing, hear, put, ready, sync, write } from './moves.ts';

const smallest: WalOptions = { pages: ['p'], clients: ['a'], segments: 1, segmentFrames: 3 };
const pages = nodeNames('p', 9);

/** A run of a store with nine pages. The result is a text if a move is impossible. */
const runWith = (options: Partial<WalOptions>, ...moves: readonly (Event | Move)[]) =>
  played(
    createWorld(writeAheadLog({ ...smallest, pages, segments: 2, segmentFrames: 10, ...options })),
    [...ready, ...moves],
  );

/** An update of an embedded transaction. */
const update = (page: string, value = 'new', tx = 'own1'): Event =>
  input(storeName, { type: 'update', tx, page, value });
const ownCommit = input(storeName, { type: 'commit', tx: 'own1' });

/** Whether the store accepts all of these inputs. */
const verdict = (options: Partial<WalOptions>, ...moves: readonly (Event | Move)[]): string =>
  typeof runWith(options, ...moves) === 'string' ? 'refused' : 'accepted';

/** The distinct durations with which timers of this kind were set. */
function ticksOf(run: FinishedRun | string, kind: string): string {
  if (typeof run === 'string') return run;
  const ticks = run.steps
    .flatMap(({ effects }) => effects)
    .flatMap((one) => (one.kind === 'setTimer' && one.timer.startsWith(kind) ? one.ticks : []));
  return [...new Set(ticks)].join() || 'never set';
}

const flushTicks = (count: number): string =>
  ticksOf(runWith({}, ...pages.slice(0, count).map((page) => update(page)), ...sync), 'flush');

export const optionScenarios: readonly Scenario[] = [
  refusedOptions<Partial<WalOptions>>(
    (options) => writeAheadLog({ ...smallest, ...options }),
    [
      [{ clients: ['a', 'b1'] }, 'the name of a session'],
      [{ clients: ['a', storeName] }, 'the name of a session'],
      [{ pages: [] }, 'without pages'],
      [{ segmentFrames: 2 }, 'too few frames'],
      // The log takes 18 bytes of a frame, the record's type and names take 23, and each of two values needs 2.
      [{ blockBytes: 44 }, 'no value fits'],
    ],
    [{}, { blockBytes: 45 }],
  ),
  // Of 512 bytes, 41 are taken as above, and each of the two values has a header of 2.
  documentedDefaults(storeOptions(smallest), {
    pageBytes: 512,
    idleTicks: 100,
    valueBytesMax: 233,
  }),
  scenario('a value of the largest size replaces another one')
    .from('an update record holds the old value and the new one, and both must fit')
    .expect(() => {
      const writes = [...'xy'].flatMap((letter) => [
        write('a', { p: letter.repeat(233) }),
        ...put('a'),
        commit('a'),
        ...sync,
        hear('a'),
      ]);
      const run = runWith({ pages: ['p'] }, ...writes);
      return typeof run === 'string' ? run : outcomes(run);
    }, 'a null, a null'),
  scenario('with more than eight pages in the log, pages are flushed without delay')
    .from('the log must not grow with the write rate')
    .expect(() => flushTicks(8), '12')
    .expect(() => flushTicks(9), '0'),
  scenario("a transaction of a program in the store's process has no idle timeout")
    .from('the documentation of idleTicks')
    .expect(() => ticksOf(runWith({}, update('p1')), 'expire'), 'never set'),
  scenario('no frame is written after lsnMax')
    .from('the documentation of lsnMax')
    .expect(() => verdict({ lsnMax: 2 }, update('p1'), update('p2')), 'accepted')
    .expect(() => verdict({ lsnMax: 1 }, update('p1'), update('p2')), 'refused')
    .expect(() => verdict({ lsnMax: 1 }, update('p1'), ownCommit), 'refused'),
  scenario('an embedded transaction may write the value that a page has, but none that is too long')
    .from('the update takes the lock, whatever its value')
    .expect(
      () => verdict({}, update('p1'), ownCommit, ...sync, update('p1', 'new', 'own2')),
      'accepted',
    )
    .expect(() => verdict({}, update('p1', 'x'.repeat(234))), 'refused'),
  scenario('a write to a page that does not exist fails')
    .from('a request that can never succeed must not be retried')
    .expect(() => {
      const run = runWith({}, write('a', { other: 'new' }), ...put('a'));
      return typeof run === 'string' ? run : outcomes(run);
    }, 'a fail there is no page other'),
  scenario('the idle timeout ends with the commit record')
    .from('a transaction that is committing cannot be rolled back')
    .play(ready, committing('a', 'p'))
    .check(({ world }) =>
      world.nodes.get(storeName)?.timers.has('expire a1') ? 'its timer still runs' : undefined,
    ),
];
