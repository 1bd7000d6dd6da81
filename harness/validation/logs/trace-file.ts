/**
 * Reads a file in Lockstep's own trace format as a program may have left it: with prefixes, or with
 * half a last line.
 */
import { addedVariables, isRecordedLine } from '../trace/added-variables.ts';
import { checkedHeader, parseLine, type TraceHeader } from '../trace/header.ts';
import { mapped } from '../trace/list.ts';
import { readEvent, withAdded } from '../trace/trace.ts';
import type { LogRecord } from './log-records.ts';
import { isHeader, type Log } from './read-logs.ts';
import { cutOffRemark } from './skipped.ts';
import { lazy, type Scratch, Spool } from './spool.ts';
import { type OpenedTrace, type ReadTrace, readAt, storedTrace } from './stored-trace.ts';
import { BackwardSteps, parseTime, timeFields } from './timestamps.ts';

/**
 * Whether a file's first record is a header that no logger has added to. Such a file is read
 * strictly.
 */
export function beginsTraceFile(first: LogRecord): boolean {
  const isLogged = timeFields.some((name) => Object.hasOwn(first.fields, name));
  return isHeader(first) && !isLogged && first.outer === undefined && first.text === first.json;
}

/**
 * `log` has the records after `first`, which are taken in the order of the file. Throws TraceError.
 */
export function openTraceFile(
  first: LogRecord,
  { file, records }: Log,
  overrides: Partial<TraceHeader>,
  scratch: Scratch,
): OpenedTrace {
  const at = `${file}:${first.line}`;
  const header = { ...checkedHeader(parseLine(first.text, at), at, 'refused'), ...overrides };
  const lines = new Spool<readonly [line: number, text: string]>(scratch);
  const backwards = new BackwardSteps();
  let isRecorded = true;
  let cutOff: LogRecord | undefined;
  for (const record of records) {
    // Only the last line may be cut off. Any other is refused when it is decoded.
    if (cutOff !== undefined) lines.push([cutOff.line, cutOff.text]);
    cutOff = record.damage === 'cut off' ? record : undefined;
    if (cutOff !== undefined) continue;
    lines.push([record.line, record.json ?? record.text]);
    isRecorded &&= isRecordedLine(record.fields);
    backwards.add(parseTime(record.fields.time), file, record.line);
  }
  const remarks = [
    ...(cutOff === undefined ? [] : [cutOffRemark(file, cutOff.line)]),
    ...backwards.remarks(
      'the lines are taken in the order of the file; to merge by time, pass one file for each node',
    ),
  ];
  const read: OpenedTrace['read'] = (loaded): ReadTrace => {
    let added: readonly string[] | undefined;
    const trace = storedTrace(loaded, { header, at }, (spec, start) => {
      const decoded = lines.list((rows) =>
        rows.map(([line, text]) => {
          const place = `${file}:${line}`;
          return lazy(() =>
            readAt(place, () => readEvent(spec, header, parseLine(text, place), line)),
          );
        }),
      );
      const plain = { file, header, ...start, events: mapped(decoded, (event) => event()) };
      added ??= isRecorded ? addedVariables(spec, plain) : [];
      return withAdded(spec, plain, added);
    });
    return { trace, remarks, skipped: cutOff === undefined ? 0 : 1 };
  };
  return { header, read };
}
