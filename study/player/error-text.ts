/** An error in a reader's specification as text, with its position. */
import { describeDiagnostics } from '../../harness/tla/describe-diagnostics.ts';
import { DiagnosticError, EvaluationError } from '../../harness/tla/diagnostic.ts';
import type { Violation } from '../../harness/tla/explore/violation.ts';
import { describeError } from '../../harness/tla/report.ts';
import type { Specification } from '../../harness/tla/specification.ts';
import type { ProtocolData } from './data.ts';
import { sentence } from './words.ts';

/** An evaluation error, with what to write if it is one of the usual slips. */
function withAdvice(message: string): string {
  const [, names] = /not completely specified: (.*) ha(?:s|ve) no value/.exec(message) ?? [];
  const [, name] = /reads (\w+)' before it has a value/.exec(message) ?? [];
  const advice = names
    ? `Every branch of an action must give each variable its next value. Write ${names.split(',')[0]}' = ..., or /\\ UNCHANGED ${names.includes(',') ? `<<${names}>>` : names}`
    : name &&
      `Move that line up. To change one entry of a function, write ${name}' = [${name} EXCEPT ![key] = value]`;
  return [sentence(message), advice].filter(Boolean).join('.\n');
}

export function evaluationText(spec: Specification, { message, error }: Violation): string {
  return [withAdvice(message), ...(error ? describeError(spec, error) : [])].join('\n');
}

export function thrownText(data: ProtocolData, error: unknown): string {
  if (error instanceof EvaluationError) return withAdvice(error.message);
  if (!(error instanceof DiagnosticError)) return String(error);
  const texts = new Map(data.texts);
  return describeDiagnostics(error.diagnostics, (path) => texts.get(path));
}
