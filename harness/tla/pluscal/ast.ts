/**
 * The syntax tree of a PlusCal algorithm. Expressions stay lists of tokens, because the translation
 * keeps their text.
 */
import { inAscii } from './tokens.ts';

/** A token with its position in the module, from 1. */
export interface Word {
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** For a parameter of an expanded macro: the expression that replaces it. */
  readonly argument?: Expression;
}

export type Expression = readonly Word[];

/** `x = e` or `x \in e`. */
export interface Binding {
  readonly name: Word;
  readonly isMember: boolean;
  readonly value: Expression;
}

export interface Assignment {
  readonly variable: Word;
  /** Such as `[i].next`. A macro and its argument each contribute a piece. */
  readonly paths: readonly Expression[];
  readonly value: Expression;
}

export interface Label {
  readonly name: string;
  readonly fairness?: '+' | '-' | undefined;
}

export type Command =
  | { readonly kind: 'assign'; readonly assignments: readonly Assignment[] }
  | { readonly kind: 'if' | 'while' | 'await' | 'print' | 'assert'; readonly value: Expression }
  | { readonly kind: 'with'; readonly binding: Binding }
  | { readonly kind: 'call' | 'macro'; readonly name: Word; readonly args: readonly Expression[] }
  | { readonly kind: 'goto'; readonly target: Word }
  | { readonly kind: 'either' | 'skip' | 'return' };

export type Statement = Command & {
  readonly at: Word;
  /** The branches of `if` and `either`, or the body of `while` and `with`. */
  readonly blocks: readonly Block[];
  /** The macro call that the statement comes from. */
  readonly calledAt?: Word;
  label?: Label | undefined;
};

export type Block = readonly Statement[];

export type Fairness = 'WF' | 'SF';

/** A macro, a procedure, a process, or the body of an algorithm without processes. */
export interface Routine {
  readonly kind: 'macro' | 'procedure' | 'process' | 'main';
  readonly at: Word;
  readonly name: string;
  readonly parameters: readonly Binding[];
  readonly variables: readonly Binding[];
  readonly body: Block;
  /** The identifier of a process, or the set of them. */
  readonly id?: Binding;
  readonly fairness?: Fairness | undefined;
}

export interface Program {
  readonly at: Word;
  readonly isFair: boolean;
  readonly variables: readonly Binding[];
  readonly definitions: Expression;
  readonly routines: readonly Routine[];
  /** The target of each `goto` in the text, except those that continue a call. */
  readonly jumps: readonly string[];
}

/** The value of a variable that is declared without one. */
export const defaultValue = 'defaultInitValue';

/** The translation's indentation grows with the nesting, and so its size with the square. */
export const nestingMax = 300;

export class PlusCalError extends Error {
  override readonly name = 'PlusCalError';
  readonly at: Word;
  constructor(message: string, at: Word) {
    super(message);
    this.at = at;
  }
}

/** All statements at any depth, in the order of the text. */
export function statementsIn(block: Block, into: Statement[] = []): Statement[] {
  for (const statement of block) {
    into.push(statement);
    for (const inner of statement.blocks) statementsIn(inner, into);
  }
  return into;
}

/**
 * Whether the word at this index names a record field, and so is neither a variable nor a
 * parameter.
 */
export function isField(expression: Expression, index: number): boolean {
  const before = expression[index - 1]?.text;
  const after = inAscii(expression[index + 1]?.text ?? '');
  return (
    before === '.' || ((before === '[' || before === ',') && (after === ':' || after === '|->'))
  );
}
