/** Scenarios: a whole migration, its rollback, and the races that could lose data. */
import {
  apply,
  arrive,
  type Event,
  type Move,
  type Moves,
  type RunCheck,
  type Scenario,
  scenario,
  textIs,
  timer,
  type World,
  work,
} from 'lockstep/model';
import { pieces } from '../../impl/lib/collections/large-map.ts';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Message } from '../../impl/live-migration/message.ts';
import type { PhaseName } from '../../impl/live-migration/phase.ts';
import { summary } from '../lib/kv-summary.ts';
import { migratorOf, storeOf } from './projection.ts';
import { get, goTo, meddle, put } from './workload.ts';

/** The stores and the migrator exchange messages until none is left. */
const talk = work('migrator', 'x', 'y');
const write = (instance: string, value: Value, key?: string): Moves => [
  put(instance, value, key),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
const read = (instance: string, key?: string): Moves => [
  get(instance, key),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
/** The instance asks a store that does not serve, and after a timeout the other one. */
const turn = (instance: string): Moves => [
  ...arrive(`Request ${instance}`),
  timer(instance, 'retry'),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
/** Rows are copied and verified: the operator may switch. */
const prepared: Moves = [talk, goTo('copy', false), talk];
const switched: Moves = [...prepared, goTo('cutover'), talk];

/** They exchange messages until the world is as wanted. */
const until =
  (isReached: (world: World) => boolean): Move =>
  (first) => {
    const events: Event[] = [];
    let world = first;
    for (const event of talk(first)) {
      if (isReached(world)) break;
      events.push(event);
      world = apply(world, event) ?? world;
    }
    return events;
  };

/** Until, in this phase, the row of k1 is in flight from the migrator to Y. */
const carrying = (phase: PhaseName): Move =>
  until(
    (world) =>
      migratorOf(world)?.phase.name === phase &&
      (world.network.inFlight as readonly Message[]).some(
        (one) =>
          one.type === 'Rows' &&
          one.dest === 'y' &&
          one.copy.rows.some(([name]) => name === 'key k1'),
      ),
  );
/** Y takes what is in the log by now, before anything else. */
const follow: Moves = [
  timer('migrator', 'tell'),
  ...arrive('Phase migrator y', 'LogTaken', 'ReadLog', 'Log x', 'Log migrator'),
];

/** The summary is the wanted one, and the migration must have come to this phase. */
const ending = (phase: PhaseName, wanted: string): RunCheck => {
  return (run) => {
    const { name } = migratorOf(run.world)?.phase ?? { name: 'nowhere' };
    return name === phase ? textIs(summary, wanted)(run) : `it is in ${name}; wanted: ${phase}`;
  };
};

/** They exchange messages until Y has the phase `verify`, and has not compared anything. */
const beforeComparison: Moves = [
  talk,
  goTo('copy'),
  until((world) => storeOf(world, 'y').phase.name === 'verify'),
];

const loseLogTraffic: Move = ({ network }) =>
  network.inFlight
    .filter(({ type }) => type.includes('Log'))
    .map((message) => ({ type: 'drop', message }));

const dblog = 'Andreakis and Papapanagiotou, DBLog, 2020';
const ghostferry = 'Shopify, Ghostferry: Technical Overview';
const usual = 'what an operator does';

export const scenarios: readonly Scenario[] = [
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
  scenario('The operator goes back, and X has what was written to Y')
    .from(usual)
    .play(write('i1', 1), switched, put('i1', 2), turn('i1'), timer('migrator', 'tell'))
    .play(talk, write('i1', 3), goTo('rollback'), talk, read('i2'))
    .check(ending('ready', 'i1 put null, i1 put null, i1 put null, i2 get 3')),
  scenario('A row is deleted while its copy is in flight, and stays deleted')
    .from(dblog)
    .play(write('i1', 1), talk, goTo('copy', false), carrying('verify'), write('i1', null))
    .play(follow, arrive('Rows migrator'), talk, goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get null')),
  scenario('The last writes before the switch are still in the log, and Y opens when it has them')
    .from(`${ghostferry}: cutover`)
    .play(prepared, write('i1', 1), write('i1', 2), goTo('cutover'), talk, get('i2'), turn('i2'))
    .check(ending('reverse', 'i1 put null, i1 put null, i2 get 2')),
];
