/**
 * Splits a log into records, one piece of the file at a time. Every line has the same form, of
 * which any part may be missing: text, `key=value` pairs, and a JSON object. That covers JSON logs
 * with or without a prefix, logfmt, zap's console format and plain text. The envelopes of Docker,
 * CRI and journald are opened first. Nothing is dropped here: what cannot be read becomes a damaged
 * record.
 */
import { depthMax, isLongInteger, withQuoted } from '../../json.ts';
import { parseLine } from '../trace/header.ts';
import { pairsOf } from './key-values.ts';

export type Fields = Readonly<Record<string, unknown>>;

export interface LogRecord {
  readonly line: number;
  readonly text: string;
  /** The text with the white space around its line, if there is any. */
  readonly untrimmed?: string;
  /** The text before the fields. */
  readonly head: string;
  readonly fields: Fields;
  /** The first values of the pairs whose key is repeated. */
  readonly shadowed?: Fields | undefined;
  /** The text of the JSON object, if the record has one. */
  readonly json?: string;
  /** The fields of the envelope. */
  readonly outer?: Fields;
  /** `cut off`: the fields begin, and do not end. */
  readonly damage?: 'cut off' | 'malformed';
}

interface Envelope {
  readonly outer: Fields;
  readonly content: string;
  /** Whether the next envelope of the same stream continues the content. */
  readonly isPartial: boolean;
}

const opening = /\{\s*"/g;
/** Each attempt parses the rest of the line, so their number is limited. */
const attemptsMax = 8;
/**
 * ECMA-48: control sequences, operating system commands such as hyperlinks, and short escape
 * sequences.
 */
const escapeSequence = new RegExp(
  String.raw`ESC(?:\[[0-?]*[ -/]*[@-~]|\][^\x07ESC]*(?:\x07|ESC\\)|[(-+][0-~]|[78=>McDE])`.replaceAll(
    'ESC',
    '\x1b',
  ),
  'g',
);
/** Docker splits a line after 16 KiB, less the bytes of an incomplete character. */
const dockerPartBytes = 16_381;

/** Each piece ends with a line. Throws TraceError if an object is nested too deeply. */
export function* recordsOf(pieces: Iterable<string>, file: string): Generator<LogRecord> {
  const envelopes = new EnvelopeOpener(file);
  let line = 0;
  for (const piece of pieces) {
    for (const text of (piece.endsWith('\n') ? piece.slice(0, -1) : piece).split('\n')) {
      line++;
      const cri = criEnvelope(text);
      if (cri !== undefined) {
        yield* envelopes.open(cri, line);
        continue;
      }
      for (const record of recordsIn(text, line, file)) {
        const envelope = jsonEnvelope(record.fields);
        if (envelope === undefined) yield record;
        else yield* envelopes.open(envelope, line);
      }
    }
  }
  yield* envelopes.unfinished();
}

/** Joins the parts of a line that a container runtime has split over several envelopes. */
class EnvelopeOpener {
  readonly #file: string;
  /** For each stream, the parts of its unfinished line, and the line of the first part. */
  readonly #partial = new Map<unknown, Envelope & { readonly line: number }>();

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns the records that this envelope completes. */
  open(envelope: Envelope, line: number): readonly LogRecord[] {
    const { stream } = envelope.outer;
    const earlier = this.#partial.get(stream);
    const content = (earlier?.content ?? '') + envelope.content;
    const joined = { ...envelope, content, line: earlier?.line ?? line };
    this.#partial.delete(stream);
    if (!envelope.isPartial) return this.#recordsIn(joined, joined.line);
    this.#partial.set(stream, joined);
    return [];
  }

  /** The records of the lines whose last part never came. */
  *unfinished(): Generator<LogRecord> {
    for (const parts of this.#partial.values()) yield* this.#recordsIn(parts, parts.line);
  }

  #recordsIn({ content, outer }: Envelope, line: number): readonly LogRecord[] {
    return content
      .split('\n')
      .flatMap((text) => recordsIn(text, line, this.#file).map((record) => ({ ...record, outer })));
  }
}

export function withoutEscapes(text: string): string {
  return text.includes('\x1b') ? text.replace(escapeSequence, '') : text;
}

function criEnvelope(text: string): Envelope | undefined {
  const found = /^(\d{4}-\S+) (stdout|stderr) ([PF]) /.exec(text);
  if (found === null) return undefined;
  const [whole, time, stream, tag] = found;
  return { outer: { time, stream }, content: text.slice(whole.length), isPartial: tag === 'P' };
}

function jsonEnvelope(outer: Fields): Envelope | undefined {
  const { log, MESSAGE, stream, msg, message } = outer;
  if (typeof MESSAGE === 'string') return { outer, content: MESSAGE, isPartial: false };
  // journald writes a message with control characters, such as colours, as a list of bytes.
  if (Array.isArray(MESSAGE) && MESSAGE.every(Number.isInteger))
    return { outer, content: new TextDecoder().decode(Uint8Array.from(MESSAGE)), isPartial: false };
  if (typeof log !== 'string' || stream === undefined || (msg ?? message) !== undefined)
    return undefined;
  // Other collectors use these fields too and drop the line break, so its absence does not prove a
  // split.
  const isPartial =
    !log.endsWith('\n') &&
    ((log.startsWith('{') && !log.endsWith('}')) ||
      new TextEncoder().encode(log).length >= dockerPartBytes);
  return { outer, content: log, isPartial };
}

function recordsIn(raw: string, line: number, file: string): readonly LogRecord[] {
  const plain = withoutEscapes(raw);
  const text = plain.trim();
  const records = recordsInTrimmed(text, line, file);
  if (text === plain) return records;
  return records.map((each) => ({ ...each, untrimmed: plain.replace(text, () => each.text) }));
}

/**
 * A line has several records if a process was restarted in mid-line, or if a line break is missing.
 */
function recordsInTrimmed(text: string, line: number, file: string): readonly LogRecord[] {
  if (text === '') return [];
  const found = objectIn(text, `${file}:${line}`);
  if (found === undefined) return [textRecord(text, line)];
  const { start, end, json, fields } = found;
  if (start === 0 && end === text.length) return [{ line, text, head: '', fields, json }];
  const before = text.slice(0, start);
  const after = text.slice(end);
  const rest = after.search(opening) >= 0 ? [textRecord(after, line)] : [];
  if (before.search(opening) >= 0)
    return [
      ...recordsIn(before, line, file),
      { line, text: json, head: '', fields, json },
      ...rest,
    ];
  // The object may be the value of a pair.
  const isValue = /\w="?$/.test(before.slice(-3));
  if (isValue) return [textRecord(text, line)];
  const pairs = pairsOf(before);
  const all = { ...pairs.fields, ...pairsOf(after).fields, ...fields };
  return [{ line, text, head: pairs.head, fields: all, json }, ...rest];
}

function textRecord(text: string, line: number): LogRecord {
  const { head, fields, shadowed } = pairsOf(text);
  const brace = head.search(opening);
  const count = (mark: string): number => text.split(mark).length - 1;
  // The second form is the end of an object, as at the start of a file that was cut by size.
  if (brace >= 0 || (text.endsWith('}') && text.includes('":') && count('{') < count('}'))) {
    const damage = count('{') > count('}') ? 'cut off' : 'malformed';
    return { line, text, head: text.slice(0, Math.max(brace, 0)), fields: {}, damage };
  }
  if (fields !== undefined || head !== '')
    return { line, text, head, fields: fields ?? {}, shadowed };
  return { line, text, head, fields: {}, damage: count('"') % 2 === 1 ? 'cut off' : 'malformed' };
}

interface Found {
  readonly start: number;
  readonly end: number;
  readonly json: string;
  readonly fields: Fields;
}

/** The first object that reaches to the line's last closing brace. */
function objectIn(line: string, at: string): Found | undefined {
  const end = line.lastIndexOf('}') + 1;
  opening.lastIndex = 0;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const start = opening.exec(line)?.index ?? end;
    if (start >= end) break;
    // An object behind a colon is a field of an incomplete one.
    if (attempt > 0 && /"\s*:\s*\[?\s*$/.test(line.slice(Math.max(0, start - 16), start))) continue;
    const json = line.slice(start, end);
    const fields = objectOf(json, at);
    if (fields !== undefined) return { start, end, json, fields };
  }
  return undefined;
}

/** Numbers that a double cannot hold are kept as text, and so are Python's NaN and Infinity. */
function objectOf(json: string, at: string): Fields | undefined {
  const fields = parsed(json, at);
  if (fields !== undefined && !hasHugeNumber(fields)) return fields;
  const isInexact = (word: string): boolean =>
    /^-?(?:NaN|Infinity)$/.test(word) || isLongInteger(word) || Math.abs(Number(word)) === Infinity;
  return parsed(withQuoted(json, isInexact), at);
}

function parsed(json: string, at: string): Fields | undefined {
  let fields: Fields;
  try {
    fields = JSON.parse(json);
  } catch {
    return undefined;
  }
  // Only a long line can exceed the limit on nesting, which `parseLine` enforces.
  return json.length < 2 * depthMax ? fields : parseLine(json, at);
}

function hasHugeNumber(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return typeof value === 'object' && value !== null && Object.values(value).some(hasHugeNumber);
}

/**
 * The value of a field. A name with dots is tried as it is, and then as a path into nested objects
 * and arrays.
 */
export function fieldOf(fields: Fields, name: string): unknown {
  if (Object.hasOwn(fields, name)) return fields[name];
  if (!name.includes('.')) return undefined;
  let value: unknown = fields;
  for (const part of name.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part))
      return undefined;
    value = (value as Fields)[part];
  }
  return value;
}

/**
 * The first values of those fields that the record repeats, if any. slog and zap repeat keys even
 * in JSON.
 */
export function shadowedIn(
  { json, shadowed }: LogRecord,
  names: readonly string[],
): Fields | undefined {
  if (json === undefined) return shadowed;
  let found: Fields | undefined;
  for (const name of names) {
    const key = `"${name}":`;
    const first = json.indexOf(key);
    if (first < 0 || !json.includes(key, first + 1)) continue;
    // Numbered keys stay apart, and the parser tells which are at the top level.
    const numbered = objectOf(
      json.replaceAll(key, (_, at) => `"${name}\\n${at}":`),
      name,
    );
    const values = Object.entries(numbered ?? {}).filter(([each]) => each.startsWith(`${name}\n`));
    if (values.length > 1) found = { ...found, [name]: values[0]?.[1] };
  }
  return found;
}

/** Equal for a value in JSON and the same value in a line of text. */
export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
