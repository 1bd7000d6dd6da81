/**
 * Makes one trace from the JSON logs of a service. Skipped lines can change a verdict, so the remarks account for every
 * line that did not become an event.
 */
import type { Spec } from '../../tla/spec.ts';
import { checkedHeader, TraceError, type TraceHeader } from '../trace/header.ts';
import { LineErrors, readEvent, readStart, type Trace } from '../trace/trace.ts';
import { type LogMapping, messageOf, traceLineOf } from './log-mapping.ts';
import { type Fields, fieldOf, type LogRecord, type ScannedLog } from './log-records.ts';
import { type LoggedEvent, mergeByTime } from './merge.ts';
import { timeOf } from './timestamps.ts';

export interface Log extends ScannedLog {
  readonly file: string;
}

export interface ReadTrace {
  readonly trace: Trace;
  readonly remarks: readonly string[];
  /** The number of non-blank lines that are neither events nor headers. */
  readonly skipped: number;
}

const listedMax = 8;

/** The header that the logs have, if any, overridden by the mapping. Throws TraceError if two of them differ. */
export function headerOfLogs(
  logs: readonly Log[],
  mapping: LogMapping,
  mappingFile: string,
): TraceHeader {
  const [first, ...others] = logs.flatMap(({ file, records }) =>
    records.filter(isHeader).map(({ fields, line }) => {
      const at = `${file}:${line}`;
      return { at, header: checkedHeader(fields, at, 'ignored') };
    }),
  );
  const other = others.find(
    ({ header }) => JSON.stringify(header) !== JSON.stringify(first?.header),
  );
  if (other !== undefined)
    throw new TraceError(`${other.at}: this header differs from the one at ${first?.at}`);
  const fields: Fields = { trace: 'lockstep', version: 1, ...first?.header, ...mapping.header };
  return checkedHeader(fields, mappingFile, 'refused');
}

export function isHeader({ fields }: LogRecord): boolean {
  return fields.trace === 'lockstep';
}

/** Throws TraceError, with the first ten errors and their lines. */
export function readLogs(
  spec: Spec,
  logs: readonly Log[],
  mapping: LogMapping,
  header: TraceHeader,
): ReadTrace {
  const errors = new LineErrors();
  const start = errors.attempt('the header', () => readStart(spec, header));
  const reader = new LogReader(spec, mapping, header, errors);
  const nodes = logs.flatMap((log) => reader.eventsByNode(log));
  errors.throwAny();
  if (nodes.length === 0 && mapping.events.size === 0) throw reader.needsMapping();
  const { remarks, ...merged } = mergeByTime(nodes, mapping.skew ?? 0);
  const file = logs.map((log) => log.file).join(', ');
  return {
    trace: { file, header, ...(start as Pick<Trace, 'initial' | 'hidden'>), ...merged },
    remarks: [...reader.remarks(), ...remarks],
    skipped: reader.skipped(),
  };
}

class LogReader {
  readonly #spec: Spec;
  readonly #mapping: LogMapping;
  readonly #header: TraceHeader;
  readonly #errors: LineErrors;
  /** The number of skipped lines, by their quoted message or a description. */
  readonly #skipped = new Map<string, number>();
  readonly #used = new Set<string | undefined>();
  readonly #remarks: string[] = [];

  constructor(spec: Spec, mapping: LogMapping, header: TraceHeader, errors: LineErrors) {
    this.#spec = spec;
    this.#mapping = mapping;
    this.#header = header;
    this.#errors = errors;
  }

  /** A line without a node belongs to the node that is named like the file. */
  eventsByNode({ file, records, textLines, cutOff }: Log): readonly (readonly LoggedEvent[])[] {
    if (records.length === 0 && textLines + cutOff.length > 1)
      throw new TraceError(
        `${file} has no line with a JSON object; a log must have one on each line`,
      );
    const byNode = new Map<string, LoggedEvent[]>();
    const stem = /([^\\/.]*)[^\\/]*$/.exec(file)?.[1];
    for (const record of records) {
      if (isHeader(record)) continue;
      const node = fieldOf(record.fields, this.#mapping.node ?? 'node');
      const named = this.#mapping.node === undefined ? (node ?? stem) : node;
      const logged = this.#errors.attempt(`${file}:${record.line}`, () =>
        this.#eventOf(record, file, named),
      );
      if (logged === undefined) continue;
      const key = JSON.stringify(named ?? null);
      byNode
        .set(key, byNode.get(key) ?? [])
        .get(key)
        ?.push(logged);
    }
    this.#skip('not JSON', textLines);
    this.#skip('cut off', cutOff.length);
    if (cutOff.length > 0) this.#remarks.push(cutOffRemark(file, cutOff));
    if (byNode.size === 0) this.#remarks.push(`${file} has no event`);
    return [...byNode.values()];
  }

  #eventOf(record: LogRecord, file: string, node: unknown): LoggedEvent | undefined {
    const message = messageOf(this.#mapping, record.fields);
    const line = traceLineOf(this.#mapping, record.fields, node);
    if (line === undefined) {
      this.#skip(message === undefined ? 'no message' : JSON.stringify(message.slice(0, 60)), 1);
      return undefined;
    }
    this.#used.add(message);
    const time = timeOf(record, this.#mapping.time);
    const event = readEvent(this.#spec, this.#header, line, record.line);
    return { event: { ...event, file, ...(time && { time: time.text }) }, time };
  }

  #skip(what: string, count: number): void {
    if (count > 0) this.#skipped.set(what, (this.#skipped.get(what) ?? 0) + count);
  }

  skipped(): number {
    return [...this.#skipped.values()].reduce((sum, count) => sum + count, 0);
  }

  #skippedList(): string {
    const kinds = [...this.#skipped].sort(([, a], [, b]) => b - a);
    return listed(kinds.map(([what, count]) => `${what} (${count})`));
  }

  remarks(): readonly string[] {
    const unused = [...this.#mapping.events.keys()].filter((message) => !this.#used.has(message));
    return [
      ...(this.#skipped.size === 0 ? [] : [`skipped lines: ${this.#skippedList()}`]),
      ...unused.map((message) => `no line matches the event ${JSON.stringify(message)}`),
      ...this.#remarks,
    ];
  }

  needsMapping(): TraceError {
    const { actions, steps, module } = this.#spec;
    const calls = steps.map((name) => {
      const parameters = actions.get(name)?.parameters ?? [];
      return parameters.length === 0 ? name : `${name}(${parameters.join(', ')})`;
    });
    const lines = [
      'no line names an action. Say which message stands for which action, with --map <file> or',
      "--event 'message=Action(field, ...)'.",
      `The logs have: ${this.#skippedList() || 'no lines'}`,
      `${module} has: ${calls.join(', ')}`,
    ];
    return new TraceError(lines.join('\n'));
  }
}

export function cutOffRemark(file: string, lines: readonly number[]): string {
  const places = listed(lines.map((line) => `${file}:${line}`));
  return `incomplete JSON is skipped at ${places}; an event that it recorded is missing`;
}

function listed(items: readonly string[]): string {
  const more = items.length > listedMax ? [`and ${items.length - listedMax} more`] : [];
  return [...items.slice(0, listedMax), ...more].join(', ');
}
