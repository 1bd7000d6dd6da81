/**
 * Reads transactions in the format of Jepsen and Elle: events whose :value is a list of
 * micro-operations, whatever :f is.
 *
 *     {:process 0, :type :invoke, :f :txn, :value [[:append 3 1] [:r 3 nil]]}
 *     {:process 0, :type :ok,     :f :txn, :value [[:append 3 1] [:r 3 [2 1]]]}
 *
 * Lists use :append and :r; registers use :w and :r. A list read as nil was empty. For an aborted
 * or indeterminate transaction the writes come from the invocation, and the reads are unknown.
 *
 * In ndjson the input is `{"type":"txn","accesses":[...]}`, and the output is the completed list.
 */
import { type Fault, faultsOf } from '../faults.ts';
import type { Value } from '../objects/value.ts';
import { untied } from '../ties.ts';
import type {
  Access,
  Transaction,
  TransactionalHistory,
  TransactionKey,
} from '../transactions/transactions.ts';
import { type HistoryEvent, inLines, matchEvents, type Span } from './events.ts';
import type { FormatProblem, Parsed } from './format-problem.ts';
import { readNdjson } from './ndjson.ts';
import { type FormatName, notesOf, readEvents } from './read-history.ts';
import { located, locatedProblems, type Source } from './source.ts';
import { vocabularies } from './vocabulary.ts';

type Model = TransactionalHistory['model'];

/** The function of a transaction, in EDN, in history.txt or in JSON. */
const txnFunction = /:f\s+:txn\b|:txn\t|"(f|type)"\s*:\s*":?txn"/;
/** The start of a list of micro-operations, such as `[[:append 3`. */
const microOperations = /[[(]\s*[[(]\s*(:|":?)(append|r|w|read|write)\b[^\]]/;

/** Whether a text looks like events of transactions. */
export function isTransactional(text: string): boolean {
  const start = text.slice(0, 1 << 16);
  return txnFunction.test(start) || microOperations.test(start);
}

/** The contents of a file of transactions: the history and the injected faults. */
export interface TransactionRecording {
  readonly history: TransactionalHistory;
  readonly faults: readonly Fault[];
}

export function parseJepsenTransactions(
  text: string,
  format: FormatName = 'jepsen-edn',
): Parsed<TransactionalHistory> {
  const read = readTransactionRecording(text, format);
  return read.ok ? { ok: true, value: read.value.history } : read;
}

/**
 * The model is `list-append` if anything is appended or any list is read, and otherwise
 * `rw-register`.
 */
export function readTransactionRecording(
  source: Source,
  format: FormatName,
): Parsed<TransactionRecording> {
  if (format === 'ndjson' || format === 'json') return fromNdjson(source);
  const read = readEvents(source, format, (events) => [...events]);
  if (!read.ok) return locatedProblems(source, read.problems);
  const parsed = fromEvents(read.value.result);
  if (!parsed.ok) return locatedProblems(source, parsed.problems);
  const history = { ...parsed.value, transactions: located(source, parsed.value.transactions) };
  const notes = notesOf(source, read.value.unused ?? []);
  const value = { history, faults: faultsOf(read.value.nemesis) };
  return { ok: true, value, ...(notes.length > 0 && { notes }) };
}

function fromNdjson(source: Source): Parsed<TransactionRecording> {
  const read = readNdjson(source);
  if (!read.ok) return read;
  // If equal times leave the order open, the checker reports them.
  const { history: ordered, loose } = untied(read.value.history);
  const operations = loose === undefined ? ordered : read.value.history;
  const hasLists = operations.some(
    ({ input, output }) => usesLists({ value: accessesOf(input) }) || usesLists({ value: output }),
  );
  const model: Model = hasLists ? 'list-append' : 'rw-register';
  const transactions: Transaction[] = [];
  const problems: FormatProblem[] = [];
  for (const { input, output, ...rest } of operations) {
    // The operation is turned into a pair of events, so that both formats are checked alike.
    const event = { line: rest.line!, process: rest.process, f: '' };
    const invocation = { ...event, type: 'invoke', value: accessesOf(input) } as const;
    const transaction = toTransaction(
      invocation,
      { ...event, type: rest.outcome, value: output },
      model,
    );
    if (typeof transaction !== 'string') transactions.push({ ...rest, ...transaction });
    else problems.push({ ...rest, line: event.line, message: transaction });
  }
  if (problems.length > 0) return { ok: false, problems: inLines(problems) };
  transactions.sort((a, b) => a.invoke - b.invoke);
  return { ok: true, value: { history: { model, transactions }, faults: read.value.faults } };
}

const accessesOf = (input: unknown): unknown => (input as { accesses?: unknown } | null)?.accesses;

function fromEvents(events: readonly HistoryEvent[]): Parsed<TransactionalHistory> {
  const model: Model = events.some(usesLists) ? 'list-append' : 'rw-register';
  const isTimed = events.some(({ type }) => type === 'invoke') && !events.some(lacksProcess);
  const { spans, problems } = isTimed ? matchEvents(events) : matchByContent(events);
  const transactions: Transaction[] = [];
  for (const { from, to } of spans) {
    const invocation = events[from]!;
    const completion = to === undefined ? undefined : events[to]!;
    const transaction = toTransaction(invocation, completion, model);
    if (typeof transaction === 'string') {
      problems.push({ line: (completion ?? invocation).line, message: transaction });
      continue;
    }
    const returned = transaction.outcome === 'info' ? Infinity : returnOf({ from, to });
    const process = transaction.process || `T${from}`;
    const { line, time } = completion ?? invocation;
    transactions.push({ ...transaction, process, invoke: from, return: returned, line, time });
  }
  if (problems.length > 0) return { ok: false, problems: inLines(problems) };
  return { ok: true, value: { model, transactions, ...(!isTimed && { isUntimed: true }) } };
}

/** A transaction that consists of a single event must still return after it was invoked. */
function returnOf({ from, to }: Span): number {
  if (to === undefined) return Infinity;
  return to === from ? to + 0.5 : to;
}

const lacksProcess = ({ process }: HistoryEvent) => process === '';

/**
 * Matches events by content. Without invocations, each event is a transaction. Without processes, a
 * completion is matched with the first open invocation that has the same micro-operations. That may
 * be the wrong one, so its time is not used.
 */
function matchByContent(events: readonly HistoryEvent[]) {
  const spans: Span[] = [];
  const problems: FormatProblem[] = [];
  const open = new Map<string, Span[]>();
  for (const [at, { type, value }] of events.entries()) {
    const content = Array.isArray(value) ? value.map(withoutResult).join() : '';
    if (type === 'invoke') {
      const span: Span = { from: at };
      spans.push(span);
      open.set(content, [...(open.get(content) ?? []), span]);
      continue;
    }
    const span = open.get(content)?.shift();
    if (span === undefined) spans.push({ from: at, to: at });
    else span.to = at;
  }
  return { spans, problems };
}

/** A micro-operation without its result. */
function withoutResult(micro: unknown): string {
  if (!Array.isArray(micro)) return '';
  return JSON.stringify(isRead(micro[0]) ? micro.slice(0, 2) : micro);
}

/** Whether the event appends to a list or reads one. */
function usesLists({ value }: Pick<HistoryEvent, 'value'>): boolean {
  if (!Array.isArray(value)) return false;
  return value.some(
    (micro) => Array.isArray(micro) && (nameOf(micro[0]) === 'append' || Array.isArray(micro[2])),
  );
}

const nameOf = (word: unknown) => (typeof word === 'string' ? word.replace(/^:/, '') : '');
const isRead = (word: unknown) => ['r', 'read'].includes(nameOf(word));

/**
 * The functions of the built-in objects, such as :read. Their value may be nil too, but they are
 * refused, because they show that the file is no history of transactions.
 */
const functionsOfObjects = new Set(
  Object.values(vocabularies).flatMap(({ words }) => Object.values(words).flatMap(({ f }) => f)),
);

/** Returns the transaction without its times, or what is wrong with the events. */
function toTransaction(
  invocation: HistoryEvent,
  completion: HistoryEvent | undefined,
  model: Model,
): Omit<Transaction, 'invoke' | 'return'> | string {
  const { process, f, value: invoked } = invocation;
  const outcome =
    completion === undefined || completion.type === 'invoke' ? 'info' : completion.type;
  const answered = outcome === 'ok' ? completion!.value : invoked;
  // As in Elle, an operation without a value, such as :init, is a transaction that does nothing.
  const isEmpty = (invoked ?? answered ?? null) === null && f !== '' && !functionsOfObjects.has(f);
  if (isEmpty) return { process, outcome, accesses: [] };
  if (!Array.isArray(invoked) || !Array.isArray(answered)) {
    const value = JSON.stringify(Array.isArray(invoked) ? answered : invoked) ?? 'missing';
    return `${f || 'this'} is not a transaction: its value is ${value}, not a list of micro-operations such as [[:r 1 nil]]`;
  }
  if (answered.length !== invoked.length)
    return `the transaction was invoked with ${invoked.length} micro-operations and completed with ${answered.length}`;
  const accesses: Access[] = [];
  for (const [index, micro] of answered.entries()) {
    const access = toAccess(micro, outcome === 'ok', model);
    if (typeof access === 'string') return access;
    if (withoutResult(invoked[index]) !== withoutResult(micro))
      return `micro-operation ${index + 1} differs from the invocation`;
    accesses.push(access);
  }
  return { process, outcome, accesses };
}

function toAccess(micro: unknown, isResultKnown: boolean, model: Model): Access | string {
  if (!Array.isArray(micro) || micro.length < 2 || micro.length > 3)
    return `a micro-operation has three elements, such as [:r 1 nil], not ${JSON.stringify(micro)}`;
  const [word, key, value = null] = micro as [unknown, unknown, unknown];
  if (typeof key !== 'string' && typeof key !== 'number')
    return `a key must be a number or a string, not ${JSON.stringify(key)}`;
  if (isRead(word)) return toRead(key, isResultKnown ? value : undefined, model);
  const name = nameOf(word);
  if (name !== 'append' && name !== 'w' && name !== 'write')
    return `there is no micro-operation ${JSON.stringify(word)}; there are :append, :w and :r`;
  if ((name === 'append') !== (model === 'list-append'))
    return 'lists and registers are mixed in one history';
  if (!isElement(value)) return `:${name} needs a number, a string or a boolean`;
  return { type: name === 'append' ? 'append' : 'write', key, value };
}

function toRead(key: TransactionKey, value: unknown, model: Model): Access | string {
  if (value === undefined) return { type: 'read', key };
  if (model === 'rw-register')
    return value === null || isElement(value)
      ? { type: 'read', key, value }
      : `a register cannot hold the value ${JSON.stringify(value)}`;
  if (value === null) return { type: 'read', key, value: [] };
  if (!Array.isArray(value) || !value.every(isElement))
    return `the result of the read is not a list of values: ${JSON.stringify(value)}`;
  return { type: 'read', key, value };
}

function isElement(value: unknown): value is NonNullable<Value> {
  return ['string', 'number', 'boolean'].includes(typeof value);
}
