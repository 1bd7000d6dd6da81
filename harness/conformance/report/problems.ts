/** Summarises a failed verification as one text, for use as an assertion message in a test. */

import { survives } from '../mutants/outdated.ts';
import { describeFinding, isAsExpected } from '../result/expectation.ts';
import type { AutomaticResult } from '../result/mutants-result.ts';
import type { ProtocolResult } from '../result/verify-result.ts';

/**
 * Describes every problem of a verification: unexpected check results, failure reports, missed minimums and surviving
 * mutants.
 *
 * @param result The result of `verify`.
 * @returns The problems, separated by blank lines. Empty if the verdict is `ok`.
 * @example
 * expect(problemsOf(await verify(model, project))).toBe('');
 */
export function problemsOf({
  check,
  replay,
  fuzz,
  refine,
  drive,
  soak,
  mutants,
  omitted = [],
}: ProtocolResult): string {
  const checks = check
    .filter((result) => !isAsExpected(result))
    .map((result) => {
      const why = result.differences?.join('; ') ?? describeFinding(result);
      return [`${result.config}: ${why}`, result.error ?? result.story ?? ''].join('\n').trim();
    });
  const failures = [replay.failure, refine.failure, drive?.failure, fuzz?.failure].flatMap(
    (failure) => failure?.story ?? [],
  );
  const survivors = mutants.mutants.filter(survives).map(({ name, code, spec }) => {
    const why = code?.error ?? spec?.error;
    return `survived: ${name}${why === undefined ? '' : `: ${why}`}`;
  });
  const none =
    mutants.total === 0 && !omitted.includes('mutants')
      ? ['the model has no mutants, so nothing shows that its checks can find a bug']
      : [];
  const automatic = mutants.automatic === undefined ? [] : ofAutomatic(mutants.automatic);
  const unfinished =
    refine.verdict === 'unknown' ? ['refine stopped before it had explored every world'] : [];
  return [
    ...checks,
    ...failures,
    ...replay.shortfalls,
    ...(fuzz?.shortfalls ?? []),
    ...(soak?.failures.map(({ report }) => report) ?? []),
    ...(soak?.shortfalls ?? []),
    ...unfinished,
    ...none,
    ...survivors,
    ...automatic,
  ].join('\n\n');
}

function ofAutomatic({ verdict, mutants, failure }: AutomaticResult): readonly string[] {
  if (verdict === 'ok') return [];
  if (failure !== undefined) return [`the unmutated code fails: ${failure.summary}`];
  return mutants.flatMap(({ key, status, reason = '' }) => {
    if (status === 'survived') return [`survived: ${key}: ${reason}`];
    return status === 'stillborn' ? [`does not compile: ${key}: ${reason}`] : [];
  });
}
