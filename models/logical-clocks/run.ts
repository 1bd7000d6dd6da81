/** The scope of `lockstep run`: each process reads the clock of its machine. */
import type { Event, RunScopeDefinition, World } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';
import type { Operation } from '../../impl/logical-clocks/message.ts';
import { holdsLock } from '../../impl/logical-clocks/process.ts';
import { acquire, clockShows, locks, release } from './workload.ts';

export const run: RunScopeDefinition = {
  protocol: () =>
    logicalClocks({ processes: ['alice', 'bob', 'carol'], driftMax: 500, waitingMax: 1000 }),
  workload: (world) => world.protocol.clients.flatMap((name) => next(world, name)),
  operator: ({ nodes }) =>
    [...nodes].flatMap(([name, { up }]) => (up ? [clockShows(name, Date.now())] : [])),
  status: ({ known }: LockNode) => {
    const held = [...known.queue.keys()].filter((lock) => holdsLock(known, lock));
    const where = held.length === 0 ? 'is outside' : `is inside ${held.join(' and ')}`;
    return `${where} at time ${known.stamp.time}`;
  },
};

/** A client that holds a lock releases it; any other one requests a lock. */
function next({ history }: World, name: string): readonly Event[] {
  const last = history.findLast(({ process }) => process === name);
  const { type, lock } = (last?.operation ?? { type: 'release' }) as Operation;
  if (type === 'acquire' && last?.outcome?.type === 'ok') return [release(name, lock)];
  return locks.map((one) => acquire(name, one));
}
