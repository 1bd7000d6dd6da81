/** The state of a server with its disk, how it is configured, and what a step of it gives. */
import type { Bytes, FileName, NodeId } from '../protocol.ts';
import type { Log } from '../write-ahead-log/log.ts';
import type { Control } from './codec.ts';
import type { InstallSnapshotRequest, RaftEffect } from './message.ts';
import type { NamedStep } from './named-step.ts';
import type { ReactionOptions } from './reaction.ts';
import type { Server } from './server.ts';
import type { Past } from './snapshot-candidates.ts';
import type { Saved, Writing } from './snapshot-files.ts';
import type { RaftLogOptions } from './storage.ts';

export interface NodeOptions extends ReactionOptions {
  readonly servers: readonly NodeId[];
  readonly voters?: readonly NodeId[] | undefined;
  readonly log: RaftLogOptions;
  /** See `RaftOptions`. */
  readonly recordsRingAtStart: boolean;
  /** How many entries a snapshot has more than the one before it. */
  readonly snapshotEntries: number;
  /** How many applied entries the log holds at least, behind a snapshot of the server's own. */
  readonly keptEntries: number;
  /** How many steps may wait for the disk: beyond that whatever comes is ignored, as if it had been lost. */
  readonly waitingMax: number;
}

/** A step that waits until the log is synced up to this record; its effects are what it then says. */
interface Waiting extends NamedStep {
  readonly lsn: number;
}

export interface Checkpoint {
  readonly control: Control;
  /** What it is for: a start, a new ring that is complete, a snapshot of its own, or one that a leader has sent. */
  readonly why: 'start' | 'ring' | 'snapshot' | InstallSnapshotRequest;
  /** Null: the control file holds everything. */
  readonly writing: Writing | null;
}

export interface Node {
  readonly mode: 'opening' | 'running';
  /** It has never run before. */
  readonly isNew: boolean;
  readonly server: Server;
  readonly stable: Server;
  readonly waiting: readonly Waiting[];
  readonly log: Log<Bytes>;
  readonly past: Past;
  readonly checkpoint: Checkpoint | null;
  /** What the snapshot files hold; null as long as there are none. */
  readonly saved: Saved | null;
  /** All segments of the log are durable at their full size. Checkpoints record this. */
  readonly isRingComplete: boolean;
  /**
   * Files that a start removes unless its control file lists them, and only when that file is durable. The control file that
   * was read may have been in the cache alone, and an older one may need them.
   */
  readonly stale: readonly FileName[];
}

export interface Advance {
  readonly node: Node;
  /** The steps that are stable with this input, in order: what the specification sees. */
  readonly released: readonly NamedStep[];
  readonly effects: readonly RaftEffect[];
}
