/** The options of `openNode`, which node.ts exports as `NodeOptions`. */
import type { Envelope, NodeId, Protocol } from '../protocol.ts';
import type { Address } from './connection.ts';
import type { FileCalls } from './file-calls.ts';

export interface Configuration {
  /** The protocol, with the same options on every node. */
  readonly protocol: Protocol;
  /** The node to run, one of the protocol's `nodes`. */
  readonly self: NodeId;
  /**
   * The node's data folder. It is created if needed, locked until `close`, and refused if it
   * belongs to another node.
   */
  readonly folder: string;
  /**
   * `protocol.nodes` differs from the folder's list on purpose, as for a new client, and replaces
   * that list.
   */
  readonly changesNodes?: boolean;
  /**
   * Fixed options that are not compared with the folder or with the peers, and whose recorded
   * values are replaced. Stored data may then be misread or lost.
   */
  readonly changesOptions?: readonly string[];
  /**
   * Whether the protocol stays correct if this peer comes back with an empty disk. Default: no, and
   * such a peer is refused.
   */
  readonly mayLoseDisk?: (peer: NodeId) => boolean;
  /**
   * The cluster name. Only nodes with the same name communicate, so a unique one keeps out nodes of
   * older clusters.
   */
  readonly cluster: string;
  /** The address to listen on. Default: any port of this machine. */
  readonly listen?: Address | undefined;
  /** The same for all nodes; needed where one of them is on another machine. */
  readonly secret?: string;
  /**
   * The length of a tick in milliseconds. It is a fixed option if the protocol stores times.
   * Default: 10.
   */
  readonly tickMillis?: number;
  /**
   * The origin of the wall clock, in milliseconds since 1970. It is fixed like `tickMillis`.
   * Default: 0.
   */
  readonly wallOriginMillis?: number;
  /**
   * Fault injection: the delay in milliseconds of each copy of a message. `[]` drops it. Default:
   * one copy, at once.
   * @internal
   */
  readonly departures?: (message: Envelope) => readonly number[];
  /**
   * Whether a message may be lost, duplicated and reordered. If so, it is sent as a datagram where
   * possible. Default: false.
   */
  readonly isDatagram?: (message: Envelope) => boolean;
  /** The node has stopped itself. */
  readonly onHalt: (reason: string) => void;
  /**
   * Something that an operator should know, such as a torn record or a wrong secret. Default:
   * `process.emitWarning`.
   */
  readonly onWarning?: (text: string) => void;
  /**
   * Messages that did not fit into a queue, could not be sent or handled, or were sent while their
   * receiver was down.
   */
  readonly onLost?: (count: number) => void;
  /**
   * For tests: the node stops at a message that it cannot send or on which its program throws.
   * Default: it drops it, and warns.
   * @internal
   */
  readonly haltsOnBadMessage?: boolean;
  /** @internal Disables compaction, so that all records can be read later. */
  readonly keepsRecords?: boolean;
  /** @internal Writes a journal of the node's steps. */
  readonly keepsJournal?: boolean;
  /** @internal Replaces the calls to the file system, so that a test can make them fail. */
  readonly calls?: FileCalls;
}
