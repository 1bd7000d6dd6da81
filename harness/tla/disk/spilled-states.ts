/**
 * A state table that has outgrown the memory. Its states are in a file, and known by fingerprint.
 */
import { OverLimit } from '../explore/limits.ts';
import { prefetchSize, StateTable } from '../explore/state-table.ts';
import { absent, RecentStates } from '../parallel/recent-states.ts';
import type { Fingerprints } from './fingerprints.ts';
import type { StateLog } from './state-log.ts';

/** How states are identified. */
export interface Identification {
  /** An empty set. */
  readonly fingerprints: Fingerprints;
  readonly keyOf: (codes: Int32Array) => Int32Array;
  readonly isReduced: boolean;
}

/** Rows are 32-bit integers, in the files too. */
const sizeMax = 2_000_000_000;
const recentMax = 1 << 16;

export class SpilledStates extends StateTable {
  override readonly isReduced: boolean;
  private readonly log: StateLog;
  private readonly fingerprints: Fingerprints;
  private readonly keyOf: Identification['keyOf'];
  /** Saves computing keys under VIEW or SYMMETRY. */
  private readonly recent: RecentStates | undefined;
  private length: number;

  /** The table contains the states that are in the log. */
  constructor(log: StateLog, { fingerprints, keyOf, isReduced }: Identification) {
    super(log.width);
    this.log = log;
    this.fingerprints = fingerprints;
    this.keyOf = keyOf;
    this.isReduced = isReduced;
    this.recent = isReduced ? new RecentStates(log.width, recentMax) : undefined;
    this.length = log.size;
    this.addFingerprints();
  }

  override get size(): number {
    return this.length;
  }

  override get bytes(): number {
    return this.fingerprints.bytes;
  }

  /** An array with only this row. The next call overwrites it. */
  override chunkOf(row: number): Int32Array {
    return this.log.at(row);
  }

  override offsetOf(): number {
    return 0;
  }

  override find(): number {
    throw new Error('the row of a state on disk cannot be looked up');
  }

  override add(codes: Int32Array): boolean {
    const { recent } = this;
    if (recent !== undefined && recent.get(codes) !== absent) return false;
    const isNew = this.fingerprints.add(this.keyOf(codes));
    recent?.put(codes, 0);
    if (isNew) this.push(codes);
    return isNew;
  }

  /** Stores a state whose fingerprint was just added. */
  push(codes: Int32Array): void {
    if (this.length === sizeMax) throw new OverLimit(`a search has at most ${sizeMax} states`);
    this.log.push(codes, 0);
    this.length++;
  }

  private addFingerprints(): void {
    const { fingerprints, length } = this;
    const keys = Array.from({ length: prefetchSize }, () => new Int32Array(fingerprints.width));
    const hashes = new Int32Array(prefetchSize);
    for (let first = 0; first < length; first += prefetchSize) {
      const size = Math.min(prefetchSize, length - first);
      for (let i = 0; i < size; i++) {
        const key = keys[i] as Int32Array;
        key.set(this.keyOf(this.log.at(first + i)));
        hashes[i] = fingerprints.hashOf(key);
      }
      for (let i = 0; i < size; i++) fingerprints.prefetch(hashes[i] as number);
      for (let i = 0; i < size; i++) fingerprints.add(keys[i] as Int32Array);
    }
  }
}
