/** The clusters of random histories: servers, first ranges, batch size, timeouts and keys vary. */
import {
  defineSettings,
  nodeNames,
  type Protocol,
  similarNames,
  type World,
  withSetup,
} from 'lockstep/model';
import {
  type RangePartitioningOptions,
  rangePartitioning,
} from '../../impl/range-partitioning/range-partitioning.ts';
import { service, x } from './projection.ts';
import type { Timeouts } from './properties.ts';

export const clients = ['alice', 'bob', 'carol'];

/** A key that looks like the name of an entry in the client table. */
const other = 'client alice';
/** A key between `other` and `x`. */
export const middle = 'm';

/**
 * `cut` is the number of the first key on s1. Each layout compiles the specifications again, so
 * there are few.
 */
const layouts = [
  { servers: 2, cut: 1 },
  { servers: 3, cut: 3 },
  { servers: 4, cut: 2 },
];

const keysWith = (more: readonly string[]): readonly string[] =>
  ['', other, middle, x, ...more].toSorted();

export const protocolFor = (options: RangePartitioningOptions & Timeouts): Protocol =>
  withSetup(rangePartitioning(options), options);

export const settings = defineSettings({
  histories: 70,
  draw: (fc) =>
    fc.record({
      layout: fc.constantFrom(...layouts),
      batch: fc.constantFrom(1, 2, 100),
      giveUpAfter: fc.constantFrom(30, 70, 1000),
      lookAfter: fc.constantFrom(3, 7, 20),
      keys: similarNames(fc, 3, { stem: 'xx' }),
    }),
  scope({ layout, keys, ...options }) {
    const servers = nodeNames('s', layout.servers);
    const upper = [keysWith(keys)[layout.cut - 1] as string, 's1'] as const;
    return {
      protocol: protocolFor({
        service,
        servers,
        clients,
        ranges: layout.cut === 1 ? [upper] : [['', 's2'], upper],
        ...options,
      }),
      constants: { Server: new Set(servers), Cut: layout.cut, Batch: options.batch },
    };
  },
});

/** The seven keys that a history uses, in order. Ranges and scans begin and end only at these. */
export function keysOf(world: World): readonly string[] {
  return keysWith(settings.of(world)?.keys ?? ['c', 'y', 'z']);
}
