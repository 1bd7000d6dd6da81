/**
 * A parsed history without the line and time of its operations, for tests that compare content.
 * whereabouts.test.ts covers those.
 */
import type { Parsed } from '../../../../harness/consistency/formats/format-problem.ts';
import type { History, Origin } from '../../../../harness/consistency/history.ts';
import type { TransactionalHistory } from '../../../../harness/consistency/transactions/transactions.ts';

const content = ({ line: _line, time: _time, ...rest }: Origin): object => rest;

export function withoutOrigins<T extends History | TransactionalHistory>(
  parsed: Parsed<T>,
): Parsed<T> {
  if (!parsed.ok) return parsed;
  const history: History | TransactionalHistory = parsed.value;
  const value =
    'transactions' in history
      ? { ...history, transactions: history.transactions.map(content) }
      : history.map(content);
  return { ...parsed, value: value as unknown as T };
}
