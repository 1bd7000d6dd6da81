/**
 * Writes a history as events: Jepsen's EDN, JSON or history.txt, Porcupine's key-value format (EDN
 * in one exact shape, strings only), or the log of Jepsen's etcd test. A history that the format
 * cannot express is rejected, so that other checkers get the same history. Only the etcd log can
 * express a compare-and-set that returned false.
 */
import type { History, Operation } from '../history.ts';
import { type Vocabulary, wordFor } from './vocabulary.ts';

export type EventFormat = 'jepsen-edn' | 'jepsen-json' | 'jepsen-txt' | 'porcupine-kv' | 'etcd-log';

interface Event {
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly key?: unknown;
  readonly value: unknown;
}

/** One event per line. Throws TypeError, naming the operation, if the format cannot express it. */
export function formatEvents(
  history: History,
  vocabulary: Vocabulary,
  format: EventFormat,
): string {
  const write = writers[format];
  const dialect = { vocabulary, failMeansFalse: format === 'etcd-log' };
  return eventsOf(history, dialect)
    .map((event, index) => `${write(event, index)}\n`)
    .join('');
}

interface Dialect {
  readonly vocabulary: Vocabulary;
  /** Whether a compare-and-set that ends in :fail returned false. Only the etcd log means that. */
  readonly failMeansFalse: boolean;
}

function eventsOf(history: History, dialect: Dialect): Event[] {
  const moments = history.flatMap((operation, index) => [
    { at: operation.invoke, index, isReturn: false },
    ...(operation.outcome === 'info' ? [] : [{ at: operation.return, index, isReturn: true }]),
  ]);
  // At equal positions invocations come first, because operations that share a position are
  // concurrent.
  moments.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
  const events: Event[] = [];
  // An indeterminate operation has no time of return. Its :info event is written just before the
  // next invocation of its process, or else at the end.
  const pendingInfos = new Map<string, Event>();
  for (const { index, isReturn } of moments) {
    const invocation = invocationOf(history[index]!, index, dialect);
    const completion = { ...invocation, ...endingOf(history[index]!, index, dialect) };
    if (isReturn) {
      events.push(completion);
      continue;
    }
    const { process } = invocation;
    const pendingInfo = pendingInfos.get(process);
    if (pendingInfo !== undefined) events.push(pendingInfo);
    pendingInfos.delete(process);
    events.push(invocation);
    if (completion.type === 'info') pendingInfos.set(process, completion);
  }
  return [...events, ...pendingInfos.values()];
}

const refusal = (index: number, why: string) => new TypeError(`operation ${index}: ${why}`);

function invocationOf(operation: Operation, index: number, { vocabulary }: Dialect): Event {
  const word = wordFor(vocabulary, operation);
  const { process } = operation;
  const input = operation.input as Record<string, unknown>;
  if (word.owned && input.owner !== process) throw refusal(index, 'its owner is not its process');
  const values = word.fields.map((name) => input[name]);
  const value = values.length < 2 ? (values[0] ?? null) : values;
  const key = input.key === undefined ? {} : { key: input.key };
  return { process, type: 'invoke', f: word.f[0]!, ...key, value };
}

/** The fields in which the completion of an operation differs from its invocation. */
function endingOf(
  operation: Operation,
  index: number,
  { vocabulary, failMeansFalse }: Dialect,
): { readonly type: Event['type']; readonly value?: unknown } {
  const {
    answer,
    f: [f],
  } = wordFor(vocabulary, operation);
  const { outcome, output } = operation;
  const isCompareAndSet = answer === 'took place or failed';
  if (outcome === 'fail' && isCompareAndSet && failMeansFalse)
    throw refusal(index, `in this format, :fail on a ${f} means that it returned false`);
  if (outcome !== 'ok') return { type: outcome };
  if (answer === 'value' || answer === 'members') return { type: 'ok', value: output };
  if (answer === 'nothing') {
    if ((output ?? null) === null) return { type: 'ok' };
    throw refusal(index, `the format cannot store the result of a ${f}`);
  }
  if (typeof output !== 'boolean')
    throw refusal(index, `the result of a ${f} must be true or false`);
  if (output) return { type: 'ok' };
  if (!isCompareAndSet) return { type: 'ok', value: false };
  if (failMeansFalse) return { type: 'fail' };
  throw refusal(index, `the ${f} returned false, and :fail would mean that it did not happen`);
}

// Jepsen's formats get an :index. Without it, :fail would be read with the first release's meaning
// (first-release.ts).
const writers: Readonly<Record<EventFormat, (event: Event, index: number) => string>> = {
  'jepsen-edn': (event, index) => ednLine(event, `:index ${index}, `),
  'jepsen-json': ({ process, ...rest }, index) =>
    JSON.stringify({ index, process: asNumberIfPossible(process), ...rest }),
  'jepsen-txt': textLine,
  'porcupine-kv': (event) => ednLine(forPorcupine(event)),
  'etcd-log': (event) => `INFO  jepsen.util - ${textLine(event)}`,
};

function textLine({ process, type, f, key, value }: Event): string {
  const whole = key === undefined ? value : [key, value];
  return `${requireNumber(process)}\t:${type}\t:${f}\t${printEdn(whole)}`;
}

function ednLine({ process, type, f, key, value }: Event, index = ''): string {
  const keyed = key === undefined ? '' : `:key ${printEdn(key)}, `;
  return `{${index}:process ${printEdn(asNumberIfPossible(process))}, :type :${type}, :f :${f}, ${keyed}:value ${printEdn(value)}}`;
}

/** Porcupine takes only numbered processes, successful operations and string values. */
function forPorcupine(event: Event): Event {
  const { process, type, f, value } = event;
  requireNumber(process);
  if (type !== 'invoke' && type !== 'ok') throw new TypeError(`the format has no :${type}`);
  if (!['get', 'put', 'append'].includes(f)) throw new TypeError(`the format has no ${f}`);
  if (f === 'get' && type === 'invoke') return event;
  if (value !== null && typeof value !== 'string')
    throw new TypeError(`${JSON.stringify(value)} is not a string`);
  return { ...event, value: value ?? '' };
}

const asNumberIfPossible = (process: string) =>
  /^(0|[1-9]\d{0,14})$/.test(process) ? Number(process) : process;

function requireNumber(process: string): number {
  const number = asNumberIfPossible(process);
  if (typeof number === 'string') throw new TypeError(`process ${process} is not a number`);
  return number;
}

function printEdn(value: unknown): string {
  if (value === null || value === undefined) return 'nil';
  if (Array.isArray(value)) return `[${value.map(printEdn).join(' ')}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  const entries = Object.entries(value).map(([key, part]) => `${printEdn(key)} ${printEdn(part)}`);
  return `{${entries.join(', ')}}`;
}
