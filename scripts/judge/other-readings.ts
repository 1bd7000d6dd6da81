/** No verdict rests on a guess: it is `unknown` if another reading of the file would change it. */
import type { Choices, Guess } from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { flagOf } from '../command/ignored-flags.ts';
import { type HistoryReport, undecided } from './history-report.ts';

/** Repeats the check for each guess, and for all together, until a verdict differs. */
export async function againstOtherReadings<Report extends HistoryReport>(
  report: Report,
  guesses: readonly Guess[],
  check: (choices: Choices) => Promise<HistoryReport>,
): Promise<Report> {
  const { verdict } = report;
  const doubts = guesses.filter(
    ({ mayHideViolation }) => verdict === 'violation' || (verdict === 'ok' && mayHideViolation),
  );
  const trials = [...doubts.map((guess) => [guess]), ...(doubts.length > 1 ? [doubts] : [])];
  for (const changed of trials) {
    const choices = Object.fromEntries(changed.map(({ option, other }) => [option, other]));
    const found = await check(choices).catch(unlessUnreadable);
    if (found === undefined || found.verdict === verdict) continue;
    const flags = (meaning: 'taken' | 'other'): string =>
      changed.map((guess) => `${flagOf(guess.option, true)} ${guess[meaning]}`).join(' ');
    const lines = [
      ...changed.map(({ note }) => `${note}.`),
      `The verdict is ${verdict} with ${flags('taken')}, but ${found.verdict} with ${flags('other')}.`,
      'Give the option that fits the recorder.',
    ];
    return undecided(report, lines.join('\n'));
  }
  return report;
}

/** A reading in which the file is malformed is not a possible one. */
function unlessUnreadable(error: unknown): undefined {
  if (error instanceof CommandError) return undefined;
  throw error;
}
