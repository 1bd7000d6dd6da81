/** A run together with its verdict, and whether two runs are the same. */
import { contentKey } from '../../harness/consistency/plain.ts';
import { type Doubt, type Finding, unknown } from '../finding.ts';
import type { Chooser, Program, Step } from '../run/events.ts';
import type { Recording } from '../run/recording.ts';

export interface Trial {
  readonly program: Program;
  readonly recording: Recording;
  readonly finding: Finding | undefined;
}

/** Makes one run and checks it. */
export type Attempt = (program: Program, chooser: Chooser, isDetailed?: boolean) => Promise<Trial>;

/** The steps that repeat a run. */
export function planOf({ steps, planLength }: Recording): readonly Step[] {
  return steps.slice(0, planLength);
}

export function isSameViolation({ finding }: Trial, { finding: first }: Trial): boolean {
  return (
    finding?.verdict === 'violation' &&
    finding.kind === first?.kind &&
    finding.origin === first.origin
  );
}

/** Everything that two runs of the same calls and plan must agree on. */
export function fingerprint({
  recording: { steps, history, hasGeneratedResults },
  finding,
}: Trial): string {
  return contentKey([
    finding?.kind,
    steps,
    history.map(({ outcome, output }) => [outcome, hasGeneratedResults || output]),
  ]);
}

export const leakQuestion = 'Is state kept outside of create, such as in a module or on a server?';
export const notRepeatable = unknown(
  'not repeatable',
  'not-repeatable',
  `The same calls and schedule gave a different run. ${leakQuestion}`,
);

/** A server's random UUIDs differ in every run, and are rarely the cause. */
const withoutIds = (text: string): string => text.replace(/[\da-f]{8}-[\da-f-]{4,}/g, '');

/** `notRepeatable`, with the first rows that differ. */
export function differenceOf(one: Trial, other: Trial): Doubt {
  if (other.finding?.verdict === 'unknown' && other.recording.isOverruled) return other.finding;
  const [first = [], second = []] = [one, other].map(({ recording }) => [
    ...recording.rows.map((row) => row.text().trim()),
    'the end',
  ]);
  const at = first.findIndex((text, index) => withoutIds(text) !== withoutIds(second[index] ?? ''));
  if (at < 0) return notRepeatable;
  return unknown(
    notRepeatable.kind,
    'not-repeatable',
    `${notRepeatable.explain()}\nThe first difference:\n  ${first[at]}\n  ${second[at]}`,
  );
}
