/** The state of a server with its disk, how it is configured, and what a step of it gives. */
import type { FileName, NodeId } from '../protocol.ts';
import type { Log, LogOptions } from '../write-ahead-log/log.ts';
import type { Change, Control } from './codec.ts';
import type { InstallSnapshotRequest, RaftEffect } from './message.ts';
import type { Past } from './past.ts';
import type { ReactionOptions } from './reaction.ts';
import type { Server } from './server.ts';
import type { Taken } from './taken.ts';

export interface NodeOptions extends ReactionOptions {
  readonly servers: readonly NodeId[];
  readonly log: LogOptions<Change>;
  /** How many entries a snapshot has more than the one before it. */
  readonly snapshotEntries: number;
  /** How many applied entries the log holds at least, behind a snapshot of the server's own. */
  readonly keptEntries: number;
  /** How many steps may wait for the disk: beyond that whatever comes is ignored, as if it had been lost. */
  readonly waitingMax: number;
}

/** A step that waits until the log is synced up to this record; its effects are what it then says. */
interface Waiting extends Taken {
  readonly lsn: number;
}

export interface Checkpoint {
  readonly control: Control;
  /** What it is for: a start, a snapshot of its own, or one that a leader has sent. */
  readonly why: 'start' | 'snapshot' | InstallSnapshotRequest;
}

export interface Node {
  readonly mode: 'opening' | 'running';
  /** It has never run before. */
  readonly isNew: boolean;
  readonly server: Server;
  readonly stable: Server;
  readonly waiting: readonly Waiting[];
  readonly log: Log<Change>;
  readonly past: Past;
  readonly checkpoint: Checkpoint | null;
  /**
   * Files of an empty log, which a start makes anew. Their names are read, but after a failed sync they need not be durable,
   * and to sync them once more does not help. Where the log has entries, the names were durable before the first was written.
   */
  readonly stale: readonly FileName[];
}

export interface Advance {
  readonly node: Node;
  /** The steps that are stable with this input, in order: what the specification sees. */
  readonly released: readonly Taken[];
  readonly effects: readonly RaftEffect[];
}
