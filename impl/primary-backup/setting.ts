/** When a primary answers its clients, and so what a failover may lose. */
import { majority } from '../lib/quorum.ts';
import type { NodeId } from '../protocol.ts';

/**
 * `synchronous`: when all replicas have the write. `semi-synchronous`: when a majority has it. `asynchronous`: up to
 * `lagMax` entries earlier.
 */
export type Mode = 'synchronous' | 'semi-synchronous' | 'asynchronous';

export interface Setting {
  readonly replicas: readonly NodeId[];
  /** The first primary. */
  readonly founder: NodeId;
  readonly coordinator: NodeId;
  readonly mode: Mode;
  readonly lagMax: number;
  /** So many entries a replica keeps; of those before them it has what they have made. */
  readonly logMax: number;
  /** See `PrimaryBackupOptions` for these two. */
  readonly checksQuorum: boolean;
  readonly recoveryId?: string | undefined;
}

/** So many replicas have an entry, the primary among them, before it is safe. */
export function copies({ replicas, mode }: Setting): number {
  return mode === 'synchronous' ? replicas.length : majority(replicas.length);
}

/** So many must answer before one of them is promoted: enough that one of them has every safe entry. */
export function asked(setting: Setting): number {
  return setting.replicas.length + 1 - copies(setting);
}

export function lagOf({ mode, lagMax }: Setting): number {
  return mode === 'asynchronous' ? lagMax : 0;
}
