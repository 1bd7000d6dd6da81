/** Says where a learner's code and the learner's module differ. */
import { foundLines } from '../../harness/conformance/explain/explain.ts';
import { sentence } from '../../harness/conformance/lib/text.ts';
import { summaryOf } from '../../harness/conformance/mapping/finding.ts';
import { UnmatchedError } from '../../harness/conformance/mapping/named-variables.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { checksOf, startRun } from '../../harness/conformance/run/run.ts';
import { stageOf } from '../../harness/conformance/run/stage.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import type { Outcome } from './check-edits.ts';
import { failingStop } from './playback.ts';
import { plainText } from './words.ts';

const valueRules =
  'A field that several nodes have is a function from all of them. An array is a sequence, and a Set is a set.';

/** The variables that have no field, or that start with another value than Init gives them. */
export function firstStateProblem(model: Model, configured: Spec): string | undefined {
  try {
    const { session } = stageOf(model, configured);
    const { found } = startRun(session, checksOf(model));
    if (found?.kind !== 'initial') return undefined;
    const differences = foundLines(session, found, () => undefined).map((line) => `${line}.`);
    return [sentence(summaryOf(found)), ...differences, valueRules].join(' ');
  } catch (error) {
    if (!(error instanceof UnmatchedError) || error.variables.length === 0) throw error;
    const names = error.variables.map(({ name }) => name).join(', ');
    return [
      `Your module has variables that no node has as a field: ${names}.`,
      'Add each to its class with the value that Init gives it, or rename one side.',
      ...error.variables.flatMap(({ hint }) => (hint === '' ? [] : sentence(hint))),
    ].join(' ');
  }
}

const adviceByEvent: Readonly<Record<string, string>> = {
  crash:
    'A crash takes the fields back to the last save. Save the lost change earlier, or give your module an action that forgets it.',
  restart:
    'This step runs onRestart. Change that method, or give your module an action that makes these changes and sends these messages.',
};

/** What the code did in the refused step, and how to go on. */
export function adviceOn(outcome: Outcome): Pick<Outcome, 'words' | 'detail'> {
  const { words, detail: cause, recording } = outcome;
  const stop = recording === undefined ? -1 : failingStop(recording);
  const last = recording?.timeline.kind === 'diagram' ? recording.timeline.rows[stop] : undefined;
  const advice =
    adviceByEvent[last?.type ?? ''] ?? 'Change the code, or the module if the step is right.';
  const changes = recording?.frames[stop]?.changes.flatMap(({ spec }) => spec.map(plainText)) ?? [];
  const heading = 'In this step, your code has made these changes:';
  const detail = [cause ?? [], heading, changes].flat().join('\n');
  return { words: `${words} ${advice}`, ...(changes.length > 0 && { detail }) };
}
