/**
 * The interface of modules implemented in TypeScript: a name, the extended modules, and operators
 * by canonical ASCII name. An operator takes values, or functions for its operator parameters, and
 * returns a value.
 */
import { EvaluationError, OperatorError } from '../diagnostic.ts';
import { show } from '../values/print.ts';
import { Tag, type Value } from '../values/value.ts';

/** An operator passed as an argument: `LAMBDA x : ...`, `<`, a definition's name. */
export type Operator = (...args: Value[]) => Value;

export interface Native {
  /** Number of parameters; 0 for a constant such as Nat. */
  readonly arity: number;
  /**
   * The arity of each parameter: 0 for a value, n for an operator of n arguments. All 0 if absent.
   */
  readonly parameters?: readonly number[];
  /**
   * Positions of arguments that its definition in TLA+ does not mention: `PrintT(out) == TRUE` is
   * constant, whatever is printed.
   */
  readonly unmentioned?: readonly number[];
  /** Its arguments are not computed. */
  readonly isDeferred?: true;
  /** Set for an unsupported operator: the reason given when it is evaluated. */
  readonly refusal?: string;
  /** Replaces `apply` where the formula reads the next state. */
  readonly applyNext?: Operator;
  // biome-ignore lint/suspicious/noExplicitAny: parameters are values or operators, as `parameters` says.
  readonly apply: (...args: any) => Value;
}

export interface NativeModule {
  readonly name: string;
  /** Modules whose operators a module that extends this one gets too. */
  readonly extends: readonly string[];
  readonly operators: Readonly<Record<string, Native>>;
}

export function constant(make: () => Value): Native {
  return { arity: 0, apply: make };
}

export function unary(apply: (a: Value) => Value): Native {
  return { arity: 1, apply };
}

export function binary(apply: (a: Value, b: Value) => Value): Native {
  return { arity: 2, apply };
}

export function ternary(apply: (a: Value, b: Value, c: Value) => Value): Native {
  return { arity: 3, apply };
}

/** An operator some of whose parameters are operators; `parameters` has the arity of each. */
export function higherOrder(
  parameters: readonly number[],
  // biome-ignore lint/suspicious/noExplicitAny: see Native.
  apply: (...args: any) => Value,
): Native {
  return { arity: parameters.length, parameters, apply };
}

/**
 * An unsupported operator. A module that mentions it loads, but evaluating it is an error that
 * names it.
 */
export function refused(name: string, parameters: readonly number[], refusal: string): Native {
  const apply = (): never => {
    throw new EvaluationError(`${name} is not supported: ${refusal}`);
  };
  return { arity: parameters.length, parameters, refusal, apply };
}

export function asText(value: Value, operator: string, which: string): string {
  if (typeof value === 'object' && value.tag === Tag.str) return value.text;
  throw wrongArgument(which, operator, 'a string', value);
}

/**
 * TLC's message for an argument of the wrong type. `which` is `first argument`, `argument` and so
 * on.
 */
export function wrongArgument(
  which: string,
  operator: string,
  expected: string,
  value: Value,
): OperatorError {
  return new OperatorError(
    `The ${which} of ${operator} should be ${expected}, but instead it is:\n${show(value)}`,
  );
}

/** Checks that an operator argument returned a Boolean. */
export function asBoolean(value: Value, operator: string, which = 'second argument'): boolean {
  if (typeof value === 'boolean') return value;
  throw wrongArgument(which, operator, 'a boolean-valued operator', value);
}
