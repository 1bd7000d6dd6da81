/** The state of a server with its disk, its options, and the result of a step. */
import type { Bytes, FileName, NodeId } from '../../protocol.ts';
import type { Log } from '../../write-ahead-log/log.ts';
import type { InstallSnapshotRequest, RaftEffect } from '../message.ts';
import type { Server } from '../server.ts';
import type { SnapshotCandidates } from '../snapshots/snapshot-candidates.ts';
import type { Control } from '../storage/codec.ts';
import type { Saved, Writing } from '../storage/snapshot-files.ts';
import type { RaftLogOptions } from '../storage/storage.ts';
import type { NamedStep } from './named-step.ts';
import type { ReactionOptions } from './reaction.ts';
import type { ReorderBuffer } from './reorder-buffer.ts';

export interface NodeOptions extends ReactionOptions {
  readonly servers: readonly NodeId[];
  readonly voters?: readonly NodeId[] | undefined;
  readonly log: RaftLogOptions;
  /** See `RaftOptions`. */
  /** How many entries a snapshot has more than the one before it. */
  readonly snapshotEntries: number;
  /** How many applied entries stay in the log, at least, after the server takes a snapshot. */
  readonly keptEntries: number;
  /** How many steps may wait for the disk: further inputs are ignored, like lost messages. */
  readonly waitingMax: number;
}

/**
 * A step that waits until the log is synced up to this record; its effects are the messages that it
 * then sends.
 */
interface Waiting extends NamedStep {
  readonly lsn: number;
}

export interface Checkpoint {
  readonly control: Control;
  /**
   * The cause: a start, a completed new ring, the server's own snapshot, or a leader's snapshot.
   */
  readonly why: 'start' | 'ring' | 'snapshot' | InstallSnapshotRequest;
  /** Null: the control file holds everything. */
  readonly writing: Writing | null;
}

export interface Node {
  readonly mode: 'opening' | 'running';
  /** The server has never run before. */
  readonly isNew: boolean;
  readonly server: Server;
  readonly stable: Server;
  readonly waiting: readonly Waiting[];
  /** Of a follower: the leader's requests that wait for earlier entries. */
  readonly early: ReorderBuffer;
  readonly log: Log<Bytes>;
  readonly candidates: SnapshotCandidates;
  readonly checkpoint: Checkpoint | null;
  /** The content of the snapshot files; null while there are none. */
  readonly saved: Saved | null;
  /** All segments of the log are durable at their full size. Checkpoints record this. */
  readonly isRingComplete: boolean;
  /**
   * Files that a start removes unless its control file lists them, and only when that file is
   * durable. The control file that was read may have been in the cache alone, and an older one may
   * need them.
   */
  readonly stale: readonly FileName[];
}

export interface Advance {
  readonly node: Node;
  /** The steps that are stable with this input, in order. The specification sees only these. */
  readonly released: readonly NamedStep[];
  readonly effects: readonly RaftEffect[];
}
