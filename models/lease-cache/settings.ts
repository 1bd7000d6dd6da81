/** The clusters of random histories: the capacity, the clients and the names of the keys vary. */
import { defineSettings, similarNames, type World } from 'lockstep/model';
import { leaseCache } from '../../impl/lease-cache/lease-cache.ts';

export const [cache, database] = ['cache', 'database'];
export const clients = ['alice', 'bob', 'carol', 'dave'];

export const isClient = (node: string): boolean => clients.includes(node);

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      capacity: fc.constantFrom(1, 2, 3, 8),
      clientCount: fc.integer({ min: 2, max: 4 }),
      numbersAtOnce: fc.constantFrom(1, 3, 9),
      // The name of a lease's timer contains the key, after a space.
      keys: similarNames(fc, 4, { separators: ' .' }),
    }),
  scope: ({ capacity, clientCount, numbersAtOnce }) => {
    const present = clients.slice(0, clientCount);
    return {
      protocol: leaseCache({ cache, database, clients: present, capacity, numbersAtOnce }),
      constants: { Read: new Set(present), 'LeaseCache!MaxWrite': 8 * clientCount, Keys: 4 },
      survives: present.slice(1).map((client) => [client]),
    };
  },
});

/** The keys of a history. LeaseCache.tla looks at the first. */
export function keysOf(world: World): readonly string[] {
  return settings.of(world)?.keys ?? ['x', 'constructor', '', 'a', 'b', 'c', 'd'];
}
