/**
 * The checks of `lockstep judge` that need no search: eventual consistency of sets and counters,
 * unique identifiers and echoes.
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

/** By the value of `--object`. */
export const convergentTypes: ReadonlyMap<string, 'set' | 'counter'> = new Map([
  ['set', 'set'],
  ['snapshot-set', 'set'],
  ['counter', 'counter'],
] as const);

export function judgeConvergence(
  name: string,
  { history, object, faults }: Recording & { readonly object: AnyObject },
  options: LevelOptions,
): AccountedReport {
  const begin = performance.now();
  const initial = parsedInitial(options.initial);
  const check = (checked: History) =>
    checkConvergence(checked, convergentTypes.get(name)!, { initial, faults });
  const found = check(history);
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
  const counts =
    lost === undefined || late === undefined || found.verdict === 'unknown'
      ? []
      : [
          `${plural(acknowledged, 'acknowledged element')}: ${count(lost)} lost, ${count(late)} visible only after a delay.`,
        ];
  const counted: HistoryReport = {
    ...report,
    data: () => ({ ...report.data(), acknowledged, lost, late }),
    explanation: () => [...report.explanation(), ...counts],
  };
  const mayBeStale =
    isGuessed &&
    found.verdict === 'violation' &&
    check(withLastReadsFinal(history)).verdict === 'ok';
  const reason =
    'A later read has every update, so that read may only be stale. Mark the final reads, or check --level jepsen.';
  return withAccounts(mayBeStale ? undecided(counted, reason) : counted, history, () =>
    acknowledged === 0
      ? { result: vacuous('acknowledgement') }
      : new VacuityCheck().add(history, { object, check }),
  );
}

/** Marks as final the reads of each key after which no successful one began. */
function withLastReadsFinal(history: History): History {
  const keyOf = (input: unknown): unknown => (input as { readonly key?: unknown }).key;
  const isRead = ({ input, outcome }: History[number]): boolean =>
    outcome === 'ok' && (input as { readonly type: string }).type !== 'add';
  const lastStarts = new Map<unknown, number>();
  for (const { input, invoke } of history.filter(isRead))
    lastStarts.set(keyOf(input), Math.max(invoke, lastStarts.get(keyOf(input)) ?? invoke));
  return history.map((one) =>
    isRead(one) && one.return >= lastStarts.get(keyOf(one.input))!
      ? { ...one, isFinal: true }
      : one,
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
  const [extra] = flagsOf(options, ['level', 'all', 'initial']);
  if (extra !== undefined) throw new CommandError(exitCodes.usage, `${name} takes no ${extra}`);
  const { history, faults, notes } = readHistoryFile(source, vocabularies[name], options.format);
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

export function reportOf(
  found: Finding,
  { name, level, history, begin }: Subject,
  options: LevelOptions,
): HistoryReport {
  const seconds = (performance.now() - begin) / 1000;
  const { verdict } = found;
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
      return found.verdict === 'unknown' ? [found.reason] : [];
    },
    summary: `${level}: ${plural(history.length, 'operation')} on a ${statelessChecks.get(name)?.noun ?? name} in ${duration(seconds)}`,
    flags: [
      '--object',
      name,
      ...flagsOf(options, ['format', 'initial', 'level', 'negativeBalances']),
    ],
  };
}
