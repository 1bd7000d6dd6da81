/** Scenarios of the comparison: its races with the log, and attempts that are interrupted in the middle of it. */
import {
  arrive,
  copy,
  type FinishedRun,
  type Move,
  type Moves,
  overtake,
  reboot,
  type Scenario,
  scenario,
} from 'lockstep/model';
import { pieces } from '../../impl/lib/collections/large-map.ts';
import type { Message } from '../../impl/live-migration/message.ts';
import {
  beforeComparison,
  ending,
  follow,
  loseLogTraffic,
  talk,
  turn,
  until,
  write,
} from './moves.ts';
import { storeOf } from './projection.ts';
import { get, goTo, meddle } from './workload.ts';

const source = 'the README: comparing two stores that never stand still';

const mismatches = ({ world }: FinishedRun): string =>
  `${storeOf(world, 'y').mismatches} mismatches`;

/** Until fingerprints are in flight to Y. With a name, those of this row. */
const carryingFingerprints = (name?: string): Move =>
  until(({ network }) =>
    (network.inFlight as readonly Message[]).some(
      (one) =>
        one.type === 'Fingerprints' &&
        one.dest === 'y' &&
        (name === undefined || one.copy.rows.some(([other]) => other === name)),
    ),
  );

/** The fingerprints in flight to Y are ahead of its log. */
const aheadOfLog: Moves = [
  ...beforeComparison,
  loseLogTraffic,
  ...write('i1', 1),
  carryingFingerprints(),
];

/** A row is deleted from Y by hand after the backfill. The comparison has found that, and the repair has not arrived. */
const repairing: Moves = [
  ...write('i1', 1),
  talk,
  goTo('copy'),
  until((world) => storeOf(world, 'y').copied === pieces),
  meddle(null),
  until((world) => storeOf(world, 'y').isRepairing),
];

const abort: Moves = [goTo('off'), overtake('Phase migrator y')];

export const comparisonScenarios: readonly Scenario[] = [
  scenario('The comparison finds a row that Y lacks, and Y restarts during the repair')
    .from(source)
    .play(repairing, reboot('y'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i2 get 1'))
    .expect(mismatches, '1 mismatches'),
  scenario('A write overtakes the fingerprint of its row, and is not taken for a difference')
    .from(source)
    .play(write('i1', 1), beforeComparison, carryingFingerprints('key k1'))
    .play(write('i1', 2), follow, arrive('Fingerprints migrator'), talk)
    .check(ending('ready', 'i1 put null, i1 put null'))
    .expect(mismatches, '0 mismatches'),
  scenario('Fingerprints come twice while they wait for the log, and Y asks for the log once')
    .from('messages are duplicated')
    .play(aheadOfLog, copy('Fingerprints migrator'))
    .play(arrive('Fingerprints migrator', 'Fingerprints migrator'), talk)
    .check(ending('ready', 'i1 put null')),
  scenario('The attempt is aborted while fingerprints wait for the log, and Y drops them')
    .from(source)
    .play(aheadOfLog, arrive('Fingerprints migrator'), abort, talk, goTo('copy'), talk)
    .check(ending('ready', 'i1 put null')),
  scenario('Fingerprints arrive after their attempt was aborted, and Y ignores them')
    .from('messages overtake each other')
    .play(aheadOfLog, abort, arrive('Fingerprints migrator'), talk)
    .check(ending('off', 'i1 put null')),
  scenario('The attempt is aborted during a repair, and the next one counts from zero')
    .from(source)
    .play(repairing, abort, talk, goTo('copy'), talk)
    .check(ending('ready', 'i1 put null'))
    .expect(mismatches, '0 mismatches'),
];
