/** The messages and durable records of clients, hosts, the orchestrator and the flag services. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { CanaryOptions } from './canary.ts';
import type { Decision, Flag, Table } from './flag.ts';

/** Versions are numbered as they are released. The same build may be released again. */
export interface Version {
  readonly number: number;
  /** Any text: a hash, a tag. */
  readonly build: string;
}

/** An order to run a version. Each host's orders are numbered from 1. */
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
  /** A host has restarted. It serves when it has learned its last order, or after a timeout. */
  | Of<'Hello'>
  /**
   * Asks for the health signal. `step` identifies the phase, so that an earlier report is not
   * mistaken for a current one.
   */
  | Of<'Probe', { step: number }>
  /** `isCrashing`: the host has restarted too often with this version. */
  | Of<'Report', { step: number; served: number; failed: number; isCrashing?: true }>
  /** Asks a host that runs `version` for its counts since it first heard of this window. */
  | Of<'ProbeBaseline', { step: number; window: number; version: number }>
  | Of<'Baseline', { step: number; served: number; failed: number }>
  /** The health check before an upgrade. Only a host that serves answers. */
  | Of<'Ping'>
  | Of<'Pong'>
  | Of<'Board', { board: BoardName; count: number; flags: readonly Flag[] }>
  | Of<'Noted', { count: number }>
  | Of<'Open', Operation & { readonly number: number }>
  | Of<'Page', { number: number; page: Page }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type BoardName = 'share' | 'switch';

/**
 * `steady`: no rollout is in progress. `judge`: the gate evaluates the wave. `back`: the newest
 * version is being rolled back.
 */
export type Phase = 'steady' | 'install' | 'bake' | 'judge' | 'back';

/** The orchestrator's durable state. */
export interface Plan {
  readonly phase: Phase;
  /** From 1. */
  readonly wave: number;
  /** Incremented with each phase. */
  readonly step: number;
  readonly good: Version;
  readonly newest: Version;
  /** How the newest version is compared with the baseline. Absent if it is not. */
  readonly canary?: CanaryOptions;
  /** The last order of each host that ever had one. */
  readonly orders: ReadonlyMap<NodeId, Order>;
}

/** A host's durable state. */
export interface HostRecord {
  readonly runs: Order;
  /**
   * The latest order. While it differs from `runs`, the host drains or installs, and does not
   * serve.
   */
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

export type RolloutEffect = Effect<Message, Plan | HostRecord | Notice | BlockTaken, Page>;

/** Each record is a complete state, so compaction keeps only the last. */
export function lastRecord<T>(_self: NodeId, records: readonly T[]): readonly T[] {
  return records.slice(-1);
}
