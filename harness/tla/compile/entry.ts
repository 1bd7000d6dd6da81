/**
 * The entry points of a compiled program: formulas to evaluate, and their context in the
 * specification.
 */
import type { Argument, Definition, Expr, LetDefinition, Local } from '../semantics/ir.ts';
import type { Value } from '../values/value.ts';
import type { Reading } from './context.ts';

/** An entry point. Each becomes one function, in the order given. */
export type Entry =
  /** A value. Its free locals become parameters. */
  | {
      readonly kind: 'value' | 'predicate';
      readonly expr: Expr;
      readonly reading: Reading;
      readonly parameters: readonly Local[];
      /** The bindings that enclose the expression, outermost first. */
      readonly around?: readonly Surrounding[];
    }
  /**
   * Successors of the current state (or initial states): `sink(label)` is called with the next
   * state in place.
   */
  | {
      readonly kind: 'action';
      readonly expr: Expr;
      readonly parameters: readonly Local[];
      readonly initial: boolean;
      readonly name: Definition | undefined;
      readonly around?: readonly Surrounding[];
      /** Only evaluate the action: the next state is ignored and may be incomplete. */
      readonly partial?: boolean;
    };

/** One enclosing binding, so that a subexpression can be evaluated on its own. */
export type Surrounding =
  | { readonly kind: 'value'; readonly local: Local; readonly value: Value }
  | {
      readonly kind: 'arguments';
      readonly parameters: readonly Local[];
      readonly args: readonly Argument[];
    }
  | { readonly kind: 'let'; readonly definitions: readonly LetDefinition[] };
