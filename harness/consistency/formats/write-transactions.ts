/**
 * Writes transactions as Jepsen's events (EDN, JSON or history.txt), or converts them to operations
 * for ndjson.
 */
import type { History } from '../history.ts';
import type { Access, Transaction, TransactionalHistory } from '../transactions/transactions.ts';

export type TransactionFormat = 'jepsen-edn' | 'jepsen-json' | 'jepsen-txt';

export function formatJepsenTransactions(
  { transactions, isUntimed }: TransactionalHistory,
  format: TransactionFormat = 'jepsen-edn',
): string {
  const write = writers[format];
  const events = transactions.flatMap((transaction) => {
    const { invoke, return: end, outcome } = transaction;
    const begin = { at: invoke, text: write(transaction, isUntimed ? outcome : 'invoke') };
    if (isUntimed) return [begin];
    // The process may continue at once, and needs a completion event before it does.
    return [begin, { at: outcome === 'info' ? invoke : end, text: write(transaction, outcome) }];
  });
  return events
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => `${text}\n`)
    .join('');
}

/** Throws TypeError for a history without times. */
export function asOperations({ transactions, isUntimed }: TransactionalHistory): History {
  if (isUntimed) throw new TypeError('its transactions have no invocation times');
  return transactions.map(({ accesses, ...rest }) => ({
    ...rest,
    input: { type: 'txn', accesses: microOperations(accesses, 'invoke') },
    ...(rest.outcome === 'ok' && { output: microOperations(accesses, 'ok') }),
  }));
}

function microOperations(accesses: readonly Access[], event: string): unknown[] {
  return accesses.map((one) => [names[one.type], one.key, knownValue(one, event) ?? null]);
}

type Write = (transaction: Transaction, type: 'invoke' | Transaction['outcome']) => string;

const writers: Readonly<Record<TransactionFormat, Write>> = {
  'jepsen-edn': (transaction, type) =>
    `{:process ${processText(transaction)}, :type :${type}, :f :txn, :value ${ednText(transaction, type)}}`,
  'jepsen-json': ({ process, accesses }, type) =>
    JSON.stringify({
      process: isNumber(process) ? Number(process) : process,
      type,
      f: 'txn',
      value: microOperations(accesses, type),
    }),
  'jepsen-txt': (transaction, type) => {
    const { process } = transaction;
    if (!isNumber(process)) throw new TypeError(`process ${process} is not a number`);
    return `${process}\t:${type}\t:txn\t${ednText(transaction, type)}`;
  },
};

const names = { read: 'r', write: 'w', append: 'append' } as const;
const isNumber = (process: string) => /^(0|[1-9]\d{0,14})$/.test(process);
const processText = ({ process }: Transaction) =>
  isNumber(process) ? process : JSON.stringify(process);

/** A read's value is known only in an `ok` completion. */
function knownValue({ type, value }: Access, event: string): Access['value'] {
  return type === 'read' && event !== 'ok' ? undefined : value;
}

function ednText({ accesses }: Transaction, event: string): string {
  const each = accesses.map((access) => {
    const value = knownValue(access, event) ?? null;
    const text = Array.isArray(value)
      ? `[${value.map((one) => JSON.stringify(one)).join(' ')}]`
      : JSON.stringify(value).replace(/^null$/, 'nil');
    return `[:${names[access.type]} ${JSON.stringify(access.key)} ${text}]`;
  });
  return `[${each.join(' ')}]`;
}
