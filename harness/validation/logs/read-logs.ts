/**
 * Makes one trace from the logs of a service. Each file is read once, before the specification is loaded. Of an event,
 * only the values that its rule uses are stored; every other line is counted and forgotten.
 */
import type { LoadedSpec } from '../../tla/engine.ts';
import type { Spec } from '../../tla/spec.ts';
import { checkedHeader, TraceError, type TraceHeader } from '../trace/header.ts';
import { LineErrors, readEvent, type TraceEvent } from '../trace/trace.ts';
import { filled, type LogMapping } from './log-mapping.ts';
import { type Fields, fieldOf, type LogRecord, textOf } from './log-records.ts';
import { mergeByTime, NodeLog, type StoredEvent } from './merge.ts';
import { type EventMeaning, Messages } from './messages.ts';
import { alternatives, likeliest, type Strings } from './readings.ts';
import { Skipped, type Unread } from './skipped.ts';
import { lazy, type Scratch } from './spool.ts';
import { type OpenedTrace, type ReadTrace, readAt, storedTrace } from './stored-trace.ts';
import { type Timestamp, timeOf } from './timestamps.ts';

export interface Log {
  readonly file: string;
  readonly records: Iterable<LogRecord>;
}

/** A line of a trace with placeholders, and their names. */
interface Template {
  readonly index: number;
  readonly line: Fields;
  readonly names: readonly string[];
}

interface Pending {
  readonly log: NodeLog;
  readonly event: StoredEvent;
  readonly time: Timestamp | undefined;
}

/** The limit on the events with one timestamp that are spread over its interval together. */
const pendingMax = 10_000;

export function isHeader({ fields, json }: LogRecord): boolean {
  return fields.trace === 'lockstep' && json !== undefined;
}

/** The header is the one that the logs have, if any, overridden by the mapping. Throws TraceError. */
export function openLogs(
  logs: Iterable<Log>,
  mapping: LogMapping,
  mappingFile: string,
  scratch: Scratch,
): OpenedTrace {
  const reader = new LogReader(mapping, scratch);
  for (const log of logs) reader.add(log);
  const fields: Fields = {
    trace: 'lockstep',
    version: 1,
    ...reader.header?.header,
    ...mapping.header,
  };
  const header = checkedHeader(fields, mappingFile, 'refused');
  return { header, read: (spec) => reader.read(spec, header) };
}

class LogReader {
  header: { readonly at: string; readonly header: TraceHeader } | undefined;
  readonly #mapping: LogMapping;
  readonly #scratch: Scratch;
  readonly #messages: Messages;
  readonly #errors = new LineErrors();
  readonly #skipped = new Skipped();
  readonly #files: string[] = [];
  readonly #ascending = new Set<string>();
  readonly #nodes: NodeLog[] = [];
  /** By their JSON. */
  readonly #templates = new Map<string, Template>();
  readonly #used = new Set<string>();

  constructor(mapping: LogMapping, scratch: Scratch) {
    this.#mapping = mapping;
    this.#scratch = scratch;
    this.#messages = new Messages(mapping);
  }

  add({ file, records }: Log): void {
    this.#files.push(file);
    this.#ascending.add(file);
    const nodes = new Map<string, NodeLog>();
    const pending: Pending[] = [];
    let cutOff: Unread | undefined;
    let [hasFields, hasBrace] = [false, false];
    for (const record of records) {
      if (cutOff !== undefined) this.#skipped.unread(cutOff);
      cutOff = undefined;
      hasFields ||= record.json !== undefined;
      hasBrace ||= record.text === '{';
      if (isHeader(record)) {
        this.#addHeader(record, file);
        continue;
      }
      const { line, damage } = record;
      const meaning = this.#messages.meaningOf(record);
      if (meaning.kind === 'other') this.#skipped.other(meaning.label);
      else if (meaning.kind === 'event') {
        const next = this.#errors.attempt(`${file}:${line}`, () =>
          this.#eventOf(record, meaning, file, nodes),
        );
        if (next !== undefined) this.#enqueue(pending, next);
      } else {
        const unread = { file, line, why: meaning.why, notBefore: pending.at(-1)?.time?.nanos };
        if (damage === 'cut off') cutOff = unread;
        else this.#skipped.unread(unread);
      }
    }
    flush(pending);
    if (cutOff !== undefined) this.#skipped.cutOff(cutOff);
    if (hasBrace && !hasFields && nodes.size === 0)
      throw new TraceError(
        `${file} has no line with a JSON object; a log must have one on each line`,
      );
    for (const node of nodes.values()) this.#nodes.push(node);
  }

  #addHeader({ fields, line }: LogRecord, file: string): void {
    const at = `${file}:${line}`;
    const header = checkedHeader(fields, at, 'ignored');
    this.header ??= { at, header };
    if (JSON.stringify(header) !== JSON.stringify(this.header.header))
      throw new TraceError(`${at}: this header differs from the one at ${this.header.at}`);
  }

  /** A line without a node belongs to the node that is named like the file. Throws TypeError. */
  #eventOf(
    record: LogRecord,
    meaning: EventMeaning,
    file: string,
    nodes: Map<string, NodeLog>,
  ): Pending {
    const { key, fields, prefix } = meaning;
    const mapping = this.#mapping;
    const own = fieldOf(fields, mapping.node ?? 'node');
    const node = mapping.node === undefined ? (own ?? /([^\\/.]*)[^\\/]*$/.exec(file)?.[1]) : own;
    const { index, names } = this.#templateOf(meaning.template);
    const values = names.map((name) => {
      const value = name === 'node' ? node : fieldOf(fields, name);
      if (value !== undefined) return [name, value];
      const known = Object.keys(fields).join(', ') || 'no fields';
      throw new TypeError(`the mapping needs the field ${name}; this line has ${known}`);
    });
    const time = timeOf(
      { ...record, fields: record.outer ? record.fields : fields },
      prefix,
      mapping.time,
    );
    this.#used.add(key);
    const name = JSON.stringify(textOf(node ?? null));
    const log = nodes.get(name) ?? new NodeLog(file, this.#scratch);
    nodes.set(name, log);
    return {
      log,
      time,
      event: [record.line, index, Object.fromEntries(values), time?.text ?? null],
    };
  }

  #templateOf(line: Fields): Template {
    const text = JSON.stringify(line);
    if (!this.#templates.has(text)) {
      const names = new Set<string>();
      filled(line, (name) => names.add(name).size);
      this.#templates.set(text, { index: this.#templates.size, line, names: [...names] });
    }
    return this.#templates.get(text) as Template;
  }

  /** `pending` has the last events of the file, which have the same time. */
  #enqueue(pending: Pending[], next: Pending): void {
    const [before = 0n, now = 0n] = [(pending.at(-1) ?? next).time?.nanos, next.time?.nanos];
    if (now < before) this.#ascending.delete(next.log.file);
    if (now !== before || pending.length >= pendingMax) flush(pending);
    pending.push(next);
  }

  /** Throws TraceError, with the first ten errors and their lines. */
  read(loaded: LoadedSpec, header: TraceHeader): ReadTrace {
    const { events, skew = 0 } = this.#mapping;
    this.#errors.throwAny();
    if (this.#nodes.length === 0 && events.size === 0) throw this.#needsMapping(loaded);
    const skewNanos = BigInt(Math.ceil(skew * 1e6));
    const { remarks, isFileOrder, decoded } = mergeByTime(this.#nodes, skewNanos, this.#scratch);
    const order = { isFileOrder, ascending: this.#ascending, skewNanos };
    const strings = new Set(
      loaded.specification.vocabulary.names.map((name) => ('text' in name ? name.text : name.name)),
    );
    const trace = storedTrace(loaded, { header, at: 'the header' }, (spec, start) => ({
      file: this.#files.join(', '),
      header,
      ...start,
      ...decoded(this.#decoder(spec, header, strings)),
      doubt: (failed) => this.#skipped.doubt(order, failed),
    }));
    const unused = [...events].filter(([key, rules]) => rules.length > 0 && !this.#used.has(key));
    const silent = this.#files.filter((file) => !this.#nodes.some((node) => node.file === file));
    return {
      trace,
      skipped: this.#skipped.count,
      remarks: [
        ...this.#skipped.remarks(),
        ...unused.map(([key]) => `no line matches the event ${JSON.stringify(key)}`),
        ...silent.map((file) => `${file} has no event`),
        ...remarks,
      ],
    };
  }

  #decoder(
    spec: Spec,
    header: TraceHeader,
    strings: Strings,
  ): (file: string, event: StoredEvent) => TraceEvent {
    const templates = [...this.#templates.values()];
    // Without rules, the values are whole parts of a trace's line, which have no replacements.
    const replacements = this.#mapping.events.size === 0 ? new Map() : this.#mapping.values;
    return (file, [line, template, values, time]) => {
      const eventOf = (reading: Fields): TraceEvent => {
        const json = filled(templates[template]?.line, (name) => {
          const text = textOf(values[name]);
          return replacements.has(text) ? replacements.get(text) : reading[name];
        });
        const event = readEvent(spec, header, json as Fields, line);
        return { ...event, file, ...(time === null ? {} : { time }) };
      };
      const logged = Object.fromEntries(
        Object.entries(values).filter(([, value]) => !replacements.has(textOf(value))),
      );
      const { values: first, odd } = likeliest(logged, strings);
      const readings = lazy(() =>
        alternatives(logged, first, strings).flatMap(
          (other) => new LineErrors().attempt('', () => eventOf(other)) ?? [],
        ),
      );
      const caveat =
        odd &&
        `${file}:${line}: ${odd} is not a decimal integer within 2^53, so it is read as a string; replace it through "values" in the mapping`;
      return {
        ...readAt(`${file}:${line}`, () => eventOf(first)),
        readings,
        ...(caveat && { caveat }),
      };
    };
  }

  #needsMapping({ actions, steps, module }: Spec): TraceError {
    const calls = steps.map((name) => {
      const parameters = actions.get(name)?.parameters ?? [];
      return parameters.length === 0 ? name : `${name}(${parameters.join(', ')})`;
    });
    const lines = [
      'no line names an action. Say which message stands for which action, with --map <file> or',
      "--event 'message=Action(field, ...)'.",
      `The logs have: ${this.#skipped.list() || 'no lines'}`,
      `${module} has: ${calls.join(', ')}`,
    ];
    return new TraceError(lines.join('\n'));
  }
}

/** Events with one timestamp are most likely spread evenly over its interval. */
function flush(pending: Pending[]): void {
  for (const [i, { log, event, time }] of pending.entries())
    log.add(event, time, (i + 1) / (pending.length + 1));
  pending.length = 0;
}
