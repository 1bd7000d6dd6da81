/**
 * The scopes of exhaustive refinement. Each has one or two transactions. Messages are lost,
 * duplicated and reordered, callers give up, and leaders time out.
 */
import {
  callsOf,
  type Event,
  fire,
  giveUp,
  isFree,
  timeOf,
  type World,
  withManualTimers,
  withSetup,
} from 'lockstep/model';
import type { Client } from '../../impl/newsql/client.ts';
import { commitWaitTimer } from '../../impl/newsql/coordinator.ts';
import type { Replicate } from '../../impl/newsql/newsql.ts';
import { read, write } from '../lib/transactions/moves.ts';
import { idealLog } from './ideal-log.ts';
import { type Layout, leadersIn, observed, replayed, shardsOf } from './layout.ts';
import { transaction } from './workload.ts';

type Call = ReturnType<typeof transaction>;

/** Time advances once, by more than a commit wait and a timeout. */
const laterTicks = 10;

/**
 * Every admission has a new grant, so the copies of a Read that come after the second admission are
 * lost.
 */
const boundedLog: Replicate = (machine, host, options) => {
  const receive: typeof host.receive = (leader, message, replica) => {
    const isNew = message.type === 'Read' && !leader?.transactions.has(message.tx);
    return isNew && (leader?.admitted ?? 0) >= 2
      ? undefined
      : host.receive(leader, message, replica);
  };
  return idealLog(machine, { ...host, receive }, options);
};

function timers(world: World): readonly Event[] {
  return leadersIn(world).flatMap(({ node, leader: { transactions, coordinations } }) => [
    ...(transactions.size + coordinations.size > 0 ? [fire(node, 'resend')] : []),
    ...[...coordinations.keys()].map((tx) => fire(node, `${commitWaitTimer} ${tx}`)),
  ]);
}

/** A caller may give up on a transaction that writes. */
function timeouts({ nodes, protocol }: World): readonly Event[] {
  return protocol.clients.flatMap((node) => {
    const open = (nodes.get(node)?.state as Client | undefined)?.open;
    return open?.accesses.some(({ type }) => type === 'write') ? [giveUp(node)] : [];
  });
}

function scope(config: string, calls: readonly Call[], attemptsMax = 1) {
  const layout: Layout = {
    keys: ['x', 'y'],
    kind: 'write',
    options: {
      ...replayed.options,
      shards: shardsOf(['y'], [1, 1]),
      clients: calls.map(({ node }) => node),
      clock: { timeServers: ['t1'], errorTicks: 0 },
      attemptsMax,
      timeoutTicks: laterTicks / 2,
    },
  };
  const workload = (world: World): readonly Event[] => {
    const isEarly = timeOf(world, 't1').wall < laterTicks;
    return [
      ...calls.filter(({ node }) => callsOf(world, node) === 0 && isFree(world, node)),
      ...(isEarly ? [{ type: 'elapse', ticks: laterTicks } as const] : []),
      ...timers(world),
      ...timeouts(world),
    ];
  };
  const protocol = withSetup(withManualTimers(observed(layout, boundedLog)), layout);
  const options = { network: 'set' } as const;
  return { config, protocol, workload, options, faults: [], crashesMax: 0, worldsMax: 20_000 };
}

const transfer = transaction('a', read('y'), write('x', 'a'), write('y', 'a'));

export const twoShards = scope('MCNewSqlRefine.cfg', [transfer], 2);

export const furtherScopes = [
  {
    ...scope('MCNewSqlRefineLeader.cfg', [transfer]),
    faults: ['crash'] as const,
    crashesMax: 1,
    crashable: ['a1', 'b1'],
  },
  scope('MCNewSqlRefineReader.cfg', [
    transaction('a', write('x', 'a')),
    transaction('b', read('x')),
  ]),
  scope('MCNewSqlRefineConflict.cfg', [
    transaction('a', read('x'), write('x', 'a')),
    transaction('b', read('x'), write('x', 'b')),
  ]),
  scope('MCNewSqlRefineConflictLarge.cfg', [
    transaction('a', read('y'), write('y', 'a')),
    transaction('b', write('x', 'b'), write('y', 'b')),
  ]),
  scope('MCNewSqlRefineReaderLarge.cfg', [
    transaction('a', write('x', 'a'), write('y', 'a')),
    transaction('b', read('x'), read('y')),
  ]),
];
