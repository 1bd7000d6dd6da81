/**
 * The deterministic state machine that an application gives to `replicatedStateMachine`.
 * key-value.ts is an example.
 *
 * Operations and outputs are JSON values. The functions must be pure and must not throw, because
 * every server applies every committed operation, and does so again after a restart. They must not
 * depend on the order of an object's fields, which encoding changes.
 */
import type { Shape } from '../lib/validation/shape.ts';
import type { NodeId, Outcome } from '../protocol.ts';
import type { Configuration, Entry, Opaque } from './command.ts';

export interface StateMachine<State = Opaque, Operation = Opaque, Output = Opaque> {
  /** The name of the protocol. */
  readonly name: string;
  /** States are immutable: a server keeps earlier ones for its snapshots. */
  readonly initial: State;
  /** Other operations are refused at the client, and never reach the log. */
  readonly operations: Shape<Operation>;
  /** Whether the operation goes to `read`. Reads are linearizable and take no log entry. */
  isRead(operation: Operation): boolean;
  /**
   * `configuration` is the last one that was applied; absent before the first membership change.
   */
  read(state: State, operation: Operation, configuration?: Configuration): Output;
  /** Executes any other operation. A request that a client retries is executed at most once. */
  apply(
    state: State,
    operation: Operation,
    context: ApplyContext,
  ): { readonly state: State; readonly output: Output };
  readonly snapshot: SnapshotCodec<State>;
  /**
   * Lets the client report an output as `fail`, which is right only if the operation had no effect.
   * The default is `ok`.
   */
  outcome?(operation: Operation, output: Output): Outcome<Output>;
  /**
   * Runs on the leader only, so it may depend on configuration. The result is logged with the
   * operation, and `apply` gets it as `valueBytesMax` on every server. `pending`: the entries that
   * are not applied yet, this operation's included.
   */
  valueLimit?(state: State, operation: Operation, pending: readonly Entry[]): number | undefined;
}

/** The same on all servers. */
export interface ApplyContext {
  readonly client: NodeId;
  /**
   * The log index of the operation. Indexes only increase, so they can serve as versions or fencing
   * tokens.
   */
  readonly index: number;
  readonly valueBytesMax?: number | undefined;
}

/**
 * Named JSON values other than null. Each should be below 1 MiB, since one value is never split
 * over messages.
 */
export type Store = ReadonlyMap<string, Opaque>;

/**
 * Converts a state to and from a snapshot; `decode(encode(state))` must behave like `state`. A
 * server encodes once for each checkpoint and writes only the entries that have changed. If
 * `encode` returns a sorted map (lib/collections/sorted-map.ts) that the state already holds,
 * finding those entries takes time for the changes only.
 */
export interface SnapshotCodec<State> {
  encode(state: State): Store;
  decode(store: Store): State;
}

/** The codec for a state that is a sorted map of JSON values other than null. It may be large. */
export function mapSnapshot<Value>(): SnapshotCodec<ReadonlyMap<string, Value>> {
  return { encode: (state) => state, decode: (store) => store };
}

/** The codec for a small state that is one JSON value. */
export function jsonSnapshot<State>(): SnapshotCodec<State> {
  return {
    encode: (state) => new Map([['state', [state]]]),
    decode: (store) => store.get('state')[0],
  };
}
