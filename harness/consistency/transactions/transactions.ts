/**
 * Transactional histories: each transaction's micro-operations and their results. There are two
 * models, as in Elle (Kingsbury and Alvaro, VLDB 2020): list-append and rw-register. This file has
 * only the types.
 */
import type { Origin, OutcomeType } from '../history.ts';
import type { Value } from '../objects/value.ts';

/** Keys 1 and "1" are different keys. */
export type TransactionKey = string | number;

/** One micro-operation. `null` is a register's initial value, and cannot be written. */
export type Access =
  | {
      readonly type: 'append' | 'write';
      readonly key: TransactionKey;
      readonly value: NonNullable<Value>;
    }
  /**
   * `value` is absent if it is unknown. In the `list-append` model it is a list, initially empty.
   */
  | {
      readonly type: 'read';
      readonly key: TransactionKey;
      readonly value?: Value | readonly NonNullable<Value>[];
    };

/**
 * One transaction of a process: its micro-operations in program order, its positions in time, and
 * its outcome.
 *
 * @example
 * {
 *   process: '0', accesses: [{ type: 'append', key: 'x', value: 1 }],
 *   invoke: 0, return: 1, outcome: 'ok'
 * }
 */
export interface Transaction extends Origin {
  readonly process: string;
  readonly accesses: readonly Access[];
  readonly invoke: number;
  /**
   * `ok`: committed. `fail`: aborted; its writes are still listed. `info`: may have committed; its
   * reads are unknown.
   */
  readonly outcome: OutcomeType;
  /** `Infinity` for `info`. */
  readonly return: number;
  /** As in `Operation`. */
  readonly isFinal?: boolean;
}

/** The input of `judgeTransactions`: transactions in one of Elle's two models. */
export interface TransactionalHistory {
  readonly model: 'list-append' | 'rw-register';
  /** In the order of their invocations. */
  readonly transactions: readonly Transaction[];
  /**
   * Set if invocation times are unknown. Positions then give the order within each process, but no
   * real-time order.
   */
  readonly isUntimed?: boolean;
}
