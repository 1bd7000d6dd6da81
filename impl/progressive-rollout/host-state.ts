/** A host's state, and whether it serves. */
import type { NodeId, Step } from '../protocol.ts';
import type { Decision } from './flag.ts';
import type { HostRecord, RolloutEffect } from './message.ts';

export interface Work {
  readonly number: number;
  readonly user: string;
  readonly flag: string;
  readonly decision: Decision;
}

export interface Host {
  readonly self: NodeId;
  readonly orchestrator: NodeId;
  readonly memory: HostRecord;
  /** After a restart: the host waits to learn whether it has missed an order. */
  readonly isRejoining: boolean;
  /** The requests in progress, by client. */
  readonly work: ReadonlyMap<NodeId, Work>;
  /**
   * The pages served since the last upgrade, restart or baseline window, and the errors among them.
   */
  readonly served: number;
  readonly failed: number;
  /** The latest window for which the host was part of the baseline, or 0. */
  readonly window: number;
}

export type HostStep = Step<Host, RolloutEffect> | undefined;

/** One restart may have any cause. More of them are blamed on the version. */
const restartsMax = 1;

export const isCrashing = ({ restarts = 0 }: HostRecord): boolean => restarts > restartsMax;

export const isUpgrading = ({ memory }: Host): boolean => memory.told.number !== memory.runs.number;

export function isServing(state: Host): boolean {
  return !state.isRejoining && !isUpgrading(state);
}
