/** Detects the format of a history file, and reads it for an object. */
import { type Fault, faultsOf } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { lineText } from '../whereabouts.ts';
import { type HistoryEvent, type Interpret, pairEvents } from './events.ts';
import { isOfFirstRelease } from './first-release.ts';
import type { FormatProblem, Parsed } from './format-problem.ts';
import { acceptor, interpreter, withNamedValues } from './interpret.ts';
import { type Consume, type Consumed, consumed, readJepsenEvents } from './jepsen.ts';
import { readLogLines } from './log-lines.ts';
import { type Recording, readNdjson, readNdjsonFaults } from './ndjson.ts';
import { Notes } from './notes.ts';
import { filesOf, located, locatedProblems, type Source, startOf } from './source.ts';
import type { Vocabulary } from './vocabulary.ts';
import type { EventFormat } from './write-events.ts';

/** The formats of history files; see docs/history-formats.md. */
export type FormatName = 'ndjson' | 'json' | EventFormat;

export const formatNames: readonly FormatName[] = [
  'ndjson',
  'json',
  'jepsen-edn',
  'jepsen-json',
  'jepsen-txt',
  'porcupine-kv',
  'etcd-log',
];

const beginning = 1 << 16;
/**
 * Matches as strictly as Porcupine does: these fields in this order, with string keys. A get never
 * returns nil.
 */
const porcupine = /^\{:process \d+, :type :\w+, :f :(get|put|append), :key "/;
const nilRead = /:type :ok, :f :get, :key "[^"]*", :value nil/;
const printed = /^(.*\s)?(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:\S/m;

/** Detects the format from the start of the text. Returns `undefined` if it is not recognised. */
export function detectFormat(text: string): FormatName | undefined {
  const start = text.slice(0, beginning);
  if (/^INFO\s+jepsen\.util - /m.test(start)) return 'etcd-log';
  const content = withoutComments(start);
  if (porcupine.test(content) && !nilRead.test(content)) return 'porcupine-kv';
  if (/^[[(]?\s*(#[\w./]+\s*)?\{\s*:/.test(content)) return 'jepsen-edn';
  const isOurs =
    /"([iI]nput|outcome|fault)"\s*:/.test(content) && !/"type"\s*:\s*":?invoke"/.test(content);
  if (/^\[\s*(\{|\])/.test(content))
    return isOurs || /^\[\s*\]/.test(content) ? 'json' : 'jepsen-json';
  if (/^\{\s*"/.test(content)) return isOurs ? 'ndjson' : 'jepsen-json';
  if (printed.test(content)) return 'jepsen-txt';
  return content === '' && /^\s*#/.test(start) ? 'ndjson' : undefined;
}

/**
 * Skips leading blank lines and comments: lines that begin with ; or with a # that does not start a
 * tag or set.
 */
function withoutComments(text: string): string {
  let at = 0;
  for (;;) {
    const end = text.indexOf('\n', at);
    const line = text.slice(at, end < 0 ? text.length : end).trim();
    if (line !== '' && !/^(;|#(?![{_]|[\w./]+\s*\{))/.test(line)) return text.slice(at).trimStart();
    if (end < 0) return '';
    at = end + 1;
  }
}

/** How to read a history for an object. */
export interface Meaning {
  readonly vocabulary: Vocabulary;
  readonly format: FormatName;
}

export function meaningOf(vocabulary: Vocabulary, format: FormatName): Meaning {
  return { vocabulary, format };
}

/** Event formats require a `meaning`. */
export function readHistory(
  text: string,
  format: FormatName,
  meaning: Meaning | undefined,
): Parsed<History> {
  const read = readRecording(text, format, meaning);
  return read.ok ? { ...read, value: read.value.history } : read;
}

/** The history and its faults, in one pass over the text. */
export function readRecording(
  source: Source,
  format: FormatName,
  meaning: Meaning | undefined,
): Parsed<Recording> {
  if (format === 'ndjson' || format === 'json')
    return readNdjson(source, meaning && acceptor(meaning.vocabulary));
  if (meaning === undefined) {
    const message = `the ${format} format has no mapping to this object's operations; use ndjson`;
    return locatedProblems(source, [{ line: 1, message }]);
  }
  const keyed = readOperations(source, meaning, false);
  if (keyed.ok || !meaning.vocabulary.words.write?.isCompound) return keyed;
  // Only the reads show whether a pair is [key value] or one value.
  const paired = readOperations(source, meaning, true);
  const isRead = ({ input }: Operation): boolean => (input as { type: string }).type === 'read';
  return paired.ok && paired.value.history.some(isRead) ? paired : keyed;
}

function readOperations(
  source: Source,
  { vocabulary, format }: Meaning,
  hasPairs: boolean,
): Parsed<Recording> {
  const [only, second] = filesOf(source);
  const mayBeOld = second === undefined && /^\{(:process |"process":)"/.test(startOf(source));
  const read = readEvents(source, format, (events) => {
    const notes = new Notes();
    const interpret = interpreter(vocabulary, { format, notes, hasPairs });
    const paired = mayBeOld
      ? pairAsWritten(only!.text(), [...events], interpret)
      : pairEvents(events, interpret);
    return { paired, notes };
  });
  if (!read.ok) return locatedProblems(source, read.problems);
  const { result, nemesis, unused = [] } = read.value;
  const { paired } = result;
  if (!paired.ok) return locatedProblems(source, paired.problems);
  const history = located(source, withNamedValues(paired.value, result.notes));
  const notes = [...(paired.notes ?? []), ...notesOf(source, [...result.notes.list(), ...unused])];
  const value = { history, faults: faultsOf(nemesis) };
  return { ok: true, value, ...(notes.length > 0 && { notes }) };
}

export function notesOf(source: Source, notes: readonly FormatProblem[]): readonly string[] {
  return located(source, notes).map((note) => `${lineText(note)}: ${note.message}`);
}

/** Like `pairEvents`, but keeps the meaning of a file that the first release wrote. */
function pairAsWritten(
  text: string,
  events: readonly HistoryEvent[],
  interpret: Interpret,
): Parsed<History> {
  const refusal = events.find(({ type, f }) => type === 'fail' && f === 'cas');
  if (refusal === undefined || refusal.isAnswer || !isOfFirstRelease(text, events))
    return pairEvents(events, interpret);
  const parsed = pairEvents(
    events.map((event) => (event.type === 'fail' ? { ...event, isAnswer: true } : event)),
    interpret,
  );
  const note = `line ${refusal.line}: a cas that ends in :fail is read as having returned false, as Lockstep's first release wrote it. If it means that the cas did not happen, as in Jepsen's own files, give the events an :index`;
  return parsed.ok ? { ...parsed, notes: [note] } : parsed;
}

/** Reads the events of a history of operations or transactions. */
export function readEvents<T>(
  source: Source,
  format: FormatName,
  consume: Consume<T>,
): Parsed<Consumed<T>> {
  if (format !== 'etcd-log' && format !== 'jepsen-txt') return readJepsenEvents(source, consume);
  const [only, second] = filesOf(source);
  if (second === undefined) return consumed(readLogLines(only!.text()), consume);
  const message = `${format} has no times, so several files cannot be merged: concatenate them in order`;
  return { ok: false, problems: [{ line: 1, message }] };
}

/** The injected faults, if the format records them. */
export function readFaults(source: Source, format: FormatName): readonly Fault[] {
  if (format === 'ndjson' || format === 'json') return readNdjsonFaults(source);
  const read = readEvents(source, format, (events) => [...events]);
  return read.ok ? faultsOf(read.value.nemesis) : [];
}
