/**
 * Checks a history against one staleness bound. The measured bounds (staleness.ts) decide most
 * cases. A bound of 0 is linearizability. A time bound is linearizability of the history with every
 * read invoked that much earlier.
 */
import type { History } from '../history.ts';
import { checkLinearizable } from '../linearizability/linearizability.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import { explainSteps } from '../transactions/explain.ts';
import type { RegisterJudgement, RegisterOptions, RegisterVerdict } from './judge.ts';

export interface StalenessBound {
  readonly bound: number;
  readonly by: 'versions' | 'time';
}

export function judgeStaleness(
  { history, object }: { readonly history: History; readonly object: AnyObject },
  { levels, staleness, unbounded, compiled }: RegisterJudgement,
  { bound, by }: StalenessBound,
  options: RegisterOptions = {},
): RegisterVerdict {
  if (levels.linearizable.verdict === 'ok') return { verdict: 'ok' };
  if (unbounded !== undefined) return { verdict: 'violation', ...unbounded };
  const unit = by === 'versions' ? 'versions behind' : 'units of time late';
  if (staleness !== undefined && compiled !== undefined && staleness.least[by] > bound) {
    const { reader, missed } = (by === 'versions' ? staleness.worst : staleness.latest)!;
    const least = staleness.least[by];
    const transactions = [reader, missed];
    const listed = explainSteps(compiled.transactions, transactions, [], options.faults?.() ?? []);
    const how = `${least} ${least === 1 ? unit.replace('s ', ' ') : unit}`;
    const words = `a read is at least ${how} (T${reader} missed T${missed}, among others)\n${listed}`;
    return { verdict: 'violation', words, shown: { transactions } };
  }
  if (bound === 0) return levels.linearizable;
  if (staleness !== undefined && staleness.most[by] <= bound) return { verdict: 'ok' };
  if (by === 'time' && object.asRegister !== undefined)
    return withEarlierReads(history, object, bound, options);
  const reason =
    staleness === undefined
      ? 'staleness is measured only where all operations are reads and writes of unique values'
      : `reads are at least ${staleness.least[by]} and at most ${staleness.most[by]} ${unit}`;
  return { verdict: 'unknown', reason };
}

function withEarlierReads(
  history: History,
  object: AnyObject,
  bound: number,
  options: RegisterOptions,
): RegisterVerdict {
  // The reads of one process may now overlap, so every operation gets a process of its own.
  const shifted = history.map((operation, index) => {
    const isRead = object.asRegister?.(operation.input, operation.output)?.type === 'read';
    return { ...operation, process: `${index}`, invoke: operation.invoke - (isRead ? bound : 0) };
  });
  const result = checkLinearizable(shifted, object, options);
  if (result.verdict === 'ok') return { verdict: 'ok' };
  if (result.verdict === 'unknown') return { verdict: 'unknown', reason: result.reason };
  const words = `the history is not linearizable even if every read begins ${bound} earlier`;
  return { verdict: 'violation', words };
}
