/**
 * `lockstep judge --object`: reads the history of a sequential object, and chooses its checker by
 * the object and `--level`.
 *
 * | level                 | objects             | checker               |
 * | --------------------- | ------------------- | --------------------- |
 * | none                  | all                 | judge-linearizable.ts |
 * | `eventual`            | sets and counters   | judge-findings.ts     |
 * | `jepsen`              | sets and queues     | judge-collections.ts  |
 * | `jepsen` or isolation | banks and counters  | judge-amounts.ts      |
 * | any other, or `--all` | registers, and kv   | judge-registers.ts    |
 */
import { type Recording, registerLevels, untied } from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { AccountedReport } from './accounts.ts';
import { withNegativeBalances, withParameters } from './bank-parameters.ts';
import { fittedTo } from './fitted-object.ts';
import { type HistoryFile, printNotes, readHistoryFile, withRepliesOf } from './history-file.ts';
import { flagsOf } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { judgeAmounts, levelsOfAmounts } from './judge-amounts.ts';
import { judgeLosses, lossChecks } from './judge-collections.ts';
import { convergentTypes, judgeConvergence } from './judge-findings.ts';
import { judgeLinearizable, withOverlappingTies } from './judge-linearizable.ts';
import { judgeRegisterLevels } from './judge-registers.ts';
import type { LevelOptions } from './level-options.ts';
import { type ChosenObject, objectNamed } from './objects.ts';
import { againstOtherReadings } from './other-readings.ts';

/** A history as it was recorded, and the object that it is checked against. */
type Subject = ChosenObject & Recording;

/** `name` is the value of `--object`. */
export async function judgeObjectFile(
  source: HistorySource,
  name: string,
  options: LevelOptions,
): Promise<AccountedReport> {
  const begin = performance.now();
  const { subject, notes, guesses } = await readSubject(source, name, options);
  printNotes(notes);
  const report = judgeSubject(name, subject, options);
  const flags = [...report.flags, ...flagsOf(options, ['failedCas', 'completedValue'])];
  return againstOtherReadings({ ...report, flags }, guesses, async (choices) => {
    const { seconds } = options;
    const used = (performance.now() - begin) / 1000;
    const left = seconds === undefined ? {} : { seconds: Math.max(0, seconds - used) };
    const other = { ...options, ...choices, ...left };
    return judgeSubject(name, (await readSubject(source, name, other)).subject, other);
  });
}

function judgeSubject(name: string, subject: Subject, options: LevelOptions): AccountedReport {
  const report = judgeAtLevel(name, subject, options);
  return name === 'bank' ? withParameters(report, subject, options) : report;
}

async function readSubject(
  source: HistorySource,
  name: string,
  options: LevelOptions,
): Promise<Pick<HistoryFile, 'notes' | 'guesses'> & { readonly subject: Subject }> {
  const chosen = await objectNamed(name, options.initial);
  const { vocabulary } = chosen;
  const file = readHistoryFile(source, vocabulary, options);
  const { history, notes, faults, guesses } = withRepliesOf(vocabulary, source, file);
  const fitted = fittedTo(chosen, history, options.initial).object;
  const object = options.negativeBalances ? withNegativeBalances(fitted, options) : fitted;
  return { subject: { object, vocabulary, history, faults }, notes, guesses };
}

function judgeAtLevel(name: string, subject: Subject, options: LevelOptions): AccountedReport {
  const { object, vocabulary, faults } = subject;
  const { level } = options;
  // A coarse clock gives several events the same time. Each checker treats such ties differently.
  const ordered = untied(subject.history);
  if (level === undefined && options.all !== true)
    return judgeLinearizable(name, { ordered, object, vocabulary, faults }, options);
  if (level === 'eventual' && convergentTypes.has(name))
    return judgeConvergence(name, { history: ordered.history, object, faults }, options);
  if (level === 'jepsen' && lossChecks.has(name))
    return judgeLosses(name, { history: withOverlappingTies(ordered), object, faults }, options);
  if (level !== undefined && levelsOfAmounts.has(name)) {
    if (levelsOfAmounts.get(name)!.includes(level))
      return judgeAmounts(name, { history: withOverlappingTies(ordered), object, faults }, options);
    if (!Object.hasOwn(registerLevels, level)) throw unknownLevelOfAmounts(name, level);
  }
  // If the order of tied events is only a guess, no verdict may rest on it.
  const history = ordered.loose === undefined ? ordered.history : subject.history;
  return judgeRegisterLevels(name, { history, object, faults }, options);
}

function unknownLevelOfAmounts(name: string, level: string): CommandError {
  const eventual = convergentTypes.has(name) ? ['eventual'] : [];
  const levels = ['linearizable', ...levelsOfAmounts.get(name)!, ...eventual];
  const message = `a ${name} has no level ${JSON.stringify(level)}`;
  return new CommandError(exitCodes.usage, message, `Levels: ${levels.join(', ')}`);
}
