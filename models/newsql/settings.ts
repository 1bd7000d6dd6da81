/**
 * The clusters that random histories draw. A shard with one replica needs few events for an entry,
 * so it gets to more commits.
 */
import { defineSettings, type FastCheck, nodeNames, similarNames } from 'lockstep/model';
import { type Layout, observed, replayed, shardsOf } from './layout.ts';

export const drawLimits = (fc: FastCheck) => ({
  keys: similarNames(fc, 4),
  kind: fc.constantFrom<Layout['kind']>('append', 'write'),
  timeServers: fc.constantFrom(1, 1, 3),
  errorTicks: fc.constantFrom(1, 4),
  versionsMax: fc.constantFrom(16, 1, 2),
  retryTicks: fc.constantFrom(31, 22),
  resendTicks: fc.constantFrom(17, 12),
  timeoutTicks: fc.constantFrom(70, 45),
});

export interface Drawn {
  /** Of each shard. */
  readonly replicas: readonly number[];
  readonly keys: readonly string[];
  readonly kind: Layout['kind'];
  readonly timeServers: number;
  readonly errorTicks: number;
  readonly versionsMax: number;
  readonly retryTicks: number;
  readonly resendTicks: number;
  readonly timeoutTicks: number;
  readonly attemptsMax: number;
  readonly rowsBytesMax?: number;
  readonly workBytesMax?: number;
}

/** The positions of the keys at which the second and later shards begin. */
const splitsOf = (shards: number): readonly number[] => [[], [2], [1, 3]][shards - 1] ?? [];

export function layoutFor({
  replicas,
  keys: names,
  kind,
  timeServers,
  errorTicks,
  ...limits
}: Drawn): Layout {
  const keys = names.toSorted();
  const firstKeys = splitsOf(replicas.length).map((position) => keys[position] as string);
  const clock = { ...replayed.options.clock, timeServers: nodeNames('t', timeServers), errorTicks };
  const shards = shardsOf(firstKeys, replicas);
  return { keys, kind, options: { ...replayed.options, ...limits, shards, clock } };
}

/** One replica of each shard that has three, and a client. */
export function survivedBy({ options }: Layout): readonly (readonly string[])[] {
  const groups = options.shards.filter(({ servers }) => servers.length >= 3);
  return [[...groups.map(({ servers }) => servers[0] as string), 'alice']];
}

export const settings = defineSettings({
  keptOptions: ['clock'],
  histories: 37,
  draw: (fc) =>
    fc
      .record({
        ...drawLimits(fc),
        replicas: fc.constantFrom([1, 1], [1, 1], [1, 1, 1], [1, 1, 1], [1], [1, 3], [3, 1]),
        attemptsMax: fc.constantFrom(20, 2),
        // The small limits admit about two writes or three rows, so only the largest transactions
        // fail.
        small: fc.constantFrom({}, {}, { workBytesMax: 750 }, { rowsBytesMax: 150 }),
      })
      .map(({ small, ...others }) => ({ ...others, rowsBytesMax: 1 << 22, ...small })),
  scope(drawn) {
    const layout = layoutFor(drawn);
    return {
      protocol: observed(layout),
      survives: survivedBy(layout),
      constants: {
        Split: new Set(splitsOf(drawn.replicas.length).map((position) => position + 1)),
      },
    };
  },
});
