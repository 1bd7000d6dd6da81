/** The brief report of a failure: what went wrong, the run, and the side at fault. */

import { clip, cut, paragraphs, summaryLines, summaryMax, wrap } from '../lib/text.ts';
import { blameSentence } from '../result/blame.ts';
import type { Failure } from '../result/result.ts';
import type { SoakFailure } from '../result/soak-result.ts';
import { variationLines } from '../run/variation.ts';
import type { PartFailure } from './findings.ts';

const blameMax = 3;
/** The limit for a report that has no outline. */
const linesMax = 20;

export function briefReport(failure: Failure | SoakFailure): string {
  if ('report' in failure) return briefSoakReport(failure);
  const { summary, outline, story: reportText, guilty: blame } = failure;
  if (outline === undefined) {
    // Sentences are wrapped, and the rows of a table are cut.
    const lines = reportText
      .split('\n')
      .flatMap((line) => (line.includes('  ') ? line : wrap(line, summaryMax)));
    return clip(lines, linesMax).join('\n');
  }
  return paragraphs([
    [...summaryLines(summary), ...causeOf(failure)],
    outline.run,
    blame === undefined ? [] : wrap(blameSentence(blame), blameMax),
  ]);
}

/** The lines between the summary and the run. `advises`: with the advice on the model. */
export function causeOf(failure: Failure, { advises = true } = {}): readonly string[] {
  const { cause = [], advice = [] } = failure.outline ?? {};
  return [
    ...cause,
    ...(advises ? advice : []),
    ...variationLines(failure).map((line) => cut(line)),
  ];
}

/** The sections that explain the bound come before the faults, and the timeline is left out. */
function briefSoakReport({ report }: SoakFailure): string {
  const [[summary = '', ...run] = [], ...sections] = report
    .split('\n\n')
    .map((section) => section.split('\n'));
  const head = [...wrap(summary, summaryMax), ...run.map((line) => cut(line))];
  const shown = sections.filter(([title]) => title !== 'Timeline:' || sections.length === 1);
  const isFaults = ([title]: readonly string[]): number => Number(title === 'Faults:');
  const ordered = shown.toSorted((a, b) => isFaults(a) - isFaults(b));
  let left = linesMax - head.length;
  const clipped = ordered.map((lines, index) => {
    const own = clip(lines, Math.max(3, Math.floor(left / (ordered.length - index)) - 1));
    left -= own.length + 1;
    return own;
  });
  return paragraphs([head, ...clipped]);
}

/** One line for the failure of a further part. */
export function furtherFailure({ part, failure }: PartFailure, first: PartFailure): string {
  const isSame = failure.name !== undefined && failure.name === first.failure.name;
  return isSame ? `${part} finds the same failure` : `${part} also fails: ${failure.summary}`;
}
