/**
 * The header of a trace, which names the specification and its constants, and says how to read the
 * lines. A trace is NDJSON: the header, then one line for each event (see trace.ts). The header is
 * read before the specification is loaded.
 */

import { isRevisionNumber } from '../../conformance/model/revision.ts';
import { parseJson } from '../../json.ts';

/** A malformed trace. The message lists each error with its line. */
export class TraceError extends Error {
  override readonly name = 'TraceError';
}

export interface TraceHeader {
  readonly trace: 'lockstep';
  readonly version: 1;
  /** The module whose actions and variables the lines name. */
  readonly module?: string;
  /** The folder in specs/, and the .cfg in it. */
  readonly protocol?: string;
  readonly config?: string;
  /** The revision of the protocol that the trace was recorded with. Default: 1. */
  readonly revision?: number;
  /** Overrides for constants of the .cfg, in .cfg syntax: `{"Server": "{s1, s2, s3}"}`. */
  readonly constants?: Readonly<Record<string, string>>;
  /** Whether state that a line does not mention is unknown (default) or unchanged. */
  readonly unmentioned?: 'unknown' | 'unchanged';
  /** Variables that are never logged. `unchanged` does not apply to them. */
  readonly hidden?: readonly string[];
  /** Actions that may occur between two lines without being logged. */
  readonly unlogged?: readonly string[];
  /**
   * The most unlogged steps that the system takes between two lines. Absent: 3 are tried, and a
   * need for more is `unknown`.
   */
  readonly unloggedMax?: number;
  /** The known part of the initial state, in the same form as in the lines. */
  readonly initial?: Readonly<Record<string, unknown>>;
  /** The state predicate that the first state satisfies, in place of the initial predicate. */
  readonly init?: string;
  /** Whether the first state is any reachable one, with the values of `initial` put in. */
  readonly midRun?: boolean;
}

const kinds: Readonly<Record<keyof TraceHeader, (value: unknown) => boolean>> = {
  trace: (value) => value === 'lockstep',
  version: (value) => value === 1,
  module: isString,
  protocol: isString,
  config: isString,
  revision: isRevisionNumber,
  constants: (value) => isObject(value) && Object.values(value).every(isString),
  unmentioned: (value) => value === 'unknown' || value === 'unchanged',
  hidden: isListOfStrings,
  unlogged: isListOfStrings,
  unloggedMax: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
  initial: isObject,
  init: isString,
  midRun: (value) => typeof value === 'boolean',
};

/** The non-blank lines of a trace, with their numbers from 1. */
export function linesOf(
  text: string,
): readonly { readonly number: number; readonly text: string }[] {
  return text
    .split('\n')
    .map((line, index) => ({ number: index + 1, text: line.trim() }))
    .filter((line) => line.text !== '');
}

/** Throws TraceError. */
export function readHeader(text: string, file = 'the trace'): TraceHeader {
  const [first] = linesOf(text);
  if (first === undefined)
    throw new TraceError(`${file} is empty: its first line must be the trace header`);
  const at = `${file}:${first.number}`;
  const json = parseLine(first.text, at);
  if (json.trace !== 'lockstep') {
    throw new TraceError(`${at}: the first line must be {"trace": "lockstep", "version": 1, ...}`);
  }
  return checkedHeader(json, at, 'refused');
}

/**
 * `others` says what becomes of unknown fields, which a logger adds to every line. Throws
 * TraceError.
 */
export function checkedHeader(
  json: Readonly<Record<string, unknown>>,
  at: string,
  others: 'refused' | 'ignored',
): TraceHeader {
  const header: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(json)) {
    const fits = Object.hasOwn(kinds, name) ? kinds[name as keyof TraceHeader] : undefined;
    if (fits === undefined) {
      if (others === 'ignored') continue;
      const known = Object.keys(kinds).join(', ');
      throw new TraceError(
        `${at}: unknown header field ${JSON.stringify(name)}; the fields are ${known}`,
      );
    }
    // Loggers add a field of this name too, with the commit of the service.
    if (name === 'revision' && others === 'ignored' && !fits(value)) continue;
    if (!fits(value)) throw new TraceError(`${at}: ${name} cannot be ${JSON.stringify(value)}`);
    header[name] = value;
  }
  if (json.version !== 1) throw new TraceError(`${at}: only version 1 is supported`);
  return header as unknown as TraceHeader;
}

/** Parses one line as a JSON object. Throws TraceError with the location. */
export function parseLine(text: string, at: string): Readonly<Record<string, unknown>> {
  let json: unknown;
  try {
    json = parseJson(text);
  } catch (error) {
    throw new TraceError(`${at}: not JSON: ${(error as Error).message}`);
  }
  if (isObject(json)) return json as Readonly<Record<string, unknown>>;
  throw new TraceError(`${at}: each line must be a JSON object`);
}

function isString(value: unknown): value is string {
  return typeof value === 'string';
}

function isListOfStrings(value: unknown): boolean {
  return Array.isArray(value) && value.every(isString);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
