/** Scenarios of the write-ahead log: commits, power failures, and a full log. */

import {
  call,
  type FinishedRun,
  giveUp,
  lose,
  loseAll,
  restart,
  type Scenario,
  scenario,
  synced,
} from 'lockstep/model';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import {
  boot,
  commit,
  committing,
  crash,
  cut,
  deliver,
  flushed,
  flushIfDue,
  hear,
  put,
  ready,
  sync,
  write,
} from './moves.ts';

const read = (client: string, ...pages: readonly string[]) => call(client, { type: 'read', pages });

function outcomes({ world }: Pick<FinishedRun, 'world'>): string {
  return world.history
    .map(({ process, outcome }) => {
      if (outcome === undefined) return `${process} waits`;
      if (outcome.type === 'ok') return `${process} ${JSON.stringify(outcome.output)}`;
      return `${process} ${outcome.type} ${outcome.reason}`;
    })
    .join(', ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a transaction is logged, acknowledged, flushed and checkpointed')
    .from('Mohan et al. 1992, section 1.1')
    .play(ready, committing('a', 'p', 'q'), sync, hear('a'), flushed('p'), flushed('q'), cut)
    .expect(outcomes, 'a null'),
  scenario('two commits that wait at the same time share a sync')
    .from('group commit: Gray 1978; DeWitt et al. 1984')
    .play(ready, committing('a', 'p', 'q'), committing('b', 'r'), sync, hear('a'), hear('b'))
    .expect(outcomes, 'a null, b null'),
  scenario('a crash in the middle of a transaction leaves none of its pages')
    .from('Gray 1978: the write-ahead rule')
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), flushIfDue('p'), synced(storeName))
    .play(crash(), giveUp('a'), loseAll, restart(storeName))
    .settle()
    .play(read('b', 'p', 'q'))
    .settle()
    .expect(outcomes, 'a fail given up, b {"p":null,"q":null}'),
  scenario('a page of an open transaction may be flushed as soon as its record is durable')
    .from('Mohan et al. 1992, section 1.1: steal')
    .play(ready, write('a', { p: 'a1' }), put('a'), sync, flushed('p'), crash())
    .play(giveUp('a'), restart(storeName))
    .settle()
    .play(read('a', 'p'))
    .settle()
    .expect(outcomes, 'a info no answer, a {"p":null}'),
  scenario('a long transaction fills the log, and is rolled back and tried again')
    .from('long transactions: Informix rolls them back at a high-water mark of the log, LTXHWM')
    .play(ready, write('a', { p: 'a1' }), put('a'), lose('Commit a'))
    .play(write('b', { q: 'b1', r: 'b1' }), put('b'), put('b'), commit('b'), sync)
    .play(hear('b'), write('b', { r: 'b2' }), put('b'), commit('b'), sync, hear('b'))
    .play(write('b', { r: 'b3' }), put('b'), commit('b'), sync, hear('b'))
    // 8 of 12 frames are written, and 2 are kept for the end of the first one.
    .play(write('b', { r: 'b4' }), write('c', { q: 'c1' }))
    .settle()
    .play(read('c', 'p', 'q', 'r'))
    .settle()
    .expect(
      outcomes,
      'a null, b null, b null, b null, b null, c null, c {"p":"a1","q":"c1","r":"b4"}',
    ),
  scenario('an acknowledged commit survives a crash before any page is written')
    .from('Mohan et al. 1992, section 1.2: no force')
    .play(ready, committing('a', 'p'), sync, hear('a'), crash(), restart(storeName), boot)
    .play(read('b', 'p'), deliver('Read', 'b', storeName), hear('b'))
    .expect(outcomes, 'a null, b {"p":"a1"}'),
];
