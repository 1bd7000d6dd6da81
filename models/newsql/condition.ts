/** What clients must have seen, and what must hold when the faults have stopped. */
import {
  type Condition,
  checkIsolation,
  openOperations,
  played,
  type RecordedOperation,
  type TransactionalHistory,
  type World,
} from 'lockstep/model';
import type { Key, Value } from '../../impl/lib/transactions/keys.ts';
import type { Operation } from '../../impl/newsql/newsql.ts';
import { rowsAt } from '../../impl/newsql/versions.ts';
import { transactionsOf } from '../lib/transactions/judge.ts';
import { type Leading, layoutOf, leadersIn } from './layout.ts';
import { untilAnswered } from './moves.ts';
import { everything, transaction } from './workload.ts';

/**
 * A stale read may be ordered before anything, so it counts as a process of its own that was
 * invoked at the very start.
 */
function withStaleReadsFirst(world: World): World {
  const isStale = ({ operation }: RecordedOperation) =>
    Boolean((operation as Operation).staleTicks);
  const stale = world.history.filter(isStale);
  const shifted = (one: RecordedOperation): RecordedOperation => ({
    ...one,
    invoke: one.invoke + stale.length,
    ...(one.return === undefined ? {} : { return: one.return + stale.length }),
  });
  const history = [
    ...stale.map((one, invoke) => ({ ...shifted(one), invoke, process: `stale read ${invoke}` })),
    ...world.history.filter((one) => !isStale(one)).map(shifted),
  ];
  return { ...world, history, time: world.time + stale.length };
}

export function historyOf(world: World, stored?: ReadonlyMap<Key, Value>): TransactionalHistory {
  const keys = new Set(
    world.history.flatMap(({ operation }) =>
      (operation as Operation).accesses.flatMap((access) => ('key' in access ? [access.key] : [])),
    ),
  );
  return transactionsOf(withStaleReadsFirst(world), { keys: [...keys], stored });
}

export const strictlySerializable: Condition = {
  name: 'strictly serializable',
  judge: ({ world }) => checkIsolation('strict-serializable', historyOf(world)),
};

/** Describes what an idle leader still holds. */
export function leftOver({ node, leader, state }: Leading): string | undefined {
  const { transactions, coordinations, acks, waitingReads, locks } = leader;
  const { prepared: records, committed } = state;
  const tables = { transactions, coordinations, acks, waitingReads, committed, ...locks, records };
  const [name] =
    Object.entries(tables).find(([, table]) => 'size' in table && table.size > 0) ?? [];
  return name && `${node} still has entries in ${name}`;
}

/**
 * A client reads everything. That also wakes a quiescent group whose leader is down. Timeouts need
 * a clock to fire in order.
 */
function afterFinalRead(world: World): World {
  if (world.clock === undefined) return world;
  const run = played(world, [
    transaction('bob', everything),
    untilAnswered('bob', { offsets: [0, 0] }),
  ]);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

/** A deposed leader that is quiescent may not have heard of its successor yet. */
function newestLeaders(world: World): readonly Leading[] {
  const all = leadersIn(world).toSorted((a, b) => b.leader.clock.epoch - a.leader.clock.epoch);
  return layoutOf(world).options.shards.flatMap(
    ({ servers }) => all.find(({ node }) => servers.includes(node)) ?? [],
  );
}

/**
 * Every call is answered, no transaction is left, and a final read and the stored rows fit the
 * history.
 */
export function settled(before: World): string | undefined {
  const [open] = openOperations(before);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const left = leadersIn(before).map(leftOver).find(Boolean);
  if (left !== undefined) return `${left}: EveryTransactionEndsProp`;
  const world = afterFinalRead(before);
  if (openOperations(world).length > 0) return 'the final read is not answered';
  const leaders = newestLeaders(world);
  if (leaders.length < layoutOf(world).options.shards.length) return 'a shard has no leader';
  const newest = { reads: [{ from: '', to: '~' }], timestamp: Number.POSITIVE_INFINITY };
  const rows = leaders.flatMap(({ state }) => rowsAt(state.versions, newest, 1e9) ?? []);
  const result = checkIsolation('strict-serializable', historyOf(world, new Map(rows)));
  return result.verdict === 'violation' ? `with the final rows, ${result.words}` : undefined;
}
