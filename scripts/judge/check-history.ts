/**
 * Chooses the checker for a history: a sequential object (judge-object.ts), a replicated data type
 * (judge-replicated.ts) or unique identifiers. Transactions have no object and are checked against
 * isolation levels (judge-transactions.ts).
 */
import { isTransactional, startOf, vocabularies } from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { AccountedReport } from './accounts.ts';
import type { HistorySource } from './history-source.ts';
import { judgeStateless, statelessChecks } from './judge-findings.ts';
import { judgeObjectFile } from './judge-object.ts';
import { isReplicated, judgeReplicatedFile } from './judge-replicated.ts';
import { judgeTransactionFile } from './judge-transactions.ts';
import type { LevelOptions } from './level-options.ts';
import { objectHint } from './objects.ts';

export interface JudgeOptions extends LevelOptions {
  readonly object?: string;
  /** Print the history in this format instead of checking it. */
  readonly convert?: string;
}

export async function checkHistory(
  source: HistorySource,
  options: JudgeOptions,
): Promise<AccountedReport> {
  const { object, level, negativeBalances } = options;
  if (negativeBalances === true && (object !== 'bank' || level !== 'jepsen'))
    throw new CommandError(
      exitCodes.usage,
      '--negative-balances needs --object bank --level jepsen',
    );
  if (object === undefined || Object.hasOwn(vocabularies, object)) refuseKafka(source);
  if (object === undefined) return judgeTransactionFile(ofTransactions(source), options);
  if (statelessChecks.has(object)) return judgeStateless(source, object, options);
  if (isReplicated(object)) return judgeReplicatedFile(source, object, options);
  return judgeObjectFile(source, object, options);
}

/** Throws CommandError unless the history has transactions. */
export function ofTransactions(source: HistorySource): HistorySource {
  if (isTransactional(startOf(source.files))) return source;
  const message = `${source.name} contains no transactions, so --object must name the type of object`;
  const used = operationNames(source);
  const fitting = Object.entries(vocabularies).filter(([, { words }]) => {
    const known = Object.entries(words).flatMap(([type, { f }]) => [type, ...f]);
    return used.length > 0 && used.every((name) => known.includes(name));
  });
  const names = fitting.map(([name]) => name).join(', ');
  const hint = names === '' ? objectHint() : `Objects with ${used.join(', ')}: ${names}`;
  throw new CommandError(exitCodes.usage, message, hint);
}

function refuseKafka(source: HistorySource): void {
  const start = startOf(source.files).slice(0, sampleLength);
  if (!/\[\[(:|":?)(send"?[ ,]+"|poll\b)/.test(start)) return;
  const message = `${source.name} is a history of the kafka workload (send and poll), which Lockstep cannot check`;
  throw new CommandError(exitCodes.usage, message);
}

const sampleLength = 1 << 16;

/** The operations that clients invoke at the start of the history. */
function operationNames({ files }: HistorySource): readonly string[] {
  const names = startOf(files)
    .slice(0, sampleLength)
    .split('\n')
    .filter((line) => /invoke|"Call"/.test(line))
    .map(
      (line) =>
        /(?::f\s+:|"f"\s*:\s*":?|nput"\s*:\s*\{\s*"type"\s*:\s*")([\w-]+)[",\s}]/.exec(line)?.[1],
    );
  return [...new Set(names)].filter((name) => name !== undefined);
}
