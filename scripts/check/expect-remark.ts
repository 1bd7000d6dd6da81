/** The remark for a single file whose comment `EXPECT` does not come true. */
import {
  type CheckResult,
  describeFinding,
  withExpectation,
} from '../../harness/conformance/api.ts';
import { validComment } from '../../harness/expect-comment.ts';

/**
 * A search without a verdict contradicts no comment. The exit code of a single file is TLC's, so
 * the remark says which command fails.
 */
export function remarksOnExpected(config: string, result: CheckResult): readonly string[] {
  const stated = validComment(config);
  if (stated === undefined || (result.verdict !== 'ok' && result.verdict !== 'violation'))
    return [];
  const unlessOk = result.verdict === 'ok' ? [] : [describeFinding(result)];
  const { differences = unlessOk } = withExpectation(result, stated.expected);
  if (differences.length === 0) return [];
  return [
    `the EXPECT comment does not come true: ${differences.join('; ')}. To let it decide the exit code, check the folder`,
  ];
}
