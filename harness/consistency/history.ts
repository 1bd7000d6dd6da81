/**
 * Histories: the operations that clients observed, and the sequential specifications that they are
 * checked against. Positions are any increasing numbers (event counts, nanoseconds). An operation
 * precedes another if it returned before the other was invoked. A history is never modified.
 */

/**
 * The outcomes of an operation, as in Jepsen. `ok`: it took effect between invocation and return,
 * with this output. `fail`: it did not take effect. `info`: it is indeterminate, and may take
 * effect at any time after its invocation, or never.
 */
export type OutcomeType = 'ok' | 'fail' | 'info';

/** The location of an operation or transaction in its source file. No verdict depends on it. */
export interface Origin {
  /** Set if the history was read from several files. */
  readonly file?: string;
  /**
   * Counted from 1. In a file of events, the line of the completion, or of the invocation if there
   * is none.
   */
  readonly line?: number;
  /**
   * The time on that line: `invoke`, or Jepsen's `:time`. It is a string if a number would round
   * it.
   */
  readonly time?: number | string | undefined;
}

/**
 * One client operation: its invocation and its completion. `invoke` and `return` are positions in
 * time. The operations of one `process` must not overlap.
 *
 * @example
 * {
 *   process: 'c1', input: { type: 'get', key: 'x' },
 *   invoke: 3, return: 7, outcome: 'ok', output: 1
 * }
 */
export interface Operation<Input = unknown, Output = unknown> extends Origin {
  readonly process: string;
  readonly input: Input;
  readonly invoke: number;
  readonly outcome: OutcomeType;
  /** `Infinity` for `info`. */
  readonly return: number;
  /** Absent unless `ok`. */
  readonly output?: Output;
  /**
   * Marks a read that was made after the system had time to converge. If a history has such reads,
   * only they decide eventual consistency.
   */
  readonly isFinal?: boolean;
}

/** The operations of a concurrent execution, in any order. */
export type History<Input = unknown, Output = unknown> = readonly Operation<Input, Output>[];

/** One possible result of an operation: the next state and the output. */
export interface Answer<State, Output> {
  readonly state: State;
  readonly output: Output;
}

/** How an operation of a history ended. */
export type Observed = Pick<Operation, 'outcome' | 'output'>;

/** An operation viewed as a register access. `value` is the value written or read. */
export interface RegisterAccess {
  readonly type: 'read' | 'write';
  readonly value: unknown;
}

/**
 * An operation viewed as a collection access. A removal has no `value` if the removed element is
 * unknown.
 */
export type CollectionAccess =
  | { readonly type: 'insert'; readonly value: unknown }
  | { readonly type: 'remove'; readonly value?: unknown }
  /** A read of all elements. */
  | { readonly type: 'all'; readonly values: readonly unknown[] }
  /** A removal that found the collection empty. */
  | { readonly type: 'empty' }
  /** A set element was observed to be present or absent, without a change. */
  | { readonly type: 'present' | 'absent' };

/**
 * The kind of collection that an object (or each of its partitions) is. A `set` partition has one
 * element, a `snapshot-set` many.
 */
export interface CollectionHint<State = unknown, Input = unknown, Output = unknown> {
  readonly kind: 'queue' | 'stack' | 'priority-queue' | 'set' | 'snapshot-set';
  isEmpty(state: State): boolean;
  /**
   * `output` is absent if it is unknown. Returns `undefined` if the operation or its output fits no
   * `CollectionAccess`.
   */
  access(input: Input, output: Output | undefined): CollectionAccess | undefined;
}

export interface Growth<State, Input, Output> {
  excludes(state: State, input: Input, output: Output): boolean;
  resets(input: Input): boolean;
}

/** Amounts by name, such as the balances of a bank. An absent name stands for 0. */
export type Amounts = Readonly<Record<string, number>>;

/** Describes an object whose state is a few amounts, to which updates add. */
export interface Additive<State, Input, Output> {
  /** `undefined` for a state that stands for several, such as a bank before its first read. */
  amounts(state: State): Amounts | undefined;
  /**
   * What the operation adds if it takes effect; it changes one amount, or moves a sum from one to
   * another. `output` may be unknown.
   */
  adds(input: Input, output: Output | undefined): Amounts;
  /** The whole state before the operation, if its output shows it. */
  shows(input: Input, output: Output): Amounts | undefined;
}

/** An operation whose output no linearization explains. Indices refer to the given history. */
export interface Impossible {
  readonly operation: number;
  /** Completes "the operation is ...": `stale`, `a lost update`. Default `impossible`. */
  readonly anomaly?: string;
  /** The reason, such as `no operation wrote 12`. */
  readonly why: string;
  /** A sentence on the extent of the damage: `434 of 493 acknowledged elements are lost.` */
  readonly extent?: string | undefined;
  /** Other operations whose outputs are wrong only in combination with this one's. */
  readonly together?: readonly number[];
  /** Other operations that the reason mentions. */
  readonly others?: readonly number[];
  /**
   * An initial state that would explain the output: a phrase such as
   * `the register held it initially`, and the value.
   */
  readonly initially?: { readonly what: string; readonly value: unknown };
}

/**
 * The sequential specification that a history is checked against (a model, in Knossos and
 * Porcupine). `apply` returns every possible result of an operation; a deterministic object returns
 * one. Outputs are plain data and are compared by content. The optional members only make checking
 * faster or explanations better.
 *
 * @example
 * const sum: SequentialObject<number, number, number> = {
 *   name: 'sum',
 *   initial: 0,
 *   apply: (state, amount) => [{ state: state + amount, output: state + amount }],
 *   key: String,
 *   describe: (amount, output) => `add ${amount} -> ${output}`,
 * };
 */
export interface SequentialObject<State = unknown, Input = unknown, Output = unknown> {
  /** The name in reports. */
  readonly name: string;
  /** The state before the first operation. */
  readonly initial: State;
  /**
   * All possible results of `input` in `state`. The checker passes `observed`, so an object with
   * too many results to list (any larger token) can return only the relevant ones. Other objects
   * ignore it.
   */
  apply(state: State, input: Input, observed?: Observed): readonly Answer<State, Output>[];
  /** A canonical string for the state: equal states have equal keys. */
  key(state: State): string;
  /**
   * A coarser `key` for the search of one history. Two states may share it if, in any order of the
   * history's operations, the same observed outputs fit both. Orders of indeterminate operations
   * that no client can tell apart then count once.
   * @internal
   */
  keyFor?(history: History<Input, Output>): SequentialObject<State, Input, Output>['key'];
  /**
   * Operations of different partitions never interact (locality, Herlihy and Wing 1990); default:
   * one partition.
   */
  partition?(input: Input): string;
  /**
   * Whether an operation with this output is read-only in every state in which it can return that
   * output (a get, a compare-and-set that returned false). This speeds up the search. The checker
   * throws TypeError if the object contradicts it.
   */
  isRead?(input: Input, output: Output): boolean;
  /**
   * A pruning hint for objects that only grow (an appended string, a log). If `excludes` is true of
   * a state and a read's output, the read cannot return that output in any later state, unless an
   * operation that `resets` intervenes.
   * @internal
   */
  readonly growth?: Growth<State, Input, Output>;
  /**
   * The operation as a plain read or write of its partition's register, which enables the
   * log-linear algorithm. `output` is absent if it is unknown. Returns `undefined` for other
   * operations, and for a write with an invalid output.
   * @internal
   */
  asRegister?(input: Input, output: Output | undefined): RegisterAccess | undefined;
  /**
   * Declares the object a collection, which enables log-linear algorithms if every value is
   * inserted once.
   * @internal
   */
  readonly collection?: CollectionHint<State, Input, Output>;
  /**
   * Lets the search go from read to read, which copes with many indeterminate updates.
   * @internal
   */
  readonly additive?: Additive<State, Input, Output>;
  /**
   * A quick check of one partition before the search, for an operation that is wrong in every
   * order. It need not find every such operation, but must never report a correct one, even with
   * indeterminate operations. `initial` is the object's initial state.
   * @internal
   */
  impossible?(history: History<Input, Output>, initial: State): Impossible | undefined;
  /**
   * Like `impossible`, but called only after no linearization was found, so it costs a correct
   * history nothing. It names common anomalies such as a stale read, and must be just as certain.
   * `stuck` is the operation that no partial linearization got past; it is absent if the budget ran
   * out.
   * @internal
   */
  diagnose?(
    history: History<Input, Output>,
    initial: State,
    stuck?: number,
  ): Impossible | undefined;
  /** Formats an operation for reports: `put x 1`, `get x -> 1`. */
  describe(input: Input, output: Output | undefined, outcome: OutcomeType): string;
}
