/** The model checker's verdict on a lab's invariant or module, in the words of the lab. */
import { modelCheck, type Outcome } from './check-edits.ts';
import type { Player } from './player.ts';

/** The checks prefix their names, so that the learner may use any. Readers need not see that. */
export function withoutPrefixes<T>(shown: T): T {
  const strip = (field: string, value: unknown): unknown =>
    typeof value === 'string' && field !== 'key' ? value.replace(/\bLab_!?/g, '') : value;
  return JSON.parse(JSON.stringify(shown, strip));
}

export function checkModule(
  lab: Player,
  config: string,
  onProgress: (words: string) => void,
): Outcome {
  const outcome = modelCheck(lab, config, onProgress);
  return outcome.verdict === 'error' ? outcome : withoutPrefixes(outcome);
}

export function checkInvariant(lab: Player, config: string): Outcome {
  const outcome = checkModule(lab, config, () => {});
  const { verdict, recording } = outcome;
  if (verdict === 'ok')
    return {
      verdict,
      words: 'Safe holds in every state of the correct design, and stops every harmful run.',
    };
  const last = recording?.frames.at(-1);
  if (verdict !== 'violation' || recording === undefined || last === undefined) return outcome;
  const rows = last.tables.flatMap((table) => table.rows);
  const design = rows.find(({ name }) => name === 'design')?.cells[0]?.text.replaceAll('"', '');
  const [title, why] =
    design === 'correct'
      ? ['Safe is too strong.', 'It is false in the last state of this run of the correct design.']
      : [
          'Safe is too weak.',
          `It is true in every state of this run, although the last one is bad. This design ${design}.`,
        ];
  const verdicts = [{ kind: 'invariant', title, words: [why] }] as const;
  const frames = recording.frames.with(-1, { ...last, verdicts });
  return { verdict, words: `${title} ${why}`, recording: { ...recording, frames } };
}
