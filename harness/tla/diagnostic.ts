/**
 * The engine's error types, by cause: invalid source text, an undefined expression, or a bug in the
 * engine.
 */
import type { Span } from './syntax/ast.ts';

/**
 * An error in the source text. Diagnostics are data, so that one run can report all of them. Codes:
 * TLA1xx syntax, TLA2xx modules and names, TLA3xx levels and arities, TLA4xx unsupported, TLA5xx
 * warnings about assignments, CFG1xx configuration.
 */
export interface Diagnostic {
  readonly code: `TLA${number}` | `CFG${number}`;
  readonly message: string;
  readonly span: Span;
  /** A second line, such as similar names or the position of another definition. */
  readonly hint?: string;
  /**
   * TLC's exit code, if it is not the usual one. TLC detects some errors only during evaluation.
   */
  readonly exitCode?: number;
}

/**
 * Thrown when a specification or its configuration has syntax, name, level or configuration errors.
 * `diagnostics` lists all of them, each with a code, a message and a source position.
 */
export class DiagnosticError extends Error {
  override readonly name = 'DiagnosticError';
  readonly diagnostics: readonly Diagnostic[];
  constructor(diagnostics: readonly Diagnostic[]) {
    super(diagnostics.map((diagnostic) => `${diagnostic.code}: ${diagnostic.message}`).join('\n'));
    this.diagnostics = diagnostics;
  }
}

/** A duplicate name is detected twice: by the name check and by resolution. */
export function firstOfEachLine(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const seen = new Set<string>();
  return diagnostics.filter(({ code, span }) => {
    const key = `${code} ${span.file} ${span.line}`;
    if (code === 'TLA206' && seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

/** One frame of the operator call chain that led to an evaluation error, innermost first. */
export interface Frame {
  /** The operator's name and arguments. */
  readonly operator: string;
  readonly span: Span;
}

/**
 * An undefined expression, such as Head(<<>>). The runtime throws it without a position; the engine
 * then evaluates again, part by part, to find the position and the call chain.
 */
export class EvaluationError extends Error {
  override readonly name = 'EvaluationError';
  span: Span | undefined;
  frames: readonly Frame[] = [];
  constructor(message: string, span?: Span) {
    super(message);
    this.span = span;
  }
}

/** Malformed external data, such as a trace or a plain value. */
export class FormatError extends TypeError {
  override readonly name = 'FormatError';
}

/**
 * A built-in operator rejected its arguments. TLC has a different exit code for this than for other
 * errors.
 */
export class OperatorError extends EvaluationError {}

/** A set is infinite, or has too many elements to list. */
export class EnumerationError extends EvaluationError {}

/** A variable was read before it was assigned. */
export class UnassignedError extends EvaluationError {}

/** A state in which some variable has no value. */
export class IncompleteError extends EvaluationError {}

/** Marks code that runs only if the engine has a bug. */
export function unreachable(value: never): never {
  throw new Error(`unreachable: ${JSON.stringify(value)}`);
}

export const endlessMessage = 'the evaluation is nested too deeply (possibly infinite recursion)';

/** V8's messages for a string, array or table that exceeds its maximum size. */
const tooLarge = /^Invalid (string|array) length$|^(Map|Set) maximum size exceeded$/;

/**
 * Converts a caught error to an EvaluationError, including stack overflows and oversized values.
 * Rethrows errors that the specification did not cause. All code that runs a compiled program
 * catches through this.
 */
export function evaluationFailure(error: unknown): EvaluationError {
  if (error instanceof EvaluationError) return error;
  if (error instanceof RangeError && /call stack/i.test(error.message)) {
    return new EvaluationError(endlessMessage);
  }
  if (error instanceof RangeError && tooLarge.test(error.message))
    return new EvaluationError('a value is too large to store');
  throw error;
}

/** The result of an evaluation, or the EvaluationError that it throws. */
export function orError<T>(compute: () => T): T | EvaluationError {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError) return error;
    throw error;
  }
}
