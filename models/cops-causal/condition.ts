/**
 * What clients rely on: causal consistency with one order of conflicting writes, in which a
 * get-transaction reads one cut.
 */
import {
  type Access,
  type Condition,
  checkIsolation,
  type Transaction,
  type TransactionalHistory,
  toHistory,
  type World,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/cops-causal/message.ts';

/**
 * Each session is a process. A put without a reply is outside its session, since later operations
 * do not depend on it.
 */
export function transactionsOf({ history }: World): TransactionalHistory {
  const transactions = toHistory(history).flatMap((call, index): readonly Transaction[] => {
    const operation = call.input as Operation;
    const output = call.outcome === 'ok' ? (call.output as Output) : undefined;
    const accesses: readonly Access[] =
      operation.type === 'put'
        ? [{ type: 'write', key: operation.key, value: operation.value }]
        : (output?.items ?? []).map(({ key, value }) => ({ type: 'read', key, value }));
    const process = `${call.process} ${output?.session ?? `call ${index}`}`;
    const { invoke, outcome } = call;
    return accesses.length === 0
      ? []
      : [{ process, invoke, outcome, return: call.return, accesses }];
  });
  return { model: 'rw-register', transactions };
}

export const causal: Condition = {
  name: 'causally consistent',
  judge: ({ world }) => checkIsolation('causal', transactionsOf(world)),
};
