/** The options that all nodes share, and the quorums that follow from the replication mode. */
import { majority } from '../lib/quorum.ts';
import type { NodeId } from '../protocol.ts';
import type { Membership } from './message.ts';

/**
 * When the primary acknowledges a write. `synchronous`: when the whole in-sync set has it.
 * `semi-synchronous`: when a majority of that set has it. `asynchronous`: up to `lagMax` entries
 * earlier.
 */
export type Mode = 'synchronous' | 'semi-synchronous' | 'asynchronous';

/** See `PrimaryBackupOptions`. */
export interface Setting {
  readonly replicas: readonly NodeId[];
  /** The replicas and the standbys. Sets of replicas are listed in this order. */
  readonly servers: readonly NodeId[];
  /** The first primary. */
  readonly founder: NodeId;
  readonly coordinator: NodeId;
  readonly mode: Mode;
  readonly lagMax: number;
  readonly logMax: number;
  readonly resendMax: number;
  readonly catchUpBeats: number;
  readonly minInSync?: number | undefined;
  readonly checksQuorum: boolean;
  readonly registersDisks: boolean;
  readonly recoveryId?: string | undefined;
  readonly startId?: string | undefined;
}

export function firstMembership({ replicas }: Setting): Membership {
  return { version: 0, assigned: replicas, inSync: replicas };
}

/** How many members of the in-sync set must have an entry before it is safe. */
export function writeQuorum({ mode }: Setting, inSync: readonly NodeId[]): number {
  return mode === 'synchronous' ? inSync.length : majority(inSync.length);
}

/** How many members must be fenced before one is promoted. They intersect every write quorum. */
export function failoverQuorum(setting: Setting, inSync: readonly NodeId[]): number {
  return inSync.length + 1 - writeQuorum(setting, inSync);
}

export function lagOf({ mode, lagMax }: Setting): number {
  return mode === 'asynchronous' ? lagMax : 0;
}
