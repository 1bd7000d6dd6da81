/** The moves that scenarios share, and the check of how a scenario ends. */
import {
  apply,
  arrive,
  type Event,
  type Move,
  type Moves,
  type RunCheck,
  textIs,
  timer,
  tryInput,
  type World,
  work,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Message } from '../../impl/live-migration/message.ts';
import type { PhaseName } from '../../impl/live-migration/phase.ts';
import { summary } from '../lib/kv-summary.ts';
import { migratorOf, storeOf } from './projection.ts';
import { get, goTo, put } from './workload.ts';

/** The stores and the migrator exchange messages until none is left. */
export const talk = work('migrator', 'x', 'y');
export const write = (instance: string, value: Value, key?: string): Moves => [
  put(instance, value, key),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
export const read = (instance: string, key?: string): Moves => [
  get(instance, key),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
/** The instance asks a store that does not serve, and after a timeout the other one. */
export const turn = (instance: string): Moves => [
  ...arrive(`Request ${instance}`),
  timer(instance, 'retry'),
  ...arrive(`Request ${instance}`, `Answer ${instance}`),
];
/** Rows are copied and verified: the operator may switch. */
export const prepared: Moves = [talk, goTo('copy', false), talk];
export const switched: Moves = [...prepared, goTo('cutover'), talk];

/** One change more than the default `lagMax` allows with batches of one. */
export const backlog: Moves = [1, 2, 3, 4, 5].flatMap((value) => write('i1', value));

/** They exchange messages until the world is as wanted. */
export const until =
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
export const carrying = (phase: PhaseName): Move =>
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
export const follow: Moves = [
  timer('migrator', 'tell'),
  ...arrive('Phase migrator y', 'LogTaken', 'ReadLog', 'Log x', 'Log migrator'),
];

/** The summary is the wanted one, and the migration must have come to this phase. */
export const ending = (phase: PhaseName, wanted: string): RunCheck => {
  return (run) => {
    const { name } = migratorOf(run.world)?.phase ?? { name: 'nowhere' };
    return name === phase ? textIs(summary, wanted)(run) : `it is in ${name}; wanted: ${phase}`;
  };
};

/** The migrator may refuse it. */
export const tryTo = (to: PhaseName) => tryInput('migrator', { to });

/** They exchange messages until Y has the phase `verify`, and has not compared anything. */
export const beforeComparison: Moves = [
  talk,
  goTo('copy'),
  until((world) => storeOf(world, 'y').phase.name === 'verify'),
];

export const loseLogTraffic: Move = ({ network }) =>
  network.inFlight
    .filter(({ type }) => type.includes('Log'))
    .map((message) => ({ type: 'drop', message }));
