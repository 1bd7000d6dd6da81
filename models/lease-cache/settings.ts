/**
 * The clusters of random histories: the capacity, the clients, the durations and the names of the
 * keys vary.
 */
import { defineSettings, similarNames, type World } from 'lockstep/model';
import { build, cache, clients, database } from './nodes.ts';

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      capacity: fc.constantFrom(1, 2, 3, 8),
      clientCount: fc.integer({ min: 2, max: 4 }),
      numbersAtOnce: fc.constantFrom(1, 3, 9),
      // The name of a lease's timer contains the key, after a space.
      keys: similarNames(fc, 4, { separators: ' .' }),
      durations: fc.record({
        retryTicks: fc.constantFrom<number>(10, 7, 23),
        leaseTicks: fc.constantFrom<number>(40, 5, 13),
        daemonTicks: fc.constantFrom<number>(20, 3, 31),
      }),
    }),
  histories: 80,
  scope: ({ capacity, clientCount, numbersAtOnce, durations }) => {
    const present = clients.slice(0, clientCount);
    return {
      protocol: build({
        cache,
        database,
        clients: present,
        capacity,
        numbersAtOnce,
        ...durations,
      }),
      constants: { Read: new Set(present), 'LeaseCache!MaxWrite': 8 * clientCount, Keys: 4 },
      survives: present.slice(1).map((client) => [client]),
    };
  },
});

/** The keys of a history. LeaseCache.tla describes the first. */
export function keysOf(world: World): readonly string[] {
  return settings.of(world)?.keys ?? ['x', 'constructor', '', 'a', 'b', 'c', 'd'];
}
