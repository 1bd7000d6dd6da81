/** What users, hosts, the orchestrator and the two boards of flags say to each other. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Decision, Flag, Table } from './flag.ts';

/** Versions are numbered as they are released. The same build may be released again. */
export interface Version {
  readonly number: number;
  /** Any text: a hash, a tag. */
  readonly build: string;
}

/** What one host is told to run. The orders of a host are numbered from 1. */
export interface Order {
  readonly number: number;
  readonly version: Version;
}

/** A user opens a page. `flag`: the feature that may be on it. */
export interface Operation {
  readonly user: string;
  readonly flag: string;
}

export interface Page extends Operation {
  readonly host: NodeId;
  readonly version: Version;
  /** Both parts of the page show the feature, or neither does. */
  readonly head: Decision;
  readonly body: Decision;
  /** False: an error page. */
  readonly works: boolean;
}

type Of<Type extends string, Content = unknown> = Envelope & {
  readonly type: Type;
} & Readonly<Content>;

export type Message =
  | Of<'Order', { order: Order }>
  | Of<'Obeyed', { number: number }>
  /** A host is back. It serves when it knows its last order, or when nobody answers. */
  | Of<'Hello'>
  /** How are you doing? `step` says since when the answer has to be. */
  | Of<'Probe', { step: number }>
  /** `isCrashing`: the host has restarted too often with this version. */
  | Of<'Report', { step: number; served: number; failed: number; isCrashing?: true }>
  /** The health check before an upgrade. Only a host that serves answers. */
  | Of<'Ping'>
  | Of<'Pong'>
  | Of<'Board', { board: BoardName; count: number; flags: readonly Flag[] }>
  | Of<'Noted', { count: number }>
  | Of<'Open', Operation & { readonly number: number }>
  | Of<'Page', { number: number; page: Page }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type BoardName = 'share' | 'switch';

/** `steady`: every host has the same version. `back`: the newest one is withdrawn. */
export type Phase = 'steady' | 'install' | 'bake' | 'judge' | 'back';

/** All that the orchestrator must not forget. */
export interface Plan {
  readonly phase: Phase;
  /** From 1. */
  readonly wave: number;
  /** Grows with each phase, so that old reports are known. */
  readonly step: number;
  readonly good: Version;
  readonly newest: Version;
  /** The last order of each host that ever had one. */
  readonly orders: ReadonlyMap<NodeId, Order>;
}

/** All that a host must not forget. */
export interface Memory {
  readonly runs: Order;
  /** Another one than `runs`: the host is on its way to it, and does not serve. */
  readonly told: Order;
  readonly share: Table;
  readonly switch: Table;
  /** Restarts since the last upgrade, up to the first one that is too many. Absent: none. */
  readonly restarts?: number;
}

export interface Notice {
  readonly count: number;
  readonly table: Table;
}

export type RolloutEffect = Effect<Message, Plan | Memory | Notice | BlockTaken, Page>;

/** Each record says all that there is to know, so the disk keeps one. */
export function lastOne<T>(_self: NodeId, records: readonly T[]): readonly T[] {
  return records.slice(-1);
}
