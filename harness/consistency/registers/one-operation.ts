/**
 * Converts a register or key-value history to transactions of one access each, so that the
 * transaction checkers apply. This works only if all operations are reads and writes.
 */
import type { History, Operation } from '../history.ts';
import type { AnyObject } from '../linearizability/steps.ts';
import type { Value } from '../objects/value.ts';
import { contentKey, sameContent } from '../plain.ts';
import type { Access, Transaction, TransactionalHistory } from '../transactions/transactions.ts';
import { byInvocation } from '../validate.ts';

/**
 * Returns an error message if the history cannot be converted. `index` maps each transaction to its
 * operation.
 */
export function asTransactions(
  history: History,
  object: AnyObject,
): { history: TransactionalHistory; index: readonly number[] } | string {
  const initial = initialValues(history, object);
  const transactions: Transaction[] = [];
  const order = byInvocation(history);
  for (const index of order) {
    const operation = history[index]!;
    const access = accessOf(operation, object, initial);
    if (typeof access === 'string') return `operation ${index}: ${access}`;
    const { input: _input, output: _output, ...timing } = operation;
    transactions.push({ ...timing, accesses: [access] });
  }
  return { history: { model: 'rw-register', transactions }, index: order };
}

/** The initial value of each key that is read. Those of other keys do not matter. */
function initialValues(history: History, object: AnyObject): ReadonlyMap<string, unknown> {
  const values = new Map<string, unknown>();
  for (const { input, output, outcome } of history) {
    const key = keyOf(input, object);
    if (outcome !== 'ok' || values.has(key)) continue;
    if (object.asRegister?.(input, output)?.type === 'read')
      values.set(key, object.apply(object.initial, input)[0]!.output ?? null);
  }
  return values;
}

const keyOf = (input: unknown, object: AnyObject) => object.partition?.(input) ?? object.name;

function accessOf(
  { input, output, outcome }: Operation,
  object: AnyObject,
  initial: ReadonlyMap<string, unknown>,
): Access | string {
  const access = object.asRegister?.(input, outcome === 'ok' ? output : undefined);
  const what = object.describe(input, output, outcome);
  if (access === undefined) return `${what} is neither a read nor a write`;
  const key = keyOf(input, object);
  const isInitial = initial.has(key) && sameContent(access.value ?? null, initial.get(key));
  if (access.type === 'write') {
    if (isInitial) return `${what} writes the initial value: values are not unique`;
    return { type: 'write', key, value: plainValue(access.value) };
  }
  if (outcome !== 'ok') return { type: 'read', key };
  return { type: 'read', key, value: isInitial ? null : plainValue(access.value) };
}

/** A scalar that is equal for values with equal content. */
function plainValue(value: unknown): NonNullable<Value> {
  const isPlain = ['string', 'number', 'boolean'].includes(typeof value);
  return isPlain ? (value as NonNullable<Value>) : contentKey(value);
}
