/** Reads a file in Lockstep's own trace format as a program may have left it: with prefixes, or with half a last line. */
import type { Spec } from '../../tla/spec.ts';
import { readTrace } from '../trace/trace.ts';
import { backwardsRemark } from './merge.ts';
import { cutOffRemark, isHeader, type Log, type ReadTrace } from './read-logs.ts';
import { parseTime, timeFields } from './timestamps.ts';

/** Whether the file begins with a header that no logger has added to. Such a file is read strictly. */
export function isTraceFile({ records: [first] }: Log, text: string): boolean {
  if (first === undefined || !isHeader(first)) return false;
  const isLogged = timeFields.some((name) => Object.hasOwn(first.fields, name));
  return !isLogged && text.trimStart().startsWith(first.text);
}

/** The lines are taken in the order of the file. Throws TraceError. */
export function readTraceFile(spec: Spec, { file, records, cutOff }: Log, text: string): ReadTrace {
  const lines = text.trimEnd().split('\n');
  const damaged = new Set(cutOff);
  for (const { line, prefix, text: object } of records)
    if (prefix !== '' && !damaged.has(line)) lines[line - 1] = object;
  const last = lines.at(-1) ?? '';
  const isCutOff = damaged.has(lines.length) && last.split('{').length > last.split('}').length;
  const whole = isCutOff ? lines.slice(0, -1) : lines;
  const times = records.map(({ line, fields }) => ({
    event: { file, line },
    time: parseTime(fields.time),
  }));
  const consequence =
    'the lines are taken in the order of the file; to merge by time, pass one file for each node';
  return {
    trace: readTrace(whole.join('\n'), spec, file),
    remarks: [
      ...(isCutOff ? [cutOffRemark(file, [lines.length])] : []),
      ...backwardsRemark(times, consequence),
    ],
    skipped: isCutOff ? 1 : 0,
  };
}
