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

/** Returns the source, or throws CommandError if it has no transactions and so needs `--object`. */
export function ofTransactions(source: HistorySource): HistorySource {
  if (isTransactional(startOf(source.files))) return source;
  const message = `${source.name} contains no transactions, so --object must name the type of object`;
  throw new CommandError(exitCodes.usage, message, suggestObjects(source));
}

/** Names the objects that have all operations of the history, or else all objects. */
function suggestObjects(source: HistorySource): string {
  const operations = operationNames(source);
  const fitting = Object.entries(vocabularies).flatMap(([object, { words }]) => {
    const known = Object.entries(words).flatMap(([type, { f }]) => [type, ...f]);
    return operations.every((name) => known.includes(name)) ? [object] : [];
  });
  if (operations.length === 0 || fitting.length === 0) return objectHint();
  return `Objects with ${operations.join(', ')}: ${fitting.join(', ')}`;
}

/** The history is not parsed yet, so patterns are matched against this many characters of it. */
const sampleLength = 1 << 16;

function sampleOf({ files }: HistorySource): string {
  return startOf(files).slice(0, sampleLength);
}

/** The start of a list such as `[[:send "key" 1]]` or `[[:poll]]`, in EDN or JSON. */
const kafkaOperations = /\[\[(:|":?)(send"?[ ,]+"|poll\b)/;

/** Such a history looks like transactions, and would otherwise get a misleading parse error. */
function refuseKafka(source: HistorySource): void {
  if (!kafkaOperations.test(sampleOf(source))) return;
  const message = `${source.name} is a history of the kafka workload (send and poll), which Lockstep cannot check`;
  throw new CommandError(exitCodes.usage, message);
}

/** Finds `read` in `:f :read`, in `"f":"read"`, and in `"input":{"type":"read"` or `"Input"...`. */
const operationName = /(?::f\s+:|"f"\s*:\s*":?|nput"\s*:\s*\{\s*"type"\s*:\s*")([\w-]+)[",\s}]/;

/** The operations that clients invoke at the start of the history. */
function operationNames(source: HistorySource): readonly string[] {
  const invocations = sampleOf(source)
    .split('\n')
    .filter((line) => /invoke|"Call"/.test(line));
  return [...new Set(invocations.flatMap((line) => operationName.exec(line)?.[1] ?? []))];
}
