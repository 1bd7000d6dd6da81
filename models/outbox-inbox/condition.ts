/**
 * What users of both databases rely on: a confirmed change is in both, the warehouse has no change
 * that the shop lacks, none is applied twice, and the changes of one order keep their sequence.
 * Every change has its own value.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  openOperations,
  type RecordedOperation,
  sameData,
  type World,
} from 'lockstep/model';
import type { Change, OrderEvent } from '../../impl/outbox-inbox/message.ts';
import type { Warehouse } from '../../impl/outbox-inbox/warehouse.ts';
import { changesOf, queuedIn, shopOf } from './mapping.ts';

type Problem = readonly [broken: string, words: string] | undefined;

/** Holds at any time. `settled` checks that everything arrives. */
export const exactlyOnce: Condition = {
  name: 'exactly once, in order',
  judge: ({ world }) =>
    verdictOf(
      confirmedAndGone(world) ??
        madeTwice(world) ??
        notAPrefix(world) ??
        overtaken(world.history, changesOf(world, 'shop'), (one, other) => one === other),
    ),
};

/**
 * The next stronger condition: the second database makes all changes in the order in which clients
 * made them.
 */
export const exactlyOnceInOneOrder: Condition = {
  name: 'exactly once, in one order',
  judge: ({ world }) =>
    verdictOf(overtaken(world.history, changesOf(world, 'warehouse'), () => true)),
};

function verdictOf(problem: Problem): ReturnType<Condition['judge']> {
  if (problem === undefined) return { verdict: 'ok' };
  const [broken, words] = problem;
  return { verdict: 'violation', broken, words };
}

const changeOf = ({ operation }: RecordedOperation) => operation as Change;

function confirmedAndGone(world: World): Problem {
  const made = new Map(changesOf(world, 'shop').map(({ value, order }) => [value, order]));
  const gone = world.history.find(
    (entry) =>
      entry.outcome?.type === 'ok' && made.get(changeOf(entry).value) !== changeOf(entry).order,
  );
  return gone && ['durable', `'${changeOf(gone).value}' was confirmed, and the shop has lost it`];
}

function madeTwice(world: World): Problem {
  for (const node of ['shop', 'warehouse'] as const) {
    const seen = new Set<string>();
    for (const { value } of changesOf(world, node)) {
      if (seen.has(value)) return ['at most once', `the ${node} has applied '${value}' twice`];
      seen.add(value);
    }
  }
  return undefined;
}

/** For each order, the warehouse has a prefix of the shop's changes. */
function notAPrefix(world: World): Problem {
  const made = changesOf(world, 'shop');
  const places = new Map<string, number>();
  for (const { order, value } of changesOf(world, 'warehouse')) {
    if (!made.some((change) => change.value === value))
      return ['no ghosts', `the warehouse has applied '${value}', and the shop has not`];
    const place = places.get(order) ?? 0;
    const wanted = made.filter((change) => change.order === order)[place]?.value;
    if (wanted !== value)
      return ['in order', `the warehouse has applied '${value}' where '${wanted}' comes first`];
    places.set(order, place + 1);
  }
  return undefined;
}

/** Of two changes the one that was confirmed before the other was requested comes first. */
function overtaken(
  history: readonly RecordedOperation[],
  made: readonly OrderEvent[],
  matters: (order: string, other: string) => boolean,
): Problem {
  const turns = new Map(made.map(({ value }, turn) => [value, turn]));
  const turnOf = (entry: RecordedOperation) => turns.get(changeOf(entry).value) ?? Infinity;
  for (const later of history) {
    const earlier = history.find(
      (entry) =>
        (entry.return ?? Infinity) < later.invoke &&
        turnOf(entry) > turnOf(later) &&
        matters(changeOf(entry).order, changeOf(later).order),
    );
    if (earlier === undefined) continue;
    const [late, early] = [later, earlier].map((entry) => changeOf(entry).value);
    return [
      'in order',
      `'${late}' comes first, and '${early}' was confirmed before it was requested`,
    ];
  }
  return undefined;
}

/**
 * After the faults: every call has returned, both databases are equal, and nothing is left between
 * them.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const arrived = new Set(changesOf(world, 'warehouse').map(({ number }) => number));
  const lost = changesOf(world, 'shop').find(({ number }) => !arrived.has(number));
  if (lost !== undefined) return `'${lost.value}' never reaches the warehouse: NoLossProp`;
  const shop = shopOf(world);
  if (shop === undefined || shop.outbox.size > 0) return 'events stay in the outbox';
  if (queuedIn(world).length > 0) return 'events stay in the broker';
  const warehouse = world.nodes.get('warehouse')?.state as Warehouse | undefined;
  if (!sameData(shop.rows, warehouse?.rows)) return 'the rows of the databases differ';
  return idleTimer(run);
}
