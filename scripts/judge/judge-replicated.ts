/**
 * `lockstep judge --object add-wins-set`, and the other replicated data types: checks strong
 * eventual consistency, and with `--level causal` also causal consistency. The history must be
 * ndjson and list the updates that each operation saw (replicated-history.ts).
 */
import {
  describeReplicated,
  detectFormat,
  explainVisibility,
  judgeReplicated,
  type Recording,
  type ReplicatedName,
  readNdjson,
  replicatedTypes,
  startOf,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { duration, plural } from '../command/output.ts';
import { lackOfEvidence, verdictWithEvidence } from './evidence.ts';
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
): HistoryReport {
  const { level = 'strong-eventual' } = options;
  if (!levels.includes(level))
    throw new CommandError(
      exitCodes.usage,
      `${name} can only be checked at level ${levels.join(' or ')}`,
    );
  const { history, faults } = readReplicated(source, name);
  const begin = performance.now();
  const millisMax = (options.seconds ?? Infinity) * 1000;
  const found = judgeReplicated(history, name, { isCausal: level === 'causal', millisMax });
  const seconds = (performance.now() - begin) / 1000;
  if (typeof found === 'string')
    throw new CommandError(exitCodes.usage, `${source.name}: ${found}`);
  const verdict = verdictWithEvidence(found.verdict, history);
  const isBroken = found.verdict === 'violation';
  const words = isBroken
    ? explainVisibility(history, found, describeReplicated, faults)
    : undefined;
  return {
    verdict,
    data: () => ({
      object: name,
      operations: history.length,
      seconds,
      strongest: verdict === 'ok' ? level : null,
      weakestViolated: isBroken ? level : null,
      witness: isBroken ? { operations: found.operations, words } : null,
      ...(found.verdict === 'unknown' && { reason: found.reason }),
    }),
    explanation() {
      if (words !== undefined) return [`${words}\n`];
      if (found.verdict === 'unknown') return [found.reason];
      return verdict === 'vacuous' ? [lackOfEvidence(history)] : [];
    },
    summary: `${level}: ${plural(history.length, 'operation')} on a ${name} in ${duration(seconds)}`,
    flags: ['--object', name, ...flagsOf(options, ['level'])],
  };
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
