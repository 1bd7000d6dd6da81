/**
 * The option `knownFailures`. The search goes on after such a failure, but a check that has had one
 * is never `ok`.
 */
import { type Doubt, unknown } from '../finding.ts';
import type { Trial } from './trial.ts';

/**
 * Turns a violation that matches into a doubt. The run for a report keeps its violation, whose text
 * has further lines.
 */
export function withoutKnown(trial: Trial, pattern: RegExp | undefined): Trial {
  const { recording, finding } = trial;
  if (pattern === undefined || finding?.verdict !== 'violation' || recording.isDetailed)
    return trial;
  const text = finding.explain();
  if (text.search(pattern) < 0) return trial;
  recording.doubt ??= skipped(text);
  return { ...trial, finding: undefined };
}

function skipped(text: string): Doubt {
  return unknown(
    'known failure',
    'known-failures',
    `The only failures match knownFailures. Each ended its run, and may hide another. The first was:\n\n${text}`,
  );
}
