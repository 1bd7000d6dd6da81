/** An isolation level as a model's `condition`. Each call of a client is one transaction. */
import type { Operation } from '../../consistency/history.ts';
import { type LevelName, transactionalLevels } from '../../consistency/levels.ts';
import { explainWitness } from '../../consistency/transactions/explain.ts';
import { judgeTransactions } from '../../consistency/transactions/judge.ts';
import type {
  Access,
  Transaction,
  TransactionalHistory,
} from '../../consistency/transactions/transactions.ts';
import type { VacuityCheck } from '../../consistency/vacuity/vacuity.ts';
import { InvalidModelError } from '../../invalid-model.ts';
import { showValue } from '../../simulation/describe.ts';
import type { World } from '../../simulation/world.ts';
import type { Condition, ConditionVerdict } from '../model/condition.ts';
import { oneOf } from '../model/validation/rule.ts';
import { validated } from '../model/validation/validate.ts';
import { toHistory } from './operations.ts';

const levelRule = oneOf(Object.keys(transactionalLevels));

/** The conditions that `isolationLevel` has made, by their `judge`, which survives a copy. */
const levels = new WeakMap<
  Condition['judge'],
  { readonly level: LevelName; readonly historyIn: (world: World) => TransactionalHistory }
>();

/**
 * The condition that the clients' transactions have an isolation level. Each value may be written
 * to a key only once.
 *
 * @param accessesOf The reads and writes of a call, in order. `output` is undefined unless the call
 * returned `ok`. By default, the operation is that list, and the output is the same list with the
 * value of each read. A key that was never written reads as `null`.
 * @throws TypeError if there is no such level.
 * @example condition: isolationLevel('snapshot-isolation')
 */
export function isolationLevel<Input, Output>(
  level: LevelName,
  accessesOf?: (operation: Input, output: Output | undefined) => readonly Access[],
): Condition {
  validated(levelRule, level, 'isolationLevel()');
  const transactionOf = ({ input, output, ...call }: Operation): Transaction => {
    const given = accessesOf
      ? accessesOf(input as Input, output as Output)
      : accessesFromOutput(input, output);
    return { ...call, accesses: checkedAccesses(given, call.outcome === 'ok') };
  };
  const historyIn = (world: World): TransactionalHistory =>
    historyOf(toHistory(world.history).map(transactionOf));
  const judge: Condition['judge'] = ({ world }) => checkIsolation(level, historyIn(world));
  levels.set(judge, { level, historyIn });
  return { name: level, judge };
}

/** Whether `isolationLevel` made this condition, which then reads only the client history. */
export function isIsolationLevel({ judge }: Condition): boolean {
  return levels.has(judge);
}

/** Adds the history of a world that such a condition has accepted. */
export function addIsolation(vacuity: VacuityCheck, { judge }: Condition, world: World): void {
  const known = levels.get(judge);
  if (known === undefined) return;
  vacuity.addTransactions(known.historyIn(world), (spoiled) =>
    checkIsolation(known.level, spoiled),
  );
}

/**
 * The verdict of a `condition` that builds the history itself, or chooses the level for each run.
 *
 * @example judge: ({ world }) => checkIsolation(levelOf(world), transactionsOf(world))
 */
export function checkIsolation(level: LevelName, history: TransactionalHistory): ConditionVerdict {
  validated(levelRule, level, 'checkIsolation()');
  const { levels: verdicts, compiled } = judgeTransactions(history);
  const verdict = verdicts[level];
  if (verdict.verdict !== 'violation') return verdict;
  // A level may be violated because a weaker level is, whose verdict then has the witness.
  const cause = verdict.by === undefined ? verdict : verdicts[verdict.by];
  const witness = 'witness' in cause ? cause.witness : undefined;
  const why =
    witness === undefined || compiled === undefined
      ? 'no order of the transactions explains what they saw'
      : explainWitness(history, compiled, witness);
  const words = `${level}: ${transactionalLevels[level].promise}\n${why}`;
  return { verdict: 'violation', broken: level, words };
}

function refuse(problem: string, value: unknown): never {
  throw new InvalidModelError('isolationLevel', [`${problem}, but got ${showValue(value)}`]);
}

/** Only the values of reads come from the output, so that a store cannot hide a write. */
function accessesFromOutput(operation: unknown, output: unknown): unknown {
  if (!Array.isArray(operation) || output === undefined) return operation;
  return operation.map((access, at) => {
    if (access?.type !== 'read') return access;
    const { type, key, value } = Object(Object(output)[at]);
    if (type === 'read' && key === access.key) return { type, key, value };
    return refuse('needs an output that repeats the accesses, or a second argument', output);
  });
}

function checkedAccesses(accesses: unknown, isCommitted: boolean): readonly Access[] {
  if (!Array.isArray(accesses))
    refuse('needs a list of accesses, from the operation or its second argument', accesses);
  return accesses.map((access): Access => {
    const { type, key, value } = Object(access);
    const isWrite =
      (type === 'write' || type === 'append') &&
      ['string', 'number', 'boolean'].includes(typeof value);
    if (!(isWrite || type === 'read') || !['string', 'number'].includes(typeof key))
      refuse(
        "needs accesses of the form { type: 'read' | 'write' | 'append', key, value }, with simple values",
        access,
      );
    if (!isWrite && !isCommitted) return { type, key } as Access;
    if (value === undefined) refuse('needs the value of a committed read, or null', access);
    return { type, key, value };
  });
}

/** The keys hold lists or registers, as the accesses show. */
function historyOf(transactions: readonly Transaction[]): TransactionalHistory {
  const all = transactions.flatMap(({ accesses }) => accesses);
  const [write, append] = ['write', 'append'].map((kind) => all.find(({ type }) => type === kind));
  if (write && append) refuse('needs either writes or appends', [write, append]);
  const hasLists = append || (!write && all.some(({ value }) => Array.isArray(value)));
  if (!hasLists) return { model: 'rw-register', transactions };
  const withListValue = (access: Access): Access => {
    if (access.type !== 'read' || access.value === undefined || Array.isArray(access.value))
      return access;
    return access.value === null
      ? { ...access, value: [] }
      : refuse('needs a list as the value of a read', access);
  };
  return {
    model: 'list-append',
    transactions: transactions.map((transaction) => ({
      ...transaction,
      accesses: transaction.accesses.map(withListValue),
    })),
  };
}
