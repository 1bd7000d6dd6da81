/**
 * The clusters in which the protocol is checked, and the corruption of a stored file, which the
 * model adds as an input.
 */
import { type Event, input, nodeNames, type Protocol, setupOf, withSetup } from 'lockstep/model';
import { configDistribution } from '../../impl/config-distribution/config-distribution.ts';
import type { DistributionSettings } from '../../impl/config-distribution/options.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { oneOf, validator, variants } from '../../impl/lib/validation/shape.ts';

export interface Cluster extends Omit<DistributionSettings, 'deltasMax'> {
  /** The keys of the workload: `k1`, `k2` and `k3` in the specification. */
  readonly keys: readonly string[];
}

export const control = 'control';

export const replayed: Cluster = {
  control,
  stores: nodeNames('s', 2),
  proxies: nodeNames('p', 3),
  mode: 'snapshots',
  snapshotBytes: 96,
  entriesMax: 2,
  uploadTicks: 8,
  pollTicks: 12,
  keys: ['x', 'y', 'z'],
};

/** The first two leave valid JSON, so that only the checksum can reveal them. */
const damages = {
  version: (file: string) => file.replace('[', '[9').slice(0, -1),
  entries: (file: string) => file.replace(/,\[.*\]\]/, (all) => ',[ ]]'.padEnd(all.length)),
  truncated: (file: string) => file.slice(0, 12),
};

type Damage = keyof typeof damages;

interface Corrupt {
  readonly type: 'corrupt';
  readonly damage: Damage;
}

export const damageKinds = Object.keys(damages) as readonly Damage[];

export const corrupt = (store: string, damage: Damage): Event =>
  input(store, { type: 'corrupt', damage });

const validCorruption = validator(
  variants<Corrupt>({ corrupt: { damage: oneOf(damageKinds) } }),
  'input',
);

/** The protocol, with stores whose file can be corrupted. */
export function protocolFor(cluster: Cluster): Protocol {
  const plain = configDistribution({ deltasMax: cluster.entriesMax, ...cluster });
  const store: ReturnType<Protocol['program']> = {
    ...plain.program(cluster.stores[0] as string),
    input({ stored }: Store, { damage }: Corrupt) {
      if (stored === undefined || !damageKinds.includes(damage)) return undefined;
      const record = { ...stored, file: damages[damage](stored.file) };
      return { state: { stored: record }, effects: [{ kind: 'persist', record }] };
    },
  };
  const isStore = (node: string): boolean => cluster.stores.includes(node);
  const protocol: Protocol = {
    ...plain,
    program: (node) => (isStore(node) ? store : plain.program(node)),
    validateInput: (given, node) =>
      isStore(node) ? validCorruption(given) : plain.validateInput?.(given, node),
  };
  return withSetup(protocol, cluster);
}

export const clusterOf = setupOf<Cluster>;

/** The rule of the proxies, stated again. */
export function isGood(entries: ReadonlyMap<string, string>, { entriesMax }: Cluster): boolean {
  return entries.size <= entriesMax && [...entries.values()].every((value) => value.length > 0);
}

export const bytesOf = (text: string): number => new TextEncoder().encode(text).length;
