/** Scenarios: a whole migration, the races that could lose data, and crashes. */
import {
  arrive,
  arriveAndDie,
  copy,
  type Event,
  lose,
  overtake,
  reboot,
  restart,
  type Scenario,
  scenario,
  textIs,
  timer,
} from 'lockstep/model';
import { pieces } from '../../impl/lib/collections/large-map.ts';
import { summary } from '../lib/kv-summary.ts';
import {
  backlog,
  beforeComparison,
  carrying,
  ending,
  follow,
  loseLogTraffic,
  prepared,
  read,
  switched,
  talk,
  tryTo,
  turn,
  until,
  write,
} from './moves.ts';
import { migratorOf, storeOf } from './projection.ts';
import { get, goTo, meddle, put } from './workload.ts';

const dblog = 'Andreakis and Papapanagiotou, DBLog, 2020';
const ghostferry = 'Shopify, Ghostferry: Technical Overview';
const usual = 'what an operator does';

const comparisons: readonly Scenario[] = [
  scenario('A row is copied and compared, and Y takes over')
    .from(ghostferry)
    .play(write('i1', 1), talk, goTo('copy'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i2 get 1')),
  scenario('The comparison finds rows that were changed by hand, and has them copied again')
    .from(`${ghostferry}: verifiers`)
    .play(write('i1', 1), talk, goTo('copy'))
    .play(
      until((world) => storeOf(world, 'y').copied === pieces),
      meddle(7),
      meddle(8, 'k2'),
      talk,
    )
    .play(goTo('cutover'), talk, get('i2'), turn('i2'), read('i2', 'k2'))
    .check(
      ending('reverse', 'i1 put null, i2 get 1, i2 get null'),
      textIs(({ world }) => `${storeOf(world, 'y').mismatches} mismatches`, '2 mismatches'),
    ),
  scenario('A write is still in the log when its row is compared, and Y waits for it')
    .from(`${ghostferry}: verifiers`)
    .play(beforeComparison, loseLogTraffic, write('i1', 1), talk)
    .check(ending('ready', 'i1 put null')),
];

const whole: readonly Scenario[] = [
  scenario('The table moves to Y, and an instance that missed it finds it there')
    .from(usual)
    .play(write('i1', 1), write('i2', 2, 'client t'), switched, get('i1'), turn('i1'))
    // The timer of the switch comes too late, and does nothing.
    .play(timer('migrator', 'give up'), talk, get('i2', 'client t'), turn('i2'))
    .play(goTo('done'), talk, write('i1', 3), get('i3'), turn('i3'))
    .check(ending('done', 'i1 put null, i2 put null, i1 get 1, i2 get 2, i1 put null, i3 get 3')),
  scenario('The operator goes back, and X has what was written to Y')
    .from(usual)
    .play(write('i1', 1), switched, put('i1', 2), turn('i1'), timer('migrator', 'tell'))
    .play(talk, write('i1', 3), goTo('rollback'), talk, read('i2'))
    .check(ending('ready', 'i1 put null, i1 put null, i1 put null, i2 get 3')),
  scenario('Y is changed by hand during the copy, and a second pass repairs it')
    .from(`${ghostferry}: verifiers`)
    .play(write('i1', 1), talk, goTo('copy', false), carrying('copy'), arrive('Rows migrator'))
    .play(meddle(7), meddle(8, 'k2'), talk, goTo('cutover'), talk)
    .play(get('i2'), turn('i2'), get('i2', 'k2'), arrive('Request', 'Answer'))
    .check(ending('reverse', 'i1 put null, i2 get 1, i2 get null')),
  scenario('Commands that come too early do nothing')
    .from(usual)
    .play(tryTo('done'), tryTo('cutover'), goTo('copy', false), tryTo('copy'), tryTo('verify'))
    .play(talk, tryTo('done'), goTo('cutover'), tryTo('reverse'), tryTo('done'))
    .check(ending('cutover', '')),
  scenario('The first attempt is aborted, and a row that was deleted since does not come back')
    .from(usual)
    .play(write('i1', 1), prepared, goTo('off'), talk, write('i1', null), switched)
    .play(get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get null')),
];

const races: readonly Scenario[] = [
  scenario('A row changes while its copy is in flight, and the late copy does not replace it')
    .from(dblog)
    .play(write('i1', 1), talk, goTo('copy', false), carrying('verify'), write('i1', 2))
    .play(follow, arrive('Rows migrator'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
  scenario('A row is deleted while its copy is in flight, and stays deleted')
    .from(dblog)
    .play(write('i1', 1), talk, goTo('copy', false), carrying('verify'), write('i1', null))
    .play(follow, arrive('Rows migrator'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get null')),
  scenario('The last writes before the switch are still in the log, and Y opens when it has them')
    .from(`${ghostferry}: cutover`)
    .play(prepared, write('i1', 1), write('i1', 2), goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
  scenario('Y lags too far for the switch, and X serves until Y has caught up')
    .from('the README: a store closes only when its follower lacks at most lagMax changes')
    .play(prepared, backlog, goTo('cutover'), talk, read('i2'))
    .play(timer('migrator', 'tell'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', `${'i1 put null, '.repeat(5)}i2 get 5, i2 get 5`)),
  scenario('A part of the log comes twice, and Y does not go back to an old value')
    .from('messages are duplicated')
    .play(prepared, write('i1', 1), write('i1', 2), timer('migrator', 'tell'))
    .play(arrive('Phase migrator y', 'LogTaken', 'ReadLog', 'Log x'), copy('Log migrator'))
    .play(arrive('Log migrator', 'LogTaken', 'ReadLog', 'Log x'))
    .play(overtake('Log migrator'), arrive('Log migrator'), talk, goTo('cutover'), talk)
    .play(get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
  scenario('During the switch an instance waits, and Y does not give it a stale value')
    .from(`${ghostferry}: cutover`)
    .play(prepared, write('i1', 1), goTo('cutover'))
    .play(arrive('Phase migrator x', 'Phase migrator y'), get('i2'), arrive('Request'))
    .play(timer('i2', 'retry'), arrive('Request'), talk, timer('i2', 'retry'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i2 get 1')),
  scenario('An answer is lost, the table moves, and the second request changes nothing')
    .from('the numbers of requests are rows, and move too')
    .play(put('i1', 1), arrive('Request'), lose('Answer'), switched)
    .play(put('i2', 2), turn('i2'), timer('i1', 'retry'), arrive('Request i1', 'Answer i1'))
    .play(read('i2'))
    .check(ending('reverse', 'i1 put null, i2 put null, i2 get 2')),
  scenario('X receives an old phase in which it served, and does not reopen')
    .from('messages overtake each other')
    .play(write('i1', 1), prepared, timer('migrator', 'tell'), goTo('cutover'))
    .play(overtake('Phase migrator x'), overtake('Phase migrator y'))
    .play(arrive('LogTaken', 'ReadLog', 'Log x', 'Phase migrator x'))
    .play(overtake('Phase migrator y'), put('i1', 2), turn('i1'), get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
];

const late: readonly Scenario[] = [
  scenario('A late request for the log of the first attempt does not cut the log of the second')
    .from('messages overtake each other')
    .play(prepared, write('i1', 1), timer('migrator', 'tell'))
    .play(arrive('Phase migrator y', 'LogTaken', 'ReadLog', 'Log x', 'Log migrator', 'LogTaken'))
    .play(goTo('off'), goTo('copy', false), overtake('Phase migrator x'), write('i1', 2))
    .play(arrive('ReadLog'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
  scenario('A late request for the log of X does not end the way back before X has the log of Y')
    .from('messages overtake each other')
    .play(prepared, timer('migrator', 'tell'), arrive('Phase migrator y', 'LogTaken'))
    // This request for the log stays in flight.
    .play(goTo('cutover'), overtake('Phase migrator x'), overtake('Phase migrator y'))
    .play(arrive('LogTaken'), overtake('ReadLog'), arrive('Log x'))
    .play(overtake('Phase migrator x'), overtake('Phase migrator y'), put('i1', 2), turn('i1'))
    .play(goTo('rollback'), overtake('Phase migrator x'), arrive('ReadLog migrator x'))
    .play(talk, timer('migrator', 'tell'), talk, read('i2'))
    .check(ending('ready', 'i1 put null, i2 get 2')),
];

const deaths: readonly Scenario[] = [
  scenario('An instance dies after its request, and its next write is not taken for a retry')
    .from(
      'impl/lib/client/request-numbers.ts: a reused number would be acknowledged without effect',
    )
    .play({ ...put('i1', 1), crashAfter: 2 } as Event, restart('i1'), arrive('Request'))
    .play(lose('Answer'), write('i1', 2), read('i2'))
    .expect(summary, 'i1 put unknown, i1 put null, i2 get 2'),
  scenario('X restarts after it has closed, and stays closed')
    .from('a fence that is kept in memory')
    .play(write('i1', 1), switched, put('i1', 2), turn('i1'), reboot('x'), get('i3'), turn('i3'))
    .check(ending('reverse', 'i1 put null, i1 put null, i3 get 2')),
  scenario(
    'X restarts closed with a long log, misses the phase reverse, and still follows the rollback',
  )
    .from('a truncation of the log is not durable')
    .play(prepared, backlog, timer('migrator', 'tell'), talk, goTo('cutover'))
    .play(until((world) => migratorOf(world)?.phase.name === 'reverse'))
    .play(lose('Phase migrator x'), reboot('x'), talk, goTo('rollback'), talk, read('i2'))
    .check(ending('ready', `${'i1 put null, '.repeat(5)}i2 get 5`)),
  scenario('The migrator dies in the middle of the copy, and the next one goes on where Y is')
    .from(usual)
    .play(write('i1', 1), write('i1', 2, 'client t'), talk, goTo('copy', false), carrying('copy'))
    .play(reboot('migrator'), talk, write('i1', 3))
    .play(goTo('cutover'), arrive('Phase migrator x'), reboot('migrator'), talk)
    .play(get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i1 put null, i2 get 3')),
  scenario('Y dies during the switch, and X opens again')
    .from(usual)
    .play(prepared, write('i1', 1), goTo('cutover'), arrive('Phase migrator x'))
    .play(arriveAndDie('Phase migrator y'), put('i1', 2), arrive('Request'))
    .play(reboot('migrator'), timer('migrator', 'give up'), overtake('Phase migrator x'))
    .play(timer('i1', 'retry'))
    .play(lose('Request i1'), timer('i1', 'retry'), arrive('Request i1', 'Answer i1'))
    .play(read('i2'), restart('y'), timer('migrator', 'tell'), talk)
    .check(ending('ready', 'i1 put null, i1 put null, i2 get 2')),
];

export const scenarios: readonly Scenario[] = [
  ...comparisons,
  ...whole,
  ...races,
  ...late,
  ...deaths,
];
