/**
 * `lockstep judge --object add-wins-set`, and the other replicated data types: checks strong
 * eventual consistency, and with `--level causal` also causal consistency. The history must be
 * ndjson and list the updates that each operation saw (replicated-history.ts).
 */
import {
  describeReplicated,
  detectFormat,
  explainVisibility,
  type History,
  judgeReplicated,
  type Recording,
  type ReplicatedName,
  readNdjson,
  replicatedTypes,
  startOf,
  VacuityCheck,
  vacuous,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { duration, plural } from '../command/output.ts';
import { type AccountedReport, withAccounts } from './accounts.ts';
import { refusal } from './history-file.ts';
import { flagsOf, type HistoryReport } from './history-report.ts';
import type { HistorySource } from './history-source.ts';

export const isReplicated = (name: string): name is ReplicatedName =>
  Object.hasOwn(replicatedTypes, name);

const levels = ['strong-eventual', 'causal'];

interface ReplicatedFileOptions {
  readonly level?: string;
  readonly seconds?: number;
}

export function judgeReplicatedFile(
  source: HistorySource,
  name: ReplicatedName,
  options: ReplicatedFileOptions,
): AccountedReport {
  const { level = 'strong-eventual' } = options;
  if (!levels.includes(level))
    throw new CommandError(
      exitCodes.usage,
      `${name} can only be checked at level ${levels.join(' or ')}`,
    );
  const { history, faults } = readReplicated(source, name);
  const begin = performance.now();
  const millisMax = (options.seconds ?? Infinity) * 1000;
  const finding = judgeReplicated(history, name, { isCausal: level === 'causal', millisMax });
  const seconds = (performance.now() - begin) / 1000;
  if (typeof finding === 'string')
    throw new CommandError(exitCodes.usage, `${source.name}: ${finding}`);
  const { verdict } = finding;
  const isViolated = finding.verdict === 'violation';
  const words = isViolated
    ? explainVisibility(history, finding, describeReplicated, faults)
    : undefined;
  const report: HistoryReport = {
    verdict,
    data: () => ({
      object: name,
      operations: history.length,
      seconds,
      strongest: verdict === 'ok' ? level : null,
      weakestViolated: isViolated ? level : null,
      witness: isViolated ? { operations: finding.operations, words } : null,
      ...(finding.verdict === 'unknown' && { reason: finding.reason }),
    }),
    explanation() {
      if (words !== undefined) return [`${words}\n`];
      return finding.verdict === 'unknown' ? [finding.reason] : [];
    },
    summary: `${level}: ${plural(history.length, 'operation')} on a ${name} in ${duration(seconds)}`,
    flags: ['--object', name, ...flagsOf(options, ['level'])],
  };
  const check = (spoiled: History): { readonly verdict: string } => {
    const answer = judgeReplicated(spoiled, name, { isCausal: level === 'causal' });
    return typeof answer === 'string' ? { verdict: 'unknown' } : answer;
  };
  const isRead = ({ input, outcome }: History[number]): boolean =>
    outcome === 'ok' && (input as { readonly type: string }).type === 'read';
  return withAccounts(report, history, () => {
    const hasOnlyUpdates = history.some(({ outcome }) => outcome === 'ok') && !history.some(isRead);
    if (hasOnlyUpdates) return { result: vacuous('observation') };
    return new VacuityCheck().add(history, { check });
  });
}

function readReplicated(source: HistorySource, name: ReplicatedName): Recording {
  const format = detectFormat(startOf(source.files)) ?? 'ndjson';
  if (format !== 'ndjson' && format !== 'json') {
    const message = `${source.name} is ${format}; a ${name} needs ndjson in which each output lists the updates it saw, in \`saw\``;
    const hint =
      'A set or counter can be checked from its replies alone: --object set or --object counter, with --level eventual.';
    throw new CommandError(exitCodes.usage, message, hint);
  }
  const parsed = readNdjson(source.files);
  if (!parsed.ok) throw refusal(source, parsed.problems, format);
  return parsed.value;
}
