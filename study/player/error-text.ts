/** An error in a reader's specification as text, with its position. */
import { describeDiagnostics } from '../../harness/tla/describe-diagnostics.ts';
import { DiagnosticError, EvaluationError } from '../../harness/tla/diagnostic.ts';
import type { Violation } from '../../harness/tla/explore/violation.ts';
import { describeError } from '../../harness/tla/report.ts';
import type { Specification } from '../../harness/tla/specification.ts';
import { evaluationAdvice } from '../../harness/tla/syntax/javascript-advice.ts';
import type { ProtocolData } from './data.ts';
import { sentence } from './words.ts';

export function evaluationText(
  spec: Specification,
  { message, error, bindings }: Violation,
): string {
  return [sentence(message), ...(error ? describeError(spec, error, bindings) : [])].join('\n');
}

export function thrownText(data: ProtocolData, error: unknown): string {
  const texts = new Map(data.texts);
  if (error instanceof EvaluationError)
    return [error.message, evaluationAdvice(error, texts) ?? []].flat().map(sentence).join('\n');
  if (!(error instanceof DiagnosticError)) return String(error);
  return describeDiagnostics(error.diagnostics, (path) => texts.get(path));
}
