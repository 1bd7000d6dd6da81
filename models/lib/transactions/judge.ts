/**
 * The clients' history of a transactional store, for the isolation checker. An operation is one
 * transaction, however often it was attempted. No client sees the reads of a rejected attempt.
 */
import {
  type Access as JudgedAccess,
  type RecordedOperation,
  type Transaction,
  type TransactionalHistory,
  toHistory,
  type World,
} from 'lockstep/model';
import type { Operation, Output } from '../../../impl/lib/transactions/client.ts';
import { isIn, type Key, type Value } from '../../../impl/lib/transactions/keys.ts';
import type { Access } from '../../../impl/lib/transactions/message.ts';

/** Lists or registers: whichever the first operation that writes is about. */
export function kindOf(world: World): TransactionalHistory['model'] | undefined {
  const types = world.history.flatMap(({ operation }) =>
    (operation as Operation).accesses.map(({ type }) => type),
  );
  const first = types.find((type) => type === 'append' || type === 'write');
  return first && (first === 'append' ? 'list-append' : 'rw-register');
}

/** The possible keys of the store, and its final contents if they are known. */
export interface Contents {
  readonly keys: readonly Key[];
  readonly stored: ReadonlyMap<Key, Value> | undefined;
}

export function transactionsOf(world: World, { keys, stored }: Contents): TransactionalHistory {
  const model = kindOf(world) ?? 'list-append';
  const nothing = model === 'list-append' ? [] : null;
  const transactions = toHistory([...world.history, ...lastRead(world, stored)]).map(
    (operation): Transaction => {
      const { accesses } = operation.input as Operation;
      const outputs = operation.outcome === 'ok' ? (operation.output as Output) : undefined;
      const judged = accesses.flatMap((access, index) =>
        judgedAccesses(keys, access, outputs?.[index], nothing),
      );
      const { process, invoke, outcome } = operation;
      return { process, invoke, outcome, return: operation.return, accesses: judged };
    },
  );
  return { model, transactions };
}

/** A final transaction reads everything, so that the last writes are observed too. */
function lastRead({ time }: World, stored: Contents['stored']): readonly RecordedOperation[] {
  if (stored === undefined) return [];
  return [
    {
      process: 'the last reader',
      operation: { accesses: [{ type: 'scan', from: '', to: '~' }] },
      invoke: time,
      return: time,
      outcome: { type: 'ok', output: [Object.fromEntries(stored)] },
    },
  ];
}

/** A predicate read becomes a read of every key in its range, absent keys included. */
function judgedAccesses(
  known: readonly Key[],
  access: Access,
  output: Output[number] | undefined,
  nothing: Value | null,
): readonly JudgedAccess[] {
  switch (access.type) {
    case 'read': {
      const { key } = access;
      if (output === undefined) return [{ type: 'read', key }];
      return [{ type: 'read', key, value: (output as Value | null) ?? nothing }];
    }
    case 'scan': {
      const keys = known.filter((key) => isIn(access, key));
      const found = output as Readonly<Record<string, Value>> | undefined;
      return keys.map((key) =>
        found === undefined
          ? { type: 'read', key }
          : { type: 'read', key, value: found[key] ?? nothing },
      );
    }
    default:
      return [access];
  }
}
