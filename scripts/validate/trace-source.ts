/**
 * The files that `validate` reads: one trace in Lockstep's format, or the logs of a service with
 * their mapping.
 */
import { resolve } from 'node:path';
import { readPieces } from '../../harness/files.ts';
import {
  beginsTraceFile,
  type Log,
  type LogMapping,
  type LogRecord,
  noMapping,
  type OpenedTrace,
  openLogs,
  openTraceFile,
  parseMapping,
  recordsOf,
  type Scratch,
  TraceError,
  withEvents,
} from '../../harness/validation/api.ts';
import { readText, shortPath } from '../repository.ts';

export interface LogOptions {
  readonly event?: readonly string[];
  readonly map?: string;
  readonly messageField?: string;
  readonly timeField?: string;
  readonly nodeField?: string;
  readonly skew?: number;
}

export interface StartOptions {
  readonly init?: string;
  readonly midRun?: boolean;
}

export interface Reading {
  readonly scratch: Scratch;
  /** Asked between the pieces of a file. If it is true, the rest is not read. */
  isLate(): boolean;
}

/** Throws TraceError and InputError. */
export function openTrace(
  files: readonly string[],
  options: LogOptions & StartOptions,
  { scratch, isLate }: Reading,
): OpenedTrace {
  const paths = files.map((file) => resolve(file));
  const repeated = paths.find((path, i) => paths.indexOf(path) < i);
  if (repeated !== undefined) throw new TraceError(`${shortPath(repeated)} is named twice`);
  let isWhole = true;
  function* piecesOf(file: string): Generator<string> {
    let count = 0;
    for (const piece of readPieces(file, shortPath(file))) {
      if (count++ > 0 && isLate()) {
        isWhole = false;
        return;
      }
      yield piece;
    }
  }
  const logs = files.map((file) => ({
    file: shortPath(file),
    records: recordsOf(piecesOf(file), shortPath(file)),
  }));
  const opened = openRecords(logs, options, scratch);
  if (isWhole) return opened;
  return {
    ...opened,
    read(spec) {
      const read = opened.read(spec);
      const doubt = (): string => 'the time limit was reached while the logs were read';
      return { ...read, trace: { ...read.trace, doubt } };
    },
  };
}

function openRecords(
  logs: readonly (Log & { readonly records: Generator<LogRecord> })[],
  options: LogOptions & StartOptions,
  scratch: Scratch,
): OpenedTrace {
  const { init, midRun } = options;
  const start = { ...(init && { init }), ...(midRun && { midRun }) };
  const mapping = mappingOf(options);
  const open = (all: readonly Log[]): OpenedTrace =>
    openLogs(
      all,
      { ...mapping, header: { ...mapping.header, ...start } },
      options.map ?? 'the header',
      scratch,
    );
  const [only] = logs.length === 1 && logFlags(options).length === 0 ? logs : [];
  const first = only?.records.next().value as LogRecord | undefined;
  if (only === undefined || first === undefined) return open(logs);
  if (beginsTraceFile(first)) return openTraceFile(first, only, start, scratch);
  return open([{ ...only, records: prepended(first, only.records) }]);
}

function* prepended<T>(first: T, rest: Iterable<T>): Generator<T> {
  yield first;
  yield* rest;
}

/** Options override the mapping file. */
function mappingOf({
  map,
  event = [],
  messageField,
  timeField,
  nodeField,
  skew,
}: LogOptions): LogMapping {
  const stored = map === undefined ? noMapping : parseMapping(readText(map), shortPath(map));
  return {
    ...withEvents(stored, event),
    message: messageField ?? stored.message,
    time: timeField ?? stored.time,
    node: nodeField ?? stored.node,
    skew: skew ?? stored.skew,
  };
}

/** The options as they were typed. */
export function logFlags({
  map,
  event = [],
  messageField,
  timeField,
  nodeField,
  skew,
}: LogOptions): readonly string[] {
  const single = {
    map,
    'message-field': messageField,
    'time-field': timeField,
    'node-field': nodeField,
    skew,
  };
  return [
    ...Object.entries(single).flatMap(([flag, value]) =>
      value === undefined ? [] : [`--${flag}`, String(value)],
    ),
    ...event.flatMap((rule) => ['--event', rule]),
  ];
}
