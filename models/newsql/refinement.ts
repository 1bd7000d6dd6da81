/** The scopes of exhaustive refinement. Each has one or two transactions, FIFO links, and one step of time. */
import { callsOf, type Event, isFree, timeOf, type World } from 'lockstep/model';
import { commitWaitTimer } from '../../impl/newsql/coordinator.ts';
import { fire, withManualTimers } from '../lib/manual-timers.ts';
import { idealLog } from './ideal-log.ts';
import { type Layout, leadersIn, observed, registered, replayed, shardsOf } from './layout.ts';
import { read, transaction, write } from './workload.ts';

type Call = ReturnType<typeof transaction>;

const laterTicks = 10;

function scope(config: string, calls: readonly Call[]) {
  const layout: Layout = {
    keys: ['x', 'y'],
    kind: 'write',
    options: {
      ...replayed.options,
      shards: shardsOf(['y'], [1, 1]),
      clients: calls.map(({ node }) => node),
      clock: { timeServers: ['t1'], errorTicks: 0 },
      attemptsMax: 1,
    },
  };
  const workload = (world: World): readonly Event[] => {
    const waits = leadersIn(world).flatMap(({ node, leader }) =>
      [...leader.coordinations.keys()].map((tx) => fire(node, `${commitWaitTimer} ${tx}`)),
    );
    const isEarly = timeOf(world, 't1').wall < laterTicks;
    return [
      ...calls.filter(({ node }) => callsOf(world, node) === 0 && isFree(world, node)),
      ...(isEarly ? [{ type: 'elapse', ticks: laterTicks } as const] : waits),
    ];
  };
  const protocol = registered(withManualTimers(observed(layout, idealLog)), layout);
  const link = () => ({ order: 'fifo', lossy: false, duplicating: false }) as const;
  const options = { network: 'set', link } as const;
  return { config, protocol, workload, options, faults: [], crashesMax: 0, worldsMax: 20_000 };
}

const reasons = {
  Abort: 'the code aborts only after a conflict or a timeout, and no timeout fires here',
  Release: 'the code releases read locks only after a conflict or a timeout',
  ChangeLeader: 'no leader crashes here',
  Prepare: 'the client asks no shard to prepare before it has read at all of them',
  Read: 'a client with one attempt does not read again after it was wounded',
  Commit:
    'the code takes the timestamp that its clock and the votes give, unless a conflict has aborted the transaction',
  Close: 'the code closes only the timestamp of a read that waits',
  SnapshotRead: "the code reads at its clock's latest, and not at any later timestamp",
};

/** How many edges of each action the code does not take. */
function waived(counts: Partial<Record<keyof typeof reasons, number>>) {
  const entries = Object.entries(counts).map(([action, edges]) => [
    action,
    { edges, why: reasons[action as keyof typeof reasons] },
  ]);
  return Object.fromEntries(entries);
}

export const twoShards = {
  ...scope('MCNewSqlRefine.cfg', [transaction('a', read('y'), write('x', 'a'), write('y', 'a'))]),
  waived: waived({ Prepare: 3, Abort: 15, Release: 6, ChangeLeader: 6 }),
};

export const leaderChange = {
  ...scope('MCNewSqlRefineLeader.cfg', [transaction('a', write('x', 'a'), write('y', 'a'))]),
  faults: ['crash'] as const,
  crashesMax: 1,
  crashable: ['a1', 'b1'],
  waived: waived({ Abort: 12 }),
};

export const reader = {
  ...scope('MCNewSqlRefineReader.cfg', [
    transaction('a', write('x', 'a')),
    transaction('b', read('x')),
  ]),
  waived: waived({ Abort: 54, Close: 79, Commit: 6, SnapshotRead: 13 }),
};

export const conflict = {
  ...scope('MCNewSqlRefineConflict.cfg', [
    transaction('a', read('x'), write('x', 'a')),
    transaction('b', read('x'), write('x', 'b')),
  ]),
  waived: waived({ Abort: 89, Release: 25, ChangeLeader: 25, Commit: 2, Read: 1 }),
};
