/**
 * The harm of a bug that breaks no guarantee: in its demonstration, one of the lesson's costs is
 * higher than with the correct code.
 */

import { callModel } from '../../harness/conformance/mapping/dictionary.ts';
import type { Finding } from '../../harness/conformance/mapping/finding.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { Run } from '../../harness/conformance/run/run.ts';

const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0);

/**
 * The first such cost, at the last step that adds to it. Each version of the code is measured by
 * its own model.
 */
export function higherCost(
  faulty: readonly [Model, Run],
  correct: readonly [Model, Run],
): { readonly index: number; readonly kind: 'cost'; readonly found: Finding } | undefined {
  for (const name of Object.keys(correct[0].lesson?.costs ?? {})) {
    const [actual = [], needed = []] = [faulty, correct].map(([{ lesson }, { steps }]) =>
      callModel('lesson.costs', () => steps.map((step) => Number(lesson?.costs?.[name]?.(step)))),
    );
    if (sum(actual) <= sum(needed)) continue;
    const message = `${name}: ${sum(actual)} instead of ${sum(needed)}`;
    return {
      index: actual.findLastIndex((each) => each > 0),
      kind: 'cost',
      found: { kind: 'scenario', name, class: `cost|${name}`, message },
    };
  }
  return undefined;
}
