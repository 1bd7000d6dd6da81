/**
 * What a search needs from its host to keep states in files, and the content of a checkpoint.
 * scripts/engine/search-folder.ts is the host in Node.
 */
import { OverLimit } from '../explore/limits.ts';
import type { SearchViolation } from '../explore/search-result.ts';

/** Changes whenever `Checkpoint` or the content of a log does. */
export const checkpointVersion = 1;

export const logNames = ['names', 'values', 'states', 'parents', 'starts', 'targets'] as const;

export type LogName = (typeof logNames)[number];

/** Files of 32-bit words. Positions count words. Every method may throw StorageError. */
export interface Storage {
  write(log: LogName, position: number, words: Int32Array): void;
  /** Fills `into`. Throws CheckpointError if the file is too short. */
  read(log: LogName, position: number, into: Int32Array): void;
  /** Makes all writes durable, and then replaces the previous checkpoint atomically. */
  commit(checkpoint: Checkpoint): void;
  /** How messages name a file. */
  pathOf(log: LogName): string;
}

/** A file cannot be written. It ends a search as any other limit does. */
export class StorageError extends OverLimit {}

/** A checkpoint cannot be used. */
export class CheckpointError extends Error {}

/** The start of a log. Logs only grow, so later writes never change it. */
export interface Extent {
  readonly length: number;
  readonly checksum: number;
}

/** The counters of a breadth-first search between two states. */
export interface Position {
  readonly distinct: number;
  readonly generated: number;
  /** The number of expanded states. The queue consists of all later ones. */
  readonly expanded: number;
  readonly depth: number;
  readonly levelEnd: number;
  readonly initialStates: number;
  readonly taken: readonly number[];
  readonly fresh: readonly number[];
  /** The counters of coverage. */
  readonly guards: readonly number[];
  /** The counters of TLC's `-coverage`, if it is on. */
  readonly profile?: readonly number[];
}

/** Plain data, which JSON can hold. */
export interface Checkpoint {
  readonly position: Position;
  readonly extents: Readonly<Record<LogName, Extent>>;
  /** The names that `taken` and `fresh` count. */
  readonly labels: readonly string[];
  /** The violations of a search that continues after them, with stored codes. */
  readonly violations: readonly {
    readonly violation: SearchViolation;
    readonly trace: readonly (readonly number[])[];
  }[];
  /** The predicates of `_POSSIBLE` that have not been true. */
  readonly unwitnessed: readonly string[];
  readonly hasMerged: boolean;
  readonly hasFingerprints: boolean;
}
