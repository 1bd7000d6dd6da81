/** The remark for a single file whose comment `EXPECT` does not come true. */
import {
  type CheckResult,
  describeFinding,
  withExpectation,
} from '../../harness/conformance/api.ts';
import { expectComment } from '../../harness/expect-comment.ts';
import { ProjectFileError } from '../../harness/project-file-error.ts';

/**
 * A search without a verdict contradicts no comment. The exit code of a single file is TLC's, so
 * the remark says which command fails.
 */
export function remarksOnExpected(
  { text, file }: { readonly text: string; readonly file: string },
  result: CheckResult,
): readonly string[] {
  if (result.verdict !== 'ok' && result.verdict !== 'violation') return [];
  try {
    const stated = expectComment(text, file, true);
    if (stated === undefined) return [];
    const unlessOk = result.verdict === 'ok' ? [] : [describeFinding(result)];
    const { differences = unlessOk } = withExpectation(result, stated.expected);
    if (differences.length === 0) return [];
    return [
      `the EXPECT comment does not come true: ${differences.join('; ')}. To let it decide the exit code, check the folder`,
    ];
  } catch (error) {
    // The comment may be meant for a script of the user's.
    if (error instanceof ProjectFileError) return [];
    throw error;
  }
}
