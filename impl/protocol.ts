/**
 * The interface between a protocol and its driver. A node is a pure state machine: it takes an
 * input, and returns its next state and a list of effects. The driver (harness/simulation or
 * impl/runtime) owns the network, the disk, the clock and randomness. The design follows
 * etcd-io/raft, with one input (`Step`) and one output (`Ready`).
 */

/** The name of a node, spelled like the spec's model value: `rm1`, `s2`, `c1`. */
export type NodeId = string;

/**
 * The fields of every message. `type` comes first, as in the specs. A protocol's message types add
 * the content.
 */
export interface Envelope {
  readonly type: string;
  readonly source: NodeId;
  readonly dest: NodeId;
}

/**
 * An object with user-chosen keys, for operations, results and messages. Build it with
 * Object.fromEntries and read it with Object.entries, because a lookup by name also finds the
 * members of Object.prototype. Node state uses maps instead.
 */
export type NamedValues<T> = { readonly [name: string]: T };

/** Bytes as a string of characters 0 to 255 (latin1): immutable, comparable plain data. */
export type Bytes = string;

/** The name of a file in a node's one directory. */
export type FileName = string;

/**
 * An action that a step asks the driver to perform. The driver executes effects in order, and a
 * crash may interrupt the list after any prefix. A record is durable before the effect after its
 * `persist` begins.
 *
 * @example
 * const effects: Effect[] = [
 *   { kind: 'persist', record: { vote: 'yes' } },
 *   { kind: 'send', message: { type: 'Yes', source: 'rm1', dest: 'tm' } },
 * ];
 */
export type Effect<Message extends Envelope = Envelope, Durable = unknown, Output = unknown> =
  | { readonly kind: 'persist'; readonly record: Durable }
  | StorageEffect
  | { readonly kind: 'send'; readonly message: Message }
  | { readonly kind: 'setTimer'; readonly timer: string; readonly ticks: number }
  | { readonly kind: 'cancelTimer'; readonly timer: string }
  | { readonly kind: 'complete'; readonly outcome: Outcome<Output> };

/**
 * File operations, for protocols that implement durability themselves. `persist` is an ideal write;
 * these effects model a real disk. A crash may lose, tear or reorder a write until a later `sync`
 * has returned `ok` (`Program.synced`). A sync of `/` makes names durable: without it, creating,
 * renaming or removing a file may be undone. Offsets and sizes are in bytes.
 */
export type StorageEffect =
  | {
      readonly kind: 'write';
      readonly file: FileName;
      readonly offset: number;
      readonly bytes: Bytes;
    }
  | { readonly kind: 'truncate'; readonly file: FileName; readonly size: number }
  | { readonly kind: 'rename'; readonly from: FileName; readonly to: FileName }
  | { readonly kind: 'remove'; readonly file: FileName }
  /** Each sync completes exactly once, and its tag is passed to `Program.synced`. */
  | { readonly kind: 'sync'; readonly file: FileName; readonly tag: string }
  /** The node stops itself, for example after a failed sync. Later effects are not executed. */
  | { readonly kind: 'halt'; readonly reason: string };

/**
 * The result of a sync. After a failure it is unknown which data is durable, and no later sync will
 * tell: the data stays readable, but may never reach the disk (Rebello et al., ATC 2020).
 */
export type SyncOutcome = 'ok' | 'io error' | 'no space';

/**
 * The outcome of a client operation, as in Jepsen: it took effect (`ok`), it certainly did not
 * (`fail`), or it is unknown and may still take effect (`info`).
 */
export type Outcome<Output = unknown> =
  | { readonly type: 'ok'; readonly output: Output }
  | { readonly type: 'fail'; readonly reason: string }
  | { readonly type: 'info'; readonly reason: string };

/**
 * An input that tells a client that its caller has stopped waiting. The operation may still take
 * effect, unless its outcome says otherwise.
 */
export interface GiveUp {
  readonly type: 'give up';
}

/**
 * The result of one atomic action: the next state and the effects. An action that is not enabled
 * returns `undefined` instead.
 */
export interface Step<State, E extends Effect = Effect> {
  readonly state: State;
  readonly effects: readonly E[];
}

/**
 * A node's clocks at the start of a step, in whole ticks. It is the last argument of every handler,
 * and may be read only if the protocol declares `readsClock`.
 *
 * @example
 * const receive = (state: Cache, message: Get, now: Time) =>
 *   now.monotonic < state.expires ? hit(state) : miss(state);
 */
export interface Time {
  /**
   * Ticks since the node last started. It never goes back, but may run fast or slow. Timers run on
   * it: a timer that is set at `t` for `n` ticks fires at `t + n` or later. It means nothing on
   * another node or after a restart.
   */
  readonly monotonic: number;
  /**
   * Ticks since an origin that all nodes share. It survives a restart, and may jump in both
   * directions.
   */
  readonly wall: number;
}

/**
 * The time that drivers pass to the programs of a protocol without `readsClock`. Reading it throws.
 */
export const undeclaredTime: Time = Object.freeze({
  get monotonic(): number {
    return refuseClock();
  },
  get wall(): number {
    return refuseClock();
  },
});

function refuseClock(): never {
  throw new TypeError('a handler reads the time, but its protocol does not set `readsClock: true`');
}

/**
 * The handlers of one node. Each handler dispatches to the action functions, which are named after
 * the spec's actions. Handlers must be pure. One that returns `undefined` ignores its input:
 * nothing changes and nothing is sent.
 *
 * Drivers always pass `now`, so a handler may declare it as `now: Time`. It is optional for callers
 * of programs that do not read it. A program that wraps another must pass it on.
 */
export interface Program<
  State,
  Message extends Envelope = Envelope,
  Durable = unknown,
  Operation = unknown,
  Input = unknown,
  E extends Effect = Effect<Message, Durable>,
> {
  /**
   * Called at first boot (no records, no files) and at every restart. `records` has all durable
   * records in order, and `files` is the content of the disk. Volatile state is lost.
   */
  start(
    self: NodeId,
    records: readonly Durable[],
    files: ReadonlyMap<FileName, Bytes>,
    now?: Time,
  ): Step<State, E>;
  /** A message has arrived. */
  receive(state: State, message: Message, now?: Time): Step<State, E> | undefined;
  /**
   * A timer that was set has fired; it is no longer set. In a history without a clock, it may fire
   * at any time.
   */
  timeout?(state: State, timer: string, now?: Time): Step<State, E> | undefined;
  /** A sync that this node requested has completed. */
  synced?(state: State, tag: string, outcome: SyncOutcome, now?: Time): Step<State, E> | undefined;
  /**
   * A client begins an operation. It ends with one `complete` effect; clients have at most one
   * operation open.
   */
  call?(state: State, operation: Operation, now?: Time): Step<State, E> | undefined;
  /**
   * Compacts the records. `start` must give the same result for the compacted records as for the
   * originals, also with further records appended. This bounds the size of the disk. Without it,
   * every record is kept forever.
   */
  compacted?(self: NodeId, records: readonly Durable[]): readonly Durable[];
  /**
   * Whether the program finds and repairs damage to synced files itself. Otherwise the runtime
   * refuses to start it on such files.
   */
  readonly repairsFiles?: boolean;
  /** An external input: an operator's command, a local refusal, or a failure detector's report. */
  input?(state: State, input: Input, now?: Time): Step<State, E> | undefined;
}

/**
 * Nodes of different roles have different states, messages and records; their driver treats them as
 * opaque.
 */
// biome-ignore lint/suspicious/noExplicitAny: `unknown` would not accept the handlers of a concrete program.
type AnyProgram = Program<any, any, any, any, any, any>;

/**
 * The options of a protocol by name, as plain data, maps and sets. Functions among them are not
 * compared. impl/lib/option-classes.ts builds this.
 */
export interface ProtocolOptions {
  /**
   * The options on which the meaning of stored data or of messages depends, with their defaults
   * filled in. A node records them in its data folder and sends them to its peers, so they must
   * contain no secret. It refuses a change.
   */
  readonly fixed: NamedValues<unknown>;
  /**
   * The fixed options that are lists, and may get further items at their end when all nodes
   * restart.
   */
  readonly growing?: readonly string[];
  /**
   * The options that may differ between nodes and between restarts. Replay restarts nodes with
   * other values.
   */
  readonly changeable?: NamedValues<unknown>;
}

/**
 * A configured protocol: its nodes, and the program that each of them runs. The simulator and the
 * runtime both take this.
 */
export interface Protocol<P extends AnyProgram = AnyProgram> {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The nodes that call operations and whose calls make up the history. */
  readonly clients: readonly NodeId[];
  program(node: NodeId): P;
  /** Without it, nothing notices a restart with other options. */
  readonly options?: ProtocolOptions;
  /**
   * Whether handlers read their `now` argument. Only then is time a part of a node's simulated
   * state.
   */
  readonly readsClock?: boolean;
  /**
   * False if no record or message holds a time that was read. The length of a tick may then change
   * at a restart.
   */
  readonly storesTimes?: boolean;
  /**
   * Whether it stays correct if one node restarts from an old backup. Otherwise the runtime refuses
   * such a node.
   */
  readonly toleratesOldBackups?: boolean;
  /**
   * Why the client `node` must not be given this operation, or undefined if it is valid. The
   * message names the cause and any limit. The runtime asks before `Program.call`, so a refused
   * operation has no effect. It takes any value and never throws; impl/lib/validation/shape.ts
   * builds such functions. Without it, every operation is passed on.
   */
  validateOperation?(operation: unknown, node: NodeId): string | undefined;
  /** The same for `Program.input`. */
  validateInput?(input: unknown, node: NodeId): string | undefined;
}

/**
 * The action functions of a spec, named with a lower-case first letter. With `satisfies`, the
 * compiler reports a missing or misspelled action.
 *
 * @example
 * type Inputs = { SwitchOn: void; SwitchOff: void };
 * const actions = { switchOn, switchOff } satisfies Actions<Inputs, Lamp>;
 */
export type Actions<Inputs, State, E extends Effect = Effect> = {
  readonly [Name in keyof Inputs & string as Uncapitalize<Name>]: (
    state: State,
    input: Inputs[Name],
  ) => Step<State, E> | undefined;
};
