/** What may differ between a start from all records and a start from compacted ones. */
import type { Model } from 'lockstep/model';
import type { Server } from '../../impl/range-partitioning/shards.ts';
import { isServer } from './projection.ts';

function withSortedPasses(server: Server): Server {
  const backlogs = [...server.backlogs].map(([epoch, backlog]) => {
    const pass = backlog.pass.toSorted(([one], [other]) => (one < other ? -1 : 1));
    return [epoch, { ...backlog, pass }] as const;
  });
  return { ...server, backlogs: new Map(backlogs) };
}

export const compaction: NonNullable<Model['compaction']> = {
  normalise: (state, node) => (isServer(node) ? withSortedPasses(state) : state),
  why: 'a pass may copy its entries in any order, and compaction forgets the position of a piece that was emptied',
};
