/** What instances ask for, what the operator does meanwhile, and how the migration must come to rest. */
import {
  call,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  openOperations,
  tryInput,
  type World,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Operation } from '../../impl/live-migration/message.ts';
import type { Command } from '../../impl/live-migration/migrator.ts';
import { isClosed, type PhaseName, stepOf } from '../../impl/live-migration/phase.ts';
import { keysOf, migratorOf, storeOf } from './scopes.ts';

export const get = (node: string, key = 'k1') =>
  call(node, { type: 'get', key } satisfies Operation);
export const put = (node: string, value: Value, key = 'k1') =>
  call(node, { type: 'put', key, value } satisfies Operation);
export const goTo = (to: PhaseName) => input('migrator', { to } satisfies Command);
/** Somebody changes a row of the new store by hand. */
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

/** An operator who is never content. */
export function restless(world: World): readonly Event[] {
  const next = thereAndBack.get(migratorOf(world)?.phase.name);
  return next === undefined ? [] : [goTo(next)];
}

function operator(world: World): readonly Event[] {
  const phase = migratorOf(world)?.phase;
  if (phase === undefined || phase.number > 30) return [];
  const { onward, backward, copiesRows } = stepOf(phase);
  const isResting = !copiesRows && !isClosed(phase);
  const next = onward === undefined || !isResting ? [] : [goTo(onward), goTo(onward)];
  const hand = ['off', 'copy'].includes(phase.name) ? [meddle(world.history.length + 1)] : [];
  return [...next, ...(backward === undefined ? [] : [goTo(backward)]), ...hand];
}

/** When the faults have stopped: everybody has an answer, the migration waits for nobody but its operator, and the stores agree. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const phase = migratorOf(world)?.phase;
  if (phase === undefined) return 'there is no migrator';
  const { copiesRows, follows } = stepOf(phase);
  if (copiesRows || isClosed(phase)) return `${phase.name} does not end: MigrationCompletesProp`;
  const idle = ['x', 'y'].find((name) => storeOf(world, name).log.size > 0);
  if (idle !== undefined) return `${idle} keeps a log that nobody needs`;
  const [x, y] = ['x', 'y'].map((name) => tableOf(world, name));
  if (follows === undefined || x === y) return undefined;
  return `X has ${x}, and Y has ${y}: StoresAgreeInv`;
}

function tableOf(world: World, name: string): string {
  const rows = [...storeOf(world, name).rows.values()].flatMap((piece) => [...piece]);
  return JSON.stringify(rows.sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** An operator may want these phases, and the instance writes once while one of these stores keeps a log. */
export function small(wanted: readonly PhaseName[], ...logging: readonly string[]) {
  return (world: World): readonly Event[] => {
    const mayWrite = logging.some((store) => {
      const { serves, follows } = stepOf(storeOf(world, store).phase);
      return serves === store && follows !== undefined;
    });
    return [
      ...(mayWrite && world.history.length === 0 ? [put('i1', 'v1')] : []),
      ...wanted.flatMap((to) => tryInput('migrator', { to })(world)),
    ];
  };
}
