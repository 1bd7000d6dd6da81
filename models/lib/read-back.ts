/** Final reads for `settled`: a history may end before any client has read its last writes. */
import {
  call,
  checkLinearizable,
  explainViolation,
  type History,
  type KvInput,
  type KvOutput,
  kv,
  toHistory,
  type World,
} from 'lockstep/model';
import { afterCalls } from './final-calls.ts';

export type KvHistory = History<KvInput, KvOutput>;

/** Why the history is not linearizable as a key-value store, or undefined. */
export function kvViolation(history: KvHistory): string | undefined {
  const result = checkLinearizable(history, kv);
  return result.verdict === 'violation' ? explainViolation(history, kv, result) : undefined;
}

/**
 * Performs the reads in a settled world whose nodes are all up, and checks the longer history.
 * Returns what is wrong.
 */
export function readBack(
  settled: World,
  reads: readonly unknown[],
  check: (history: History) => string | undefined = (history) => kvViolation(history as KvHistory),
): string | undefined {
  const [client = ''] = settled.protocol.clients;
  const calls = reads.map((read) => call(client, read));
  const world = afterCalls({ ...settled, clock: undefined }, calls);
  const answered = world.history
    .slice(settled.history.length)
    .filter(({ outcome }) => outcome !== undefined);
  if (answered.length < reads.length)
    return `the final read ${JSON.stringify(reads[answered.length])} is not answered`;
  const problem = check(toHistory(world.history));
  return problem && `the final reads contradict the history:\n${problem}`;
}
