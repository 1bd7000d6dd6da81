/**
 * A transactional history encoded as integers: commits, writes, the reads-from relation, and as
 * much of the version order as the history reveals. All transaction checkers work on this form
 * alone.
 *
 * Each value must be written to a key only once, so that a read identifies its writer; otherwise
 * there is no verdict (`problems`). An indeterminate transaction counts as committed if a committed
 * transaction observed one of its writes, and as absent otherwise. Omitting an unobserved
 * transaction violates no level: its writes constrain nothing, and the order among the others is
 * preserved.
 */
import type { AnomalyName } from './anomalies.ts';
import type { Times } from './times.ts';
import type { Transaction, TransactionalHistory, TransactionKey } from './transactions.ts';

/** An anomaly in the values read that does not depend on any order. */
export interface Finding {
  readonly anomaly: AnomalyName;
  /** The transactions involved, as indices into the history. */
  readonly transactions: readonly number[];
  readonly words: string;
  /**
   * The number of occurrences. The last stored finding of an anomaly also counts all later ones.
   */
  readonly count: number;
}

/** External reads, grouped by reader in program order. Each read has one slot. */
export interface Reads {
  /** Reads of transaction t are the slots from `first[t]` to `first[t + 1]`. */
  readonly first: Int32Array;
  readonly key: Int32Array;
  /** The transaction that wrote what was read; `initial` for the first version. */
  readonly from: Int32Array;
}

export const initial = -1;

/**
 * Distinct keys that a committed transaction writes; those of t are at `first[t]` to
 * `first[t + 1]`.
 */
export interface Writes {
  readonly first: Int32Array;
  readonly key: Int32Array;
}

export interface Compiled {
  readonly model: TransactionalHistory['model'];
  readonly transactions: readonly Transaction[];
  readonly times: Times;
  /** 1 for transactions that committed, or are indeterminate and were observed. */
  readonly committed: Uint8Array;
  readonly keys: readonly TransactionKey[];
  readonly reads: Reads;
  readonly writes: Writes;
  /**
   * For each key, the writers of the known prefix of its version order, without the initial
   * version.
   */
  readonly known: readonly (readonly number[])[];
  /** For each key, the committed writers that follow all of `known`, in an unknown order. */
  readonly open: readonly (readonly number[])[];
  readonly findings: readonly Finding[];
  /** Assumptions that the history breaks. If there are any, no verdict is valid. */
  readonly problems: readonly string[];
}

/**
 * Further findings of one anomaly are counted but not stored, because one bug shows up everywhere.
 */
const storedMax = 20;

export class Findings {
  readonly kept: Finding[] = [];
  readonly #byAnomaly = new Map<AnomalyName, { count: number }[]>();

  add(anomaly: AnomalyName, transactions: readonly number[], words: () => string): void {
    const same = this.#byAnomaly.get(anomaly) ?? [];
    this.#byAnomaly.set(anomaly, same);
    if (same.length === storedMax) same.at(-1)!.count++;
    else {
      const finding = { anomaly, transactions, words: words(), count: 1 };
      same.push(finding);
      this.kept.push(finding);
    }
  }
}

/** Builds `Reads` one transaction at a time. */
export class ReadsBuilder {
  readonly #first: Int32Array;
  readonly #key: number[] = [];
  readonly #from: number[] = [];

  constructor(transactions: number) {
    this.#first = new Int32Array(transactions + 1);
  }

  add(key: number, from: number): void {
    this.#key.push(key);
    this.#from.push(from);
  }

  /** Must be called for every transaction in turn, after its reads. */
  close(transaction: number): void {
    this.#first[transaction + 1] = this.#key.length;
  }

  build(): Reads {
    return {
      first: this.#first,
      key: Int32Array.from(this.#key),
      from: Int32Array.from(this.#from),
    };
  }
}
