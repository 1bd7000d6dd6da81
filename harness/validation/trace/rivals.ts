/** No verdict rests on a guess: it is `unknown` if another reading of the input would change it. */

import type { Rival, Trace } from './trace.ts';
import type { ValidateResult } from './validate-result.ts';

export type Outcome = Pick<ValidateResult, 'verdict'> & Partial<ValidateResult>;

/** Repeats the search for each rival, until one disagrees. */
export function againstRivals(
  outcome: Outcome,
  rivals: readonly Rival[],
  run: (trace: Trace) => Outcome,
): Outcome {
  const { verdict } = outcome;
  if (verdict !== 'ok' && verdict !== 'violation') return outcome;
  let result = outcome;
  for (const { reading, hint, against, isRemark, trace } of rivals) {
    const other: Trace | undefined =
      against === undefined || against === verdict ? trace() : undefined;
    const found: Outcome | undefined = other && run(other);
    if (found === undefined || found.verdict === verdict) continue;
    const text = `the verdict is ${verdict} as read, but ${found.verdict} if ${reading}: ${hint}`;
    if (isRemark !== true)
      return doubted({ ...(found.failure && { failure: found.failure }), ...result }, text);
    result = withRemark(result, text);
  }
  return result;
}

export function doubted<Result extends Outcome>(
  { failure, ...rest }: Result,
  error: string,
): Omit<Result, 'failure'> {
  return { ...rest, verdict: 'unknown', error, ...(failure && { suspect: failure }) };
}

export function withRemark<Result extends Outcome>(outcome: Result, remark: string): Result {
  return { ...outcome, remarks: [...(outcome.remarks ?? []), remark] };
}
