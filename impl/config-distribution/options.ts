/** The options of configuration distribution. The defaults are for ticks of 10 ms. */
import { checkChoice, checkPositive } from '../lib/validation/options.ts';
import { textBytesMax } from '../lib/validation/shape.ts';
import type { NodeId } from '../protocol.ts';
import { noConfig } from './config.ts';
import { encodeSnapshot } from './snapshot.ts';

export interface DistributionOptions {
  readonly control: NodeId;
  /** Independent object stores. Each gets every snapshot, and any of them may lag. */
  readonly stores: readonly NodeId[];
  /** The data plane. */
  readonly proxies: readonly NodeId[];
  /**
   * `snapshots` (the default) does constant work: whole snapshots are uploaded and downloaded in
   * every period. `deltas` also pushes each change to every proxy at once, and a proxy downloads a
   * snapshot only if its version differs.
   */
  readonly mode?: 'snapshots' | 'deltas';
  /**
   * The size to which every snapshot is padded. A configuration that does not fit cannot be
   * published. Default: 4,096.
   */
  readonly snapshotBytes?: number;
  /**
   * The number of entries that a proxy has room for. The control plane does not know it.
   * Default: 200.
   */
  readonly entriesMax?: number;
  /**
   * The deltas that a proxy buffers behind a gap. It should exceed the changes of one upload
   * period. Default: 100.
   */
  readonly deltasMax?: number;
  /** The time between two uploads; default 40. */
  readonly uploadTicks?: number;
  /** The time between two polls of one proxy; default 50. */
  readonly pollTicks?: number;
}

export type DistributionSettings = Required<DistributionOptions>;

const defaults = {
  mode: 'snapshots',
  snapshotBytes: 4_096,
  entriesMax: 200,
  deltasMax: 100,
  uploadTicks: 40,
  pollTicks: 50,
} satisfies Partial<DistributionOptions>;

/** Throws RangeError if an option is out of range. */
export function distributionSettings(options: DistributionOptions): DistributionSettings {
  const settings = { ...defaults, ...options };
  const { stores, snapshotBytes, deltasMax, entriesMax, uploadTicks, pollTicks } = settings;
  checkChoice('mode', settings.mode ?? 'snapshots', ['snapshots', 'deltas']);
  checkPositive({
    stores: stores.length,
    snapshotBytes,
    deltasMax,
    entriesMax,
    uploadTicks,
    pollTicks,
  });
  if (encodeSnapshot(noConfig, Math.min(snapshotBytes, textBytesMax)) === undefined)
    throw new RangeError('snapshotBytes is too small even for an empty configuration');
  if (snapshotBytes > textBytesMax)
    throw new RangeError(`snapshotBytes must be at most ${textBytesMax}`);
  return settings;
}
