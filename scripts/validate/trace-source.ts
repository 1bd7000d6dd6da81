/** The files that `validate` reads: one trace in Lockstep's format, or the logs of a service with their mapping. */
import { resolve } from 'node:path';
import {
  type LogMapping,
  noMapping,
  parseMapping,
  withEvents,
} from '../../harness/conformance/logs/log-mapping.ts';
import { scanLog } from '../../harness/conformance/logs/log-records.ts';
import {
  headerOfLogs,
  type ReadTrace,
  readLogs,
} from '../../harness/conformance/logs/read-logs.ts';
import { isTraceFile, readTraceFile } from '../../harness/conformance/logs/trace-file.ts';
import {
  readHeader,
  TraceError,
  type TraceHeader,
} from '../../harness/conformance/trace/header.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import { readText, shortPath } from '../repository.ts';

export interface LogOptions {
  readonly event?: readonly string[];
  readonly map?: string;
  readonly messageField?: string;
  readonly timeField?: string;
  readonly nodeField?: string;
  readonly skew?: number;
}

export interface OpenedTrace {
  /** It names the configuration, so it is read before the specification is loaded. */
  readonly header: TraceHeader;
  read(spec: Spec): ReadTrace;
}

/** Throws TraceError and InputError. */
export function openTrace(files: readonly string[], options: LogOptions): OpenedTrace {
  const paths = files.map((file) => resolve(file));
  const repeated = paths.find((path, i) => paths.indexOf(path) < i);
  if (repeated !== undefined) throw new TraceError(`${shortPath(repeated)} is named twice`);
  const logs = files.map((file) => {
    const text = readText(file);
    return { ...scanLog(text, shortPath(file)), file: shortPath(file), text };
  });
  const [only] = logs.length === 1 && logFlags(options).length === 0 ? logs : [];
  if (only !== undefined && isTraceFile(only, only.text))
    return {
      header: readHeader(only.text, only.file),
      read: (spec) => readTraceFile(spec, only, only.text),
    };
  const mapping = mappingOf(options);
  const header = headerOfLogs(logs, mapping, options.map ?? 'the header');
  return { header, read: (spec) => readLogs(spec, logs, mapping, header) };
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
