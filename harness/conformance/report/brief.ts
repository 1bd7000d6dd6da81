/** The report of a failure that fits one screen: what went wrong, the run, and the side at fault. */

import { clip, cut, paragraphs, summaryLines, summaryMax, wrap } from '../lib/text.ts';
import { blameSentence } from '../result/blame.ts';
import type { Failure } from '../result/result.ts';
import type { SoakFailure, SoakResult } from '../result/soak-result.ts';
import type { ProtocolResult } from '../result/verify-result.ts';
import { variationLines } from '../run/variation.ts';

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

/** The lines between the summary and the run. */
export function causeOf(failure: Failure): readonly string[] {
  return [...(failure.outline?.cause ?? []), ...variationLines(failure).map((line) => cut(line))];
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

export interface PartFailure {
  readonly part: 'replay' | 'refine' | 'drive' | 'fuzz' | 'soak';
  readonly failure: Failure | SoakFailure;
}

/** The failures of a verification's parts. Only the first is reported in full. */
export function failuresOf(
  result: Partial<Pick<ProtocolResult, PartFailure['part']>>,
): readonly PartFailure[] {
  const compared = (['replay', 'refine', 'drive', 'fuzz'] as const).flatMap((part) => {
    const failure = result[part]?.failure;
    return failure === undefined ? [] : [{ part, failure }];
  });
  const soaked = (result.soak === undefined ? [] : gravestFirst(result.soak)).map((failure) => ({
    part: 'soak' as const,
    failure,
  }));
  return [...compared, ...soaked];
}

/** A violated property comes before an exceeded bound, which is often only its symptom. */
export function gravestFirst({ failures, bounds }: SoakResult): readonly SoakFailure[] {
  const isBound = ({ name }: SoakFailure): number =>
    Number(bounds.some((bound) => bound.name === name));
  return failures.toSorted((a, b) => isBound(a) - isBound(b));
}

/** One line for the failure of a further part. */
export function furtherFailure({ part, failure }: PartFailure, first: PartFailure): string {
  const isSame = failure.name !== undefined && failure.name === first.failure.name;
  return isSame ? `${part} finds the same failure` : `${part} also fails: ${failure.summary}`;
}
