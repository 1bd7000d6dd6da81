/**
 * The operations of instances, the commands of the operator, and what must hold when a history has
 * settled.
 */
import {
  call,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Operation } from '../../impl/live-migration/message.ts';
import type { Command } from '../../impl/live-migration/migrator.ts';
import { isClosed, type PhaseName, rulesOf } from '../../impl/live-migration/phase.ts';
import { readBack } from '../lib/read-back.ts';
import { migratorOf, rowsOf, storeOf } from './projection.ts';
import { keysOf, settings } from './settings.ts';

export const get = (node: string, key = 'k1') =>
  call(node, { type: 'get', key } satisfies Operation);
export const put = (node: string, value: Value, key = 'k1') =>
  call(node, { type: 'put', key, value } satisfies Operation);
export const goTo = (to: PhaseName, compare?: boolean) =>
  input('migrator', (compare === undefined ? { to } : { to, compare }) satisfies Command);
/** A manual change of a row in the new store. */
export const meddle = (value: Value, key = 'k1') => input('y', [key, value]);

/** Values are numbered, and some writes delete the row. */
export function calls(world: World): readonly Event[] {
  const all = world.history.length + 1;
  return freeClients(world).flatMap((instance) =>
    keysOf(world).flatMap((key) => [
      get(instance, key),
      get(instance, key),
      put(instance, all, key),
      put(instance, all % 3 === 0 ? null : all, key),
    ]),
  );
}

export function anything(world: World): readonly Event[] {
  return [
    ...(world.history.length < 40 ? calls(world) : []),
    ...operator(world),
    ...giveUpAfter(world, 60),
  ];
}

const thereAndBack: ReadonlyMap<string | undefined, PhaseName> = new Map([
  ['off', 'copy'],
  ['ready', 'cutover'],
  ['reverse', 'rollback'],
]);

/** An operator who migrates back and forth for ever. */
export function backAndForth(world: World): readonly Event[] {
  const next = thereAndBack.get(migratorOf(world)?.phase.name);
  return next === undefined ? [] : [goTo(next)];
}

const phaseNames: readonly PhaseName[] = [
  'off',
  'copy',
  'verify',
  'ready',
  'cutover',
  'reverse',
  'rollback',
  'done',
];

/**
 * Mostly the next phase, sometimes the one before, and sometimes any phase, which must be refused
 * if it is invalid.
 */
function operator(world: World): readonly Event[] {
  const { time, history } = world;
  const phase = migratorOf(world)?.phase;
  if (phase === undefined || phase.number > 30) return [];
  const { onward, backward } = rulesOf(phase);
  const override = settings.of(world) === undefined ? time % 4 > 0 : undefined;
  const next = onward === undefined ? [] : [goTo(onward, onward === 'copy' ? override : undefined)];
  const back = backward === undefined || time % 3 > 0 ? [] : [goTo(backward)];
  const any = time % 5 > 0 ? [] : [goTo(phaseNames[(time / 5) % phaseNames.length] as PhaseName)];
  const key = keysOf(world)[time % 3];
  const manual = meddle(time % 4 === 0 ? null : history.length + 1, key);
  return [
    ...next,
    ...next,
    ...back,
    ...any,
    ...(['off', 'copy'].includes(phase.name) ? [manual] : []),
  ];
}

/** The migration is at rest, and final reads agree with the history. */
export function settled(world: World): string | undefined {
  return (
    unrest(world) ??
    readBack(
      world,
      keysOf(world).map((key) => ({ type: 'get', key })),
    )
  );
}

/**
 * Every call must be answered, the migration must wait only for its operator, and the stores must
 * agree.
 */
export function unrest(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const phase = migratorOf(world)?.phase;
  if (phase === undefined) return 'there is no migrator';
  const { copiesRows, follows } = rulesOf(phase);
  if (copiesRows || isClosed(phase)) return `${phase.name} does not end: MigrationCompletesProp`;
  const idle = ['x', 'y'].find((name) => storeOf(world, name).log.size > 0);
  if (idle !== undefined) return `${idle} keeps a log that its follower does not need`;
  const [x, y] = ['x', 'y'].map((name) => tableOf(world, name));
  if (follows === undefined || x === y) return undefined;
  return `X has ${x}, and Y has ${y}: StoresAgreeInv`;
}

function tableOf(world: World, name: string): string {
  const rows = [...rowsOf(storeOf(world, name))];
  return JSON.stringify(rows.sort(([one], [other]) => (one < other ? -1 : 1)));
}
