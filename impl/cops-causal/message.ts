/** The operations, messages, records and configuration of COPS. */
import { jumpTo } from '../lib/hash/placements.ts';
import type { Effect, NodeId } from '../protocol.ts';

/**
 * A Lamport time multiplied by the number of shards, plus the number of the shard that accepted the
 * write. Versions are unique, and a write has a higher version than its dependencies. Version 0 is
 * the absent value of every key.
 */
export type Version = number;

export interface Dependency {
  readonly key: string;
  readonly version: Version;
}

/**
 * A causal past, in the two forms that COPS needs. Writes up to `horizon` are in every data centre,
 * and are not listed.
 */
export interface Context {
  /** The last put of the session and what it has read since. Checking these implies the rest. */
  readonly nearest: readonly Dependency[];
  /** The highest version of each key in the whole causal past, for get-transactions. */
  readonly past: readonly Dependency[];
  readonly horizon: Version;
}

export interface Write extends Dependency {
  readonly value: string | null;
  readonly context: Context;
}

export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'getTransaction'; readonly keys: readonly string[] }
  | { readonly type: 'move'; readonly site: string };

export interface Output {
  /** Changes when the client restarts. The guarantees hold within a session. */
  readonly session: number;
  /** What was written, or what was read, in the order of the keys. Empty for a move. */
  readonly items: readonly Omit<Write, 'context'>[];
}

interface Bodies {
  Put: { number: number; key: string; value: string; context: Context };
  PutReply: { number: number; version: Version; checkpoint: Version };
  /**
   * Round 1 asks for the latest version. Later rounds ask for the newest one up to `version` or
   * `horizon`.
   */
  Get: { number: number; round: number; key: string; version: Version; horizon: Version };
  /** `write` is at least as new as every write of its key up to the version `covers`. */
  GetReply: { number: number; round: number; write: Write; covers: Version };
  Replicate: { write: Write };
  Replicated: { version: Version };
  /** `tag` is the version of the waiting write, or the request number of a moving client. */
  DepCheck: { version: Version; tag: number };
  DepSatisfied: { version: Version; tag: number };
  Poll: { clock: Version };
  /** All present and future writes of the sender up to `stable` are in every data centre. */
  Progress: { stable: Version };
}

export type MessageOf<Type extends keyof Bodies> = Readonly<
  { type: Type; source: NodeId; dest: NodeId } & Bodies[Type]
>;
export type Message = { [Type in keyof Bodies]: MessageOf<Type> }[keyof Bodies];

export interface LastPut {
  readonly client: NodeId;
  readonly number: number;
  readonly version: Version;
}

export type LogRecord =
  /** `put` is present for a write that this shard accepted. */
  | { readonly type: 'write'; readonly write: Write; readonly put?: LastPut }
  | { readonly type: 'clock'; readonly clock: Version }
  | { readonly type: 'checkpoint'; readonly checkpoint: Version }
  /** Only compaction writes this record. */
  | { readonly type: 'last put'; readonly put: LastPut };

export type ShardEffect = Effect<Message, LogRecord, never>;

export interface Config {
  /** The shards of each data centre. */
  readonly sites: ReadonlyMap<string, readonly NodeId[]>;
  /** All shards. The position of a shard is its number in versions. */
  readonly shards: readonly NodeId[];
  readonly retryTicks: number;
  readonly resendTicks: number;
  readonly resendMax: number;
  readonly pollTicks: number;
}

/** The shard of a data centre that stores the key. */
export function ownerOf({ sites }: Pick<Config, 'sites'>, site: string, key: string): NodeId {
  const shards = sites.get(site) as readonly NodeId[];
  return shards[jumpTo(key, shards.length)] as NodeId;
}
