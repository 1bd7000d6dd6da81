/**
 * Finds the JSON objects in the lines of a log. A line may have a prefix, such as a time or a container's name. Lines
 * without an object are counted, and lines that begin one but do not end it are listed.
 */
import { depthMax } from '../../json.ts';
import { linesOf, parseLine } from '../trace/header.ts';

export type Fields = Readonly<Record<string, unknown>>;

export interface LogRecord {
  readonly line: number;
  /** The text before the object, and the object's own. */
  readonly prefix: string;
  readonly text: string;
  readonly fields: Fields;
}

export interface ScannedLog {
  readonly records: readonly LogRecord[];
  /** The number of non-blank lines without an object. */
  readonly textLines: number;
  /** The lines with an incomplete object. After a restart, a complete one may follow on the same line. */
  readonly cutOff: readonly number[];
}

const opening = /\{\s*"/g;
/** Each attempt parses the rest of the line, so their number is limited. */
const attemptsMax = 8;

/** Throws TraceError if an object is nested too deeply. */
export function scanLog(text: string, file: string): ScannedLog {
  const records: LogRecord[] = [];
  const cutOff: number[] = [];
  let textLines = 0;
  for (const { number, text: line } of linesOf(text)) {
    const record = recordIn(line, number, file);
    if (record !== undefined) records.push(record);
    if ((record?.prefix ?? line).search(opening) >= 0 || line === '{') cutOff.push(number);
    else if (record === undefined) textLines += 1;
  }
  return { records, textLines, cutOff };
}

/** The first object that reaches to the line's last closing brace. */
function recordIn(line: string, number: number, file: string): LogRecord | undefined {
  const end = line.lastIndexOf('}') + 1;
  let attempts = 0;
  for (const { index } of line.matchAll(opening)) {
    if (index >= end || ++attempts > attemptsMax) break;
    const text = line.slice(index, end);
    const fields = objectOf(text, `${file}:${number}`);
    // An object behind a colon is a field of an incomplete one.
    const isNested = attempts > 1 && /"\s*:\s*$/.test(line.slice(Math.max(0, index - 16), index));
    if (fields !== undefined && !isNested)
      return { line: number, prefix: line.slice(0, index), text, fields };
  }
  return undefined;
}

function objectOf(text: string, at: string): Fields | undefined {
  let fields: Fields;
  try {
    fields = JSON.parse(text);
  } catch {
    return undefined;
  }
  // Only a long line can exceed the limit on nesting, which `parseLine` enforces.
  return text.length < 2 * depthMax ? fields : parseLine(text, at);
}

/** The value of a field. A name with dots is tried as it is, and then as a path into nested objects and arrays. */
export function fieldOf(fields: Fields, name: string): unknown {
  if (Object.hasOwn(fields, name)) return fields[name];
  let value: unknown = fields;
  for (const part of name.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part))
      return undefined;
    value = (value as Fields)[part];
  }
  return value;
}
