/** The checks of `lockstep judge` that need no search: eventual consistency of sets and counters, unique identifiers and echoes. */
import {
  checkConvergence,
  checkEchoes,
  checkUniqueIds,
  type Finding,
  type History,
  type Recording,
  vocabularies,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { count, duration, plural } from '../command/output.ts';
import { lackOfEvidence, verdictWithEvidence } from './evidence.ts';
import { readHistoryFile } from './history-file.ts';
import { flagsOf, type HistoryReport, withRemarks } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { parsedInitial } from './initial-objects.ts';
import type { LevelOptions } from './judge-transactions.ts';

/** By the value of `--object`. */
export const convergentTypes: ReadonlyMap<string, 'set' | 'counter'> = new Map([
  ['set', 'set'],
  ['snapshot-set', 'set'],
  ['counter', 'counter'],
] as const);

export function judgeConvergence(
  name: string,
  { history, faults }: Recording,
  options: LevelOptions,
): HistoryReport {
  const begin = performance.now();
  const initial = parsedInitial(options.initial);
  const found = checkConvergence(history, convergentTypes.get(name)!, { initial, faults });
  const { acknowledged, lost, late } = found;
  const isGuessed = found.verdict !== 'unknown' && !history.some(({ isFinal }) => isFinal);
  const report = withRemarks(
    reportOf(found, { name, level: 'eventual', history, begin }, options),
    isGuessed
      ? [
          "No read is marked as final, so each process's last read after all updates counts as final.",
        ]
      : [],
  );
  const isVacuous = found.verdict === 'ok' && acknowledged === 0;
  const counts =
    lost === undefined || late === undefined || found.verdict === 'unknown'
      ? []
      : [
          `${plural(acknowledged, 'acknowledged element')}: ${count(lost)} lost, ${count(late)} visible only after a delay.`,
        ];
  return {
    ...report,
    verdict: isVacuous ? 'vacuous' : report.verdict,
    data: () => ({
      ...report.data(),
      ...(isVacuous && { strongest: null }),
      acknowledged,
      lost,
      late,
    }),
    explanation: () =>
      isVacuous ? ['No update was acknowledged.'] : [...report.explanation(), ...counts],
  };
}

/** For a history that is not linearizable: says so if nothing was lost. */
export function convergenceAdvice(name: string, history: History): string | undefined {
  const type = convergentTypes.get(name);
  if (type === undefined || checkConvergence(history, type).verdict !== 'ok') return undefined;
  return 'The final reads have every acknowledged update, so this history satisfies --level eventual.';
}

/** The objects without state, by the value of `--object`. */
export const statelessChecks = new Map([
  ['unique-ids', { level: 'unique', noun: 'generator', check: checkUniqueIds }],
  ['echo', { level: 'echo', noun: 'server', check: checkEchoes }],
]);

export function judgeStateless(
  source: HistorySource,
  name: string,
  options: LevelOptions,
): HistoryReport {
  const { level, check } = statelessChecks.get(name)!;
  const [extra] = flagsOf(options, ['level', 'all', 'initial']);
  if (extra !== undefined) throw new CommandError(exitCodes.usage, `${name} takes no ${extra}`);
  const { history, faults } = readHistoryFile(source, vocabularies[name], options.format);
  const subject = { name, level, history, begin: performance.now() };
  return reportOf(check(history, faults), subject, options);
}

interface Subject {
  readonly name: string;
  readonly level: string;
  readonly history: History;
  /** When the check began, by `performance.now`. */
  readonly begin: number;
}

export function reportOf(
  found: Finding,
  { name, level, history, begin }: Subject,
  options: LevelOptions,
): HistoryReport {
  const seconds = (performance.now() - begin) / 1000;
  const verdict = verdictWithEvidence(found.verdict, history);
  const isViolated = found.verdict === 'violation';
  return {
    verdict,
    data: () => ({
      object: name,
      level,
      operations: history.length,
      seconds,
      strongest: verdict === 'ok' ? level : null,
      weakestViolated: isViolated ? level : null,
      witness: isViolated ? { operations: found.operations, words: found.words } : null,
      ...(found.verdict === 'unknown' && { reason: found.reason }),
    }),
    explanation() {
      if (found.verdict === 'violation') return [`${found.words}\n`];
      if (found.verdict === 'unknown') return [found.reason];
      return verdict === 'vacuous' ? [lackOfEvidence(history)] : [];
    },
    summary: `${level}: ${plural(history.length, 'operation')} on a ${statelessChecks.get(name)?.noun ?? name} in ${duration(seconds)}`,
    flags: [
      '--object',
      name,
      ...flagsOf(options, ['format', 'initial', 'level', 'negativeBalances']),
    ],
  };
}
