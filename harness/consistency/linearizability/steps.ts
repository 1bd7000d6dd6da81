/**
 * Applies an object to the operations of one partition. States are interned as integers, and each
 * application is counted.
 */
import type { Budget } from '../budget.ts';
import { ContentNumbers } from '../content-numbers.ts';
import type { Answer, History, SequentialObject } from '../history.ts';
import { PairTable } from '../pair-table.ts';
import { isSameAnswer } from '../plain.ts';
import type { Timeline } from './timeline.ts';

// biome-ignore lint/suspicious/noExplicitAny: a checker is handed objects of every kind and never looks inside a state.
export type AnyObject = SequentialObject<any, any, any>;

/** The result of `move` for an operation that is not allowed. */
export const nowhere = -1;

export class Steps {
  readonly #history: History;
  readonly #line: Timeline;
  readonly #object: AnyObject;
  readonly #budget: Budget;
  readonly #keyOf: (state: unknown) => string;
  readonly #states: unknown[] = [];
  readonly #ids = new Map<string, number>();
  /** 1 for operations that the object declares read-only. */
  readonly isRead: Uint8Array;
  readonly #kinds: Int32Array;
  /** Kind ids in order of first appearance, keyed by the interned content of the operation. */
  readonly #kindIds = new Map<number, number>();
  readonly #contents: ContentNumbers;
  readonly #moves: PairTable;
  readonly #several: (readonly number[])[] = [];
  readonly #lost = new PairTable();

  constructor(history: History, line: Timeline, object: AnyObject, budget: Budget) {
    this.#history = history;
    this.#line = line;
    this.#object = object;
    this.#budget = budget;
    this.#keyOf = object.keyFor?.(history) ?? ((state) => object.key(state));
    this.isRead = new Uint8Array(line.source.length);
    for (let operation = 0; operation < line.source.length; operation++) {
      const { input, output, outcome } = history[line.source[operation]!]!;
      if (outcome === 'ok' && object.isRead?.(input, output) === true) this.isRead[operation] = 1;
    }
    this.#kinds = new Int32Array(line.source.length).fill(-1);
    this.#contents = new ContentNumbers(line.source.length >> 1);
    this.#moves = new PairTable(line.source.length >> 1);
    this.#intern(object.initial);
  }

  /** The state's number; the initial state's is 0. */
  #intern(state: unknown): number {
    const key = this.#keyOf(state);
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    this.#ids.set(key, this.#states.length);
    return this.#states.push(state) - 1;
  }

  stateOf(id: number): unknown {
    return this.#states[id];
  }

  /**
   * The successor for the operation with its observed output: a state, `nowhere`, or a number below
   * `nowhere` for which `several` lists the states. Also `nowhere` if the budget is exhausted.
   * Results are memoized by state and kind of operation, because most of a search repeats a few
   * transitions in different orders.
   */
  move(operation: number, from: number): number {
    if (!this.#budget.spend()) return nowhere;
    const kind = this.kind(operation);
    const known = this.#moves.get(from, kind);
    if (known !== undefined) return known;
    const found = this.#apply(operation, from);
    this.#moves.set(from, kind, found);
    return found;
  }

  several(move: number): readonly number[] {
    return this.#several[nowhere - 1 - move]!;
  }

  #apply(operation: number, from: number): number {
    const state = this.#states[from];
    const observed = this.#history[this.#line.source[operation]!]!;
    const { input, output, outcome } = observed;
    const answers: readonly Answer<unknown, unknown>[] = this.#object.apply(state, input, observed);
    if (answers.length === 1) {
      const only = answers[0]!;
      if (outcome === 'ok' && !isSameAnswer(only.output, output)) return nowhere;
      return only.state === state ? from : this.#intern(only.state);
    }
    const fitting = answers.filter((a) => outcome !== 'ok' || isSameAnswer(a.output, output));
    const states = [...new Set(fitting.map((a) => this.#intern(a.state)))];
    if (states.length < 2) return states[0] ?? nowhere;
    return nowhere - this.#several.push(states);
  }

  /**
   * Whether, according to the object's `growth`, this read cannot return its output from this state
   * on without a reset.
   */
  isLost(operation: number, state: number): boolean {
    const kind = this.kind(operation);
    const known = this.#lost.get(state, kind);
    if (known !== undefined) return known === 1;
    const { input, output } = this.#history[this.#line.source[operation]!]!;
    const lost = this.#object.growth!.excludes(this.#states[state], input, output);
    this.#lost.set(state, kind, lost ? 1 : 0);
    return lost;
  }

  /**
   * Whether the read returns its output in this state. Throws TypeError if the object contradicts
   * its `isRead`.
   */
  reads(operation: number, state: number): boolean {
    const next = this.move(operation, state);
    if (next === nowhere) return false;
    if (next === state) return true;
    const { input, output } = this.#history[this.#line.source[operation]!]!;
    const text = this.#object.describe(input, output, 'ok');
    throw new TypeError(`${this.#object.name}: isRead(${text}) is true, yet it changed the state`);
  }

  /**
   * Operations of one kind differ only in their times, and are interchangeable while they are open.
   */
  kind(operation: number): number {
    const known = this.#kinds[operation]!;
    if (known >= 0) return known;
    const { input, output, outcome } = this.#history[this.#line.source[operation]!]!;
    const tag = outcome === 'ok' ? this.#line.optional[operation]! : 2;
    const contents = this.#contents;
    const key = contents.pair(contents.pair(contents.of(input), contents.of(output)), tag);
    const kind = this.#kindIds.get(key) ?? this.#kindIds.size;
    this.#kindIds.set(key, kind);
    this.#kinds[operation] = kind;
    return kind;
  }
}

/**
 * The same object with another initial state. Methods are forwarded, because the object may have
 * private fields.
 */
export function startingFrom(object: AnyObject, initial: unknown): AnyObject {
  return {
    name: object.name,
    initial,
    apply: (state, input, observed) => object.apply(state, input, observed),
    key: (state) => object.key(state),
    describe: (input, output, outcome) => object.describe(input, output, outcome),
    ...(object.keyFor && { keyFor: (history) => object.keyFor!(history) }),
    ...(object.partition && { partition: (input) => object.partition!(input) }),
    ...(object.isRead && { isRead: (input, output) => object.isRead!(input, output) }),
    ...(object.growth && { growth: object.growth }),
    ...(object.asRegister && { asRegister: (input, output) => object.asRegister!(input, output) }),
  };
}
