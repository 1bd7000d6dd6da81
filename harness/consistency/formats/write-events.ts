/**
 * Writes a history as events: Jepsen's EDN, JSON or history.txt, Porcupine's key-value format (EDN
 * in one exact shape, strings only), or the log of Jepsen's etcd test. A history that the format
 * cannot express is rejected, so that other checkers get the same history. Only the etcd log can
 * express a compare-and-set that returned false.
 */
import type { History } from '../history.ts';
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
  const saysNo = format === 'etcd-log';
  return eventsOf(history, (index) => pairOf(history, index, { vocabulary, saysNo }))
    .map((event, index) => `${write(event, index)}\n`)
    .join('');
}

// At equal positions invocations come first, because operations that share a position are
// concurrent.
function eventsOf(history: History, pair: (index: number) => [Event, Event]): Event[] {
  const moments = history.flatMap((operation, index) => [
    { at: operation.invoke, index, rank: 0 },
    ...(operation.outcome === 'info' ? [] : [{ at: operation.return, index, rank: 1 }]),
  ]);
  moments.sort((a, b) => a.at - b.at || a.rank - b.rank);
  const events: Event[] = [];
  const open = new Map<string, Event>();
  for (const { index, rank } of moments) {
    const [asked, answered] = pair(index);
    if (rank === 1) events.push(answered);
    else {
      // If the process's previous operation was indeterminate, its :info event must be written
      // before this invocation.
      const before = open.get(asked.process);
      if (before !== undefined) events.push(before);
      open.delete(asked.process);
      events.push(asked);
      if (answered.type === 'info') open.set(asked.process, answered);
    }
  }
  return [...events, ...open.values()];
}

interface Setting {
  readonly vocabulary: Vocabulary;
  /**
   * Whether a compare-and-set that ends in :fail returned false. Only one format has this meaning.
   */
  readonly saysNo: boolean;
}

function pairOf(history: History, index: number, { vocabulary, saysNo }: Setting): [Event, Event] {
  const operation = history[index]!;
  const word = wordFor(vocabulary, operation);
  const { process, outcome, output } = operation;
  const input = operation.input as Record<string, unknown>;
  if (word.owned && input.owner !== process)
    throw new TypeError(`operation ${index}: its owner is not its process`);
  const given = word.fields.map((name) => input[name]);
  const value = given.length < 2 ? (given[0] ?? null) : given;
  const key = input.key === undefined ? {} : { key: input.key };
  const asked = { process, type: 'invoke' as const, f: word.f[0]!, ...key, value };
  const isAmbiguous = word.answer === 'took place or failed';
  if (outcome === 'fail' && isAmbiguous && saysNo)
    throw new TypeError(
      `operation ${index}: in this format, :fail on a ${word.f[0]} means that it returned false`,
    );
  if (outcome !== 'ok') return [asked, { ...asked, type: outcome }];
  if (word.answer === 'value' || word.answer === 'members')
    return [asked, { ...asked, type: 'ok', value: output }];
  if (word.answer === 'nothing') {
    if ((output ?? null) !== null)
      throw new TypeError(
        `operation ${index}: the format cannot store the result of a ${word.f[0]}`,
      );
    return [asked, { ...asked, type: 'ok' }];
  }
  if (typeof output !== 'boolean')
    throw new TypeError(`operation ${index}: the result of a ${word.f[0]} must be true or false`);
  if (output) return [asked, { ...asked, type: 'ok' }];
  if (!isAmbiguous) return [asked, { ...asked, type: 'ok', value: false }];
  if (saysNo) return [asked, { ...asked, type: 'fail' }];
  throw new TypeError(
    `operation ${index}: the ${word.f[0]} returned false, and :fail would mean that it did not happen`,
  );
}

// Jepsen's formats get an :index. Without it, :fail would be read with the first release's meaning
// (first-release.ts).
const writers: Readonly<Record<EventFormat, (event: Event, index: number) => string>> = {
  'jepsen-edn': (event, index) => edn(event, `:index ${index}, `),
  'jepsen-json': ({ process, ...rest }, index) =>
    JSON.stringify({ index, process: named(process), ...rest }),
  'jepsen-txt': printed,
  'porcupine-kv': (event) => edn(inTexts(event)),
  'etcd-log': (event) => `INFO  jepsen.util - ${printed(event)}`,
};

function printed({ process, type, f, key, value }: Event): string {
  const whole = key === undefined ? value : [key, value];
  return `${numbered(process)}\t:${type}\t:${f}\t${printEdn(whole)}`;
}

function edn({ process, type, f, key, value }: Event, index = ''): string {
  const keyed = key === undefined ? '' : `:key ${printEdn(key)}, `;
  return `{${index}:process ${printEdn(named(process))}, :type :${type}, :f :${f}, ${keyed}:value ${printEdn(value)}}`;
}

function inTexts(event: Event): Event {
  const { process, type, f, value } = event;
  numbered(process);
  if (type !== 'invoke' && type !== 'ok') throw new TypeError(`the format has no :${type}`);
  if (!['get', 'put', 'append'].includes(f)) throw new TypeError(`the format has no ${f}`);
  if (f === 'get' && type === 'invoke') return event;
  if (value !== null && typeof value !== 'string')
    throw new TypeError(`${JSON.stringify(value)} is not a string`);
  return { ...event, value: value ?? '' };
}

const named = (process: string) =>
  /^(0|[1-9]\d{0,14})$/.test(process) ? Number(process) : process;

function numbered(process: string): number {
  const number = named(process);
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
