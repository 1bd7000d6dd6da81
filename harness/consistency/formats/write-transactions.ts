/**
 * Writes transactions as Jepsen's events (EDN, JSON or history.txt), or converts them to operations
 * for ndjson. In Jepsen's terms, each read or write of a transaction is a *micro-operation*, such
 * as `[:append 3 1]`. See jepsen-transactions.ts for the format.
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
    // A history without times has only completions.
    if (isUntimed) return [{ at: invoke, text: write(transaction, outcome) }];
    // An indeterminate transaction never returns. But its process may continue at once, and needs a
    // completion before it does.
    const completedAt = outcome === 'info' ? invoke : end;
    return [
      { at: invoke, text: write(transaction, 'invoke') },
      { at: completedAt, text: write(transaction, outcome) },
    ];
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

type EventType = 'invoke' | Transaction['outcome'];

/** The accesses as `[name, key, value]`, as an event of this type shows them. */
function microOperations(accesses: readonly Access[], type: EventType): unknown[] {
  return accesses.map((access) => [microNames[access.type], access.key, valueIn(type, access)]);
}

type Write = (transaction: Transaction, type: EventType) => string;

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

const microNames = { read: 'r', write: 'w', append: 'append' } as const;
const isNumber = (process: string) => /^(0|[1-9]\d{0,14})$/.test(process);
const processText = ({ process }: Transaction) =>
  isNumber(process) ? process : JSON.stringify(process);

/** A read's value is known only in an `ok` completion, and is nil in any other event. */
function valueIn(type: EventType, access: Access): Access['value'] {
  return access.type === 'read' && type !== 'ok' ? null : (access.value ?? null);
}

function ednText({ accesses }: Transaction, type: EventType): string {
  const texts = accesses.map(
    (access) =>
      `[:${microNames[access.type]} ${JSON.stringify(access.key)} ${ednValue(valueIn(type, access))}]`,
  );
  return `[${texts.join(' ')}]`;
}

function ednValue(value: Access['value']): string {
  if (Array.isArray(value)) return `[${value.map((item) => JSON.stringify(item)).join(' ')}]`;
  return JSON.stringify(value).replace(/^null$/, 'nil');
}
