/**
 * One thread's view of the visited states of a parallel search. It takes and returns the thread's
 * own codes, like any state table, and stores shared codes.
 */

import { Fingerprints } from '../disk/fingerprints.ts';
import { type Reduction, reductionOf } from '../explore/reduction.ts';
import { StateTable } from '../explore/state-table.ts';
import type { Specification } from '../specification.ts';
import { RecentStates } from './recent-states.ts';
import { type KeySet, SharedRows } from './shared-rows.ts';
import { SharedValues } from './shared-values.ts';
import { type GrowingMemory, ValueStore } from './value-store.ts';

/** Cache sizes. Under VIEW or SYMMETRY a hit also saves computing a key. */
const recentMax = 1 << 14;
const recentReducedMax = 1 << 16;

export class SharedStates extends StateTable {
  override readonly isReduced: boolean;
  readonly memory: GrowingMemory;
  readonly values: SharedValues;
  readonly rows: SharedRows;
  /** What identifies each row. Without VIEW and SYMMETRY, it is `rows` itself at first. */
  keys: KeySet;
  /** If so, `keys` are fingerprints, `rows` is empty, and each batch contains its states. */
  isOnDisk = false;
  /**
   * The rows of recent states. A speculative evaluation may store -1 for a state that it has
   * proposed.
   */
  recent: RecentStates;
  /** False if a state's key may change, so that `recent` must stay empty. */
  readonly isStable: boolean;
  private readonly reduction: Reduction | undefined;
  private readonly sharedKey: Int32Array;
  private readonly sharedRow: Int32Array;
  private readonly localRow: Int32Array;

  /** Throws EvaluationError if SYMMETRY is not a set of permutations. */
  constructor(spec: Specification, memory: GrowingMemory, isMain: boolean) {
    const width = spec.variables.length;
    super(width);
    this.memory = memory;
    this.values = new SharedValues(new ValueStore(memory), isMain);
    const reduction = reductionOf(spec, this.values.rank);
    this.reduction = reduction;
    this.isReduced = reduction !== undefined;
    this.isStable = reduction?.isStable ?? true;
    this.rows = new SharedRows(width);
    this.keys = reduction === undefined ? this.rows : new SharedRows(reduction.keyWidth);
    this.recent = this.emptyCache();
    this.sharedKey = new Int32Array(this.keys.width);
    this.sharedRow = new Int32Array(width);
    this.localRow = new Int32Array(width);
  }

  override get size(): number {
    return this.rows.size;
  }

  override get bytes(): number {
    return this.rows.bytes + (this.isReduced ? this.keys.bytes : 0);
  }

  /** An array with only this row. The next call overwrites it. */
  override chunkOf(row: number): Int32Array {
    return this.localOf(this.rows.chunkOf(row), this.rows.offsetOf(row));
  }

  /** The state with these shared codes. The next call overwrites it. */
  localOf(chunk: Int32Array, offset: number): Int32Array {
    const { values, localRow } = this;
    for (let i = 0; i < localRow.length; i++)
      localRow[i] = values.toLocal(chunk[offset + i] as number);
    return localRow;
  }

  override offsetOf(): number {
    return 0;
  }

  override find(codes: Int32Array): number {
    const key = this.keyOf(codes);
    return this.keys.findBefore(key, this.keys.hashOf(key), this.size);
  }

  /** Forgets all states, and the proposals of batches that will never be committed. */
  useFingerprints(role: 'writer' | 'reader'): Fingerprints {
    const fingerprints = new Fingerprints(this.keys.width, role);
    this.rows.clear();
    this.keys = fingerprints;
    this.recent = this.emptyCache();
    this.isOnDisk = true;
    return fingerprints;
  }

  override add(codes: Int32Array): boolean {
    this.row = this.recent.get(codes);
    if (this.row >= 0) return false;
    const isNew = this.keys.add(this.keyOf(codes));
    if (isNew && this.isReduced) this.rows.push(this.rowOf(codes));
    this.row = this.keys.row;
    if (this.isStable) this.recent.put(codes, this.row);
    return isNew;
  }

  /** The state's key in shared codes. Without `into`, the next call overwrites it. */
  keyOf(codes: Int32Array, into = this.sharedKey): Int32Array {
    return this.shared(this.reduction?.key(codes) ?? codes, into);
  }

  /** The state in shared codes. The next call overwrites it. */
  rowOf(codes: Int32Array): Int32Array {
    return this.shared(codes, this.sharedRow);
  }

  private emptyCache(): RecentStates {
    return new RecentStates(this.width, this.isReduced ? recentReducedMax : recentMax);
  }

  private shared(codes: Int32Array, into: Int32Array): Int32Array {
    for (let i = 0; i < into.length; i++) into[i] = this.values.toShared(codes[i] as number);
    return into;
  }
}
