/**
 * The checks of `lockstep judge` that need no search: eventual consistency of sets and counters,
 * unique identifiers and echoes. Each of these checkers returns a plain `Finding`, which `reportOf`
 * turns into a report. judge-amounts.ts and judge-collections.ts use that function too.
 */
import {
  type AnyObject,
  checkConvergence,
  checkEchoes,
  checkUniqueIds,
  type Finding,
  type History,
  type Recording,
  VacuityCheck,
  vacuous,
  vocabularies,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { count, duration, plural } from '../command/output.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { printNotes, readHistoryFile } from './history-file.ts';
import { flagsOf, type HistoryReport, undecided, withRemarks } from './history-report.ts';
import type { HistorySource } from './history-source.ts';
import { parsedInitial } from './initial-objects.ts';
import type { LevelOptions } from './level-options.ts';

/** The objects that have the level `eventual`, by the value of `--object`. */
export const convergentTypes: ReadonlyMap<string, 'set' | 'counter'> = new Map([
  ['set', 'set'],
  ['snapshot-set', 'set'],
  ['counter', 'counter'],
] as const);

/**
 * Checks that the *final reads*, which follow all updates, have every acknowledged update. A
 * history may mark those reads. If it does not, the checker guesses them, and the report of a
 * violation says so.
 */
export function judgeConvergence(
  name: string,
  { history, object, faults }: Recording & { readonly object: AnyObject },
  options: LevelOptions,
): AccountedReport {
  const begin = performance.now();
  const initial = parsedInitial(options.initial);
  const check = (checked: History) =>
    checkConvergence(checked, convergentTypes.get(name)!, { initial, faults });
  const finding = check(history);
  const guessesFinalReads =
    finding.verdict === 'violation' && !history.some(({ isFinal }) => isFinal);
  const bareReport = reportOf(finding, { name, level: 'eventual', history, begin }, options);
  const report = withElementCounts(
    withRemarks(bareReport, guessesFinalReads ? [guessedFinalReads] : []),
    finding,
  );
  // A violation must not rest on the guess, because a process's last read may have been early and
  // merely stale. So the violation is withdrawn if the very last reads of the history pass.
  const mayBeStale = guessesFinalReads && check(withLastReadsFinal(history)).verdict === 'ok';
  return withAccounts(mayBeStale ? undecided(report, possiblyStale) : report, history, () =>
    finding.acknowledged === 0
      ? { result: vacuous('acknowledgement') }
      : new VacuityCheck().add(history, { object, check }),
  );
}

const guessedFinalReads =
  "No read is marked as final, so each process's last read after all updates counts as final.";
const possiblyStale =
  'A later read has every update, so that read may only be stale. Mark the final reads, or check --level jepsen.';

/** Adds how many elements of a set were lost or late. A counter has no such counts. */
function withElementCounts(
  report: HistoryReport,
  { verdict, acknowledged, lost, late }: ReturnType<typeof checkConvergence>,
): HistoryReport {
  const lines =
    lost === undefined || late === undefined || verdict === 'unknown'
      ? []
      : [
          `${plural(acknowledged, 'acknowledged element')}: ${count(lost)} lost, ${count(late)} visible only after a delay.`,
        ];
  return {
    ...report,
    data: () => ({ ...report.data(), acknowledged, lost, late }),
    explanation: () => [...report.explanation(), ...lines],
  };
}

/** Marks a read as final if no successful read of the same key began after it returned. */
function withLastReadsFinal(history: History): History {
  const keyOf = (input: unknown): unknown => (input as { readonly key?: unknown }).key;
  const isRead = ({ input, outcome }: History[number]): boolean =>
    outcome === 'ok' && (input as { readonly type: string }).type !== 'add';
  const lastStarts = new Map<unknown, number>();
  for (const { input, invoke } of history.filter(isRead))
    lastStarts.set(keyOf(input), Math.max(invoke, lastStarts.get(keyOf(input)) ?? invoke));
  return history.map((operation) =>
    isRead(operation) && operation.return >= lastStarts.get(keyOf(operation.input))!
      ? { ...operation, isFinal: true }
      : operation,
  );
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
): AccountedReport {
  const { level, check } = statelessChecks.get(name)!;
  const [strayFlag] = flagsOf(options, ['level', 'all', 'initial']);
  if (strayFlag !== undefined)
    throw new CommandError(exitCodes.usage, `${name} takes no ${strayFlag}`);
  const { history, faults, notes } = readHistoryFile(source, vocabularies[name], options);
  printNotes(notes);
  const subject = { name, level, history, begin: performance.now() };
  return withAccounts(reportOf(check(history, faults), subject, options), history, () =>
    new VacuityCheck().add(history, { check: (spoiled) => check(spoiled, []) }),
  );
}

interface Subject {
  readonly name: string;
  readonly level: string;
  readonly history: History;
  /** When the check began, by `performance.now`. */
  readonly begin: number;
}

/** The report of a check that has just ended. */
export function reportOf(
  finding: Finding,
  { name, level, history, begin }: Subject,
  options: LevelOptions,
): HistoryReport {
  const seconds = (performance.now() - begin) / 1000;
  const { verdict } = finding;
  const isViolated = finding.verdict === 'violation';
  return {
    verdict,
    data: () => ({
      object: name,
      level,
      operations: history.length,
      seconds,
      strongest: verdict === 'ok' ? level : null,
      weakestViolated: isViolated ? level : null,
      witness: isViolated ? { operations: finding.operations, words: finding.words } : null,
      ...(finding.verdict === 'unknown' && { reason: finding.reason }),
    }),
    explanation() {
      if (finding.verdict === 'violation') return [`${finding.words}\n`];
      return finding.verdict === 'unknown' ? [finding.reason] : [];
    },
    summary: `${level}: ${plural(history.length, 'operation')} on a ${statelessChecks.get(name)?.noun ?? name} in ${duration(seconds)}`,
    flags: [
      '--object',
      name,
      ...flagsOf(options, ['format', 'initial', 'level', 'negativeBalances']),
    ],
  };
}
