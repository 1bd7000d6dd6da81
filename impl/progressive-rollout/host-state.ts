/** What a host knows, and whether it serves. */
import type { NodeId, Step } from '../protocol.ts';
import type { Decision } from './flag.ts';
import type { Memory, RolloutEffect } from './message.ts';

export interface Work {
  readonly number: number;
  readonly user: string;
  readonly flag: string;
  readonly decision: Decision;
}

export interface Host {
  readonly self: NodeId;
  readonly orchestrator: NodeId;
  readonly memory: Memory;
  /** It was away, and waits to hear whether it has missed an order. */
  readonly isBack: boolean;
  /** The pages that it is making, by who asked for them. */
  readonly work: ReadonlyMap<NodeId, Work>;
  /** Pages since it has the version, and how many of them were errors. */
  readonly served: number;
  readonly failed: number;
}

export type HostStep = Step<Host, RolloutEffect> | undefined;

/** One restart may have any cause. More of them are blamed on the version. */
const restartsMax = 1;

export const isCrashing = ({ restarts = 0 }: Memory): boolean => restarts > restartsMax;

export const isOnItsWay = ({ memory }: Host): boolean => memory.told.number !== memory.runs.number;

export function isServing(state: Host): boolean {
  return !state.isBack && !isOnItsWay(state);
}
