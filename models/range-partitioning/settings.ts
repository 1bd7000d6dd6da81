/** The clusters of random histories: the batch size, the timeouts and the first ranges vary. */
import { defineSettings } from 'lockstep/model';
import { rangePartitioning } from '../../impl/range-partitioning/range-partitioning.ts';
import { service } from './projection.ts';

export const servers = ['s1', 's2', 's3'];

export const isServer = (node: string): boolean => servers.includes(node);
export const isClient = (node: string): boolean => node !== service && !isServer(node);

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      batch: fc.constantFrom(1, 3, 100),
      giveUpAfter: fc.constantFrom(30, 70),
      lookAfter: fc.constantFrom(3, 20),
      // The range of x begins at x itself, or just behind another key of the workload.
      cut: fc.constantFrom('x', 'client alice!'),
    }),
  scope: ({ cut, ...options }) => ({
    protocol: rangePartitioning({
      service,
      servers,
      clients: ['alice', 'bob', 'carol'],
      ranges: [
        ['', 's2'],
        [cut, 's1'],
      ],
      ...options,
    }),
  }),
});
