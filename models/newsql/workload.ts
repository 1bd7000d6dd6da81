/**
 * Transactions of every shape on few keys, and the faults that are aimed at a commit: its leader
 * crashes or hands over.
 */

import {
  callsOf,
  crash,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  type NodeId,
  type World,
} from 'lockstep/model';
import type { Access } from '../../impl/lib/transactions/message.ts';
import type { Operation } from '../../impl/newsql/newsql.ts';
import { read, scan } from '../lib/transactions/moves.ts';
import { type Layout, type Leading, layoutOf, leadersIn } from './layout.ts';

export const everything = scan('', '~');

export function transaction(node: NodeId, ...accesses: readonly Access[]) {
  return { type: 'call', node, operation: { accesses } } as const;
}

/** `turn` selects the keys. `value` must be new. */
export function operations(
  { keys, kind }: Pick<Layout, 'keys' | 'kind'>,
  { turn, value }: { readonly turn: number; readonly value: string },
): readonly Operation[] {
  const key = (offset: number): string => keys[(turn + offset) % keys.length] as string;
  const one = key(0);
  const other = key(1 + (Math.floor(turn / keys.length) % (keys.length - 1)));
  const put = (to: string, mark = ''): Access => ({ type: kind, key: to, value: value + mark });
  return [
    { accesses: [put(one), put(other)] },
    { accesses: keys.map((each) => put(each)) },
    { accesses: [read(one), put(other)] },
    { accesses: [read(one), put(one), read(one)] },
    { accesses: [everything, put(one)] },
    { accesses: [put(one, '.1'), put(one), scan(other, '~')] },
    { accesses: [read(one), read(other)] },
    { accesses: [everything] },
    { accesses: [scan(one, other)] },
    { accesses: [everything], staleTicks: 25 },
  ];
}

export const crashesMax = 5;

export const isCommitting = ({ leader }: Leading): boolean => leader.locks.prepared.size > 0;

export function calls(world: World, callsMax: number): readonly Event[] {
  const free = freeClients(world, callsMax);
  const turn = world.history.length;
  const node = free[turn % free.length];
  if (node === undefined) return [];
  const value = `${node}${callsOf(world, node) + 1}`;
  const all = operations(layoutOf(world), { turn: 3 * turn, value });
  return all.map((operation) => ({ type: 'call', node, operation }));
}

/**
 * The first call comes at once, so that the shortest history has one. Events are few, so the others
 * wait for a leader.
 */
export function workload(world: World): readonly Event[] {
  const leaders = leadersIn(world);
  const mayCall = world.history.length === 0 || leaders.length > 0;
  return [
    ...(mayCall ? calls(world, 8) : []),
    ...(world.time % 8 === 0 ? giveUpAfter(world, 120) : []),
    ...disturbances(world, leaders.filter(isCommitting)),
  ];
}

/**
 * The time server is at the edge of its error bound. Each fault is offered now and then, or it
 * would crowd out the commits.
 */
function disturbances(world: World, committing: readonly Leading[]): readonly Event[] {
  const { shards, clock } = layoutOf(world).options;
  const crashes = [...world.nodes.values()].reduce((sum, node) => sum + node.crashes, 0);
  switch (world.time % 23) {
    case 0:
      return crashes < crashesMax ? committing.map(({ node }) => crash(node)) : [];
    case 7:
      return committing.flatMap(({ node }) => {
        const group = shards.find(({ servers }) => servers.includes(node))?.servers ?? [];
        const target = group.find((server) => server !== node);
        return target === undefined ? [] : [input(node, { type: 'transfer', target })];
      });
    case 15: {
      const offset = (world.time % 2 === 0 ? 1 : -1) * (clock.errorTicks ?? 1);
      const isOver = freeClients(world, 8).length === 0;
      return isOver
        ? []
        : clock.timeServers.map((one) => input(one, { type: 'calibrate', offset }));
    }
    default:
      return [];
  }
}
