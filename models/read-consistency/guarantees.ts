/**
 * The guarantee of each level, checked on client histories. A read of several keys is one
 * transaction, and so is a write; reads of other levels are left out, since they guarantee less or
 * something else. timed.ts bounds their staleness.
 */
import {
  type Access,
  type Condition,
  type ConditionVerdict,
  checkIsolation,
  type FinishedRun,
  type LevelName,
  type RecordedOperation,
  type Transaction,
  type TransactionalHistory,
  toHistory,
} from 'lockstep/model';
import type { Level, Operation, Output } from '../../impl/read-consistency/message.ts';
import { levels } from './workload.ts';

type Recorded = readonly RecordedOperation[];

/**
 * `with`: levels whose reads are checked together with those of this one: their guarantee holds
 * between them.
 */
export interface Promised {
  readonly is: LevelName;
  readonly with: readonly Level[];
}

/**
 * `session`: one order of all, in which each client finds its own past: that is more than the four
 * session guarantees. `bounded` and `any`: one order of all, and each read is somewhere in it: a
 * consistent prefix.
 */
export const promised: Readonly<Record<Level, Promised>> = {
  strong: { is: 'strict-serializable', with: [] },
  lease: { is: 'strict-serializable', with: ['strong'] },
  bounded: { is: 'serializable', with: [] },
  session: { is: 'strong-session-serializable', with: ['strong'] },
  any: { is: 'serializable', with: ['bounded'] },
};

export function asked({ operation }: RecordedOperation): Operation {
  return operation as Operation;
}

function readsAt(level: Level, ...others: readonly Level[]) {
  return (entry: RecordedOperation): boolean => {
    const operation = asked(entry);
    return operation.type === 'read' && [level, ...others].includes(operation.level);
  };
}

const isWrite = (entry: RecordedOperation) => asked(entry).type === 'put';

/** The writes and the reads at this level, by its guarantee or by another one. */
export function judgeLevel(
  history: Recorded,
  level: Level,
  promise: Promised = promised[level],
): ConditionVerdict {
  const isRead = readsAt(level, ...promise.with);
  if (!history.some(readsAt(level))) return { verdict: 'ok' };
  const judged = transactionsOf(history, (entry) => isWrite(entry) || isRead(entry));
  const verdict = checkIsolation(promise.is, judged);
  if (verdict.verdict !== 'violation') return verdict;
  const words = verdict.words.replace(promise.is, level);
  return { verdict: 'violation', broken: `${level} reads`, words };
}

/**
 * A client keeps its session token after an unknown outcome, so it also keeps its name, which
 * `toHistory` would change.
 */
function transactionsOf(history: Recorded, isChecked: typeof isWrite): TransactionalHistory {
  const checked = history.filter(isChecked);
  const transactions = toHistory(checked).map(
    ({ input, invoke, outcome, output, return: end }, at): Transaction => {
      const { process } = checked[at] as RecordedOperation;
      const values = outcome === 'ok' ? (output as Output).values : undefined;
      const accesses = accessesOf(input as Operation, values);
      return { process, accesses, invoke, outcome, return: end };
    },
  );
  return { model: 'rw-register', transactions };
}

function accessesOf(operation: Operation, values: Output['values']): readonly Access[] {
  if (operation.type === 'read')
    return operation.keys.map((key, index) =>
      values === undefined
        ? { type: 'read', key }
        : { type: 'read', key, value: values[index] ?? null },
    );
  const { key, value } = operation;
  return value === null ? [] : [{ type: 'write', key, value }];
}

/**
 * A crash ends a client's session, so the client gets a new name. The history alone does not show
 * the crash of an idle client.
 */
function bySession({ world, steps }: FinishedRun): readonly RecordedOperation[] {
  const worlds = new Map(steps.map(({ before }) => [before.time, before]));
  return world.history.map((entry) => {
    const crashes = worlds.get(entry.invoke)?.nodes.get(entry.process)?.crashes ?? 0;
    return crashes === 0 ? entry : { ...entry, process: `${entry.process} after crash ${crashes}` };
  });
}

export const eachLevel: Condition = {
  name: 'consistent at the level of each read',
  judge({ world, steps }) {
    // In a simulated run without a clock, timers fire at any time, so drift is unbounded.
    const hasClocks = world.clock !== undefined || steps.length === 0;
    const history = bySession({ world, steps });
    const verdicts = levels.map((level) =>
      judgeLevel(history, level, promised[level === 'lease' && !hasClocks ? 'any' : level]),
    );
    return (
      verdicts.find(({ verdict }) => verdict === 'violation') ??
      verdicts.find(({ verdict }) => verdict === 'unknown') ?? { verdict: 'ok' }
    );
  },
};
