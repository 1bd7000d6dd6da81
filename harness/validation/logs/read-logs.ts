/**
 * Makes one trace from the logs of a service. Each file is read once, before the specification is
 * loaded. Of an event, only the values that its rule uses are stored; every other line is counted
 * and forgotten.
 */
import type { LoadedSpec } from '../../tla/engine.ts';
import type { Spec } from '../../tla/spec.ts';
import { checkedHeader, TraceError, type TraceHeader } from '../trace/header.ts';
import { LineErrors, readEvent, type Trace, type TraceEvent } from '../trace/trace.ts';
import { Clocks } from './clocks.ts';
import { type Indented, meaningsOf } from './continuations.ts';
import { Edges } from './edges.ts';
import { type NodeNames, nodeNames } from './file-names.ts';
import { FileSurvey } from './file-survey.ts';
import { ForeignStrings } from './foreign-strings.ts';
import { notALog, noticeIn, rotationGaps, silentLogs } from './gaps.ts';
import { type Evidence, guessesOf, guessesSkew, likeliestInterpretation } from './guesses.ts';
import { Leads } from './leads.ts';
import { formOf, LogFile, type StoredEvent } from './log-file.ts';
import { filled, type LogMapping } from './log-mapping.ts';
import { type Fields, fieldOf, type LogRecord, shadowedIn, textOf } from './log-records.ts';
import { mergeByTime } from './merge.ts';
import { type EventMeaning, type Meaning, Messages } from './messages.ts';
import { hostOf, postgresLevel } from './prefix.ts';
import { alternatives, likeliest, type Strings, stringsOf } from './readings.ts';
import { type Notice, Skipped, type Unread } from './skipped.ts';
import { Sources } from './sources.ts';
import { lazy, type Scratch } from './spool.ts';
import { type OpenedTrace, type ReadTrace, readAt, storedTrace } from './stored-trace.ts';
import { timesOf } from './timestamps.ts';
import { UnusedRules } from './unused-rules.ts';
import { type Interpretation, writersOf } from './writers.ts';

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

/** A report shows this much of a line. */
const shownMax = 300;
/** Syslog writes this in place of equal lines. */
const repetition = /last message repeated \d+ time/;
const repeated: Meaning = { kind: 'unread', why: 'stands for repeated lines' };

export function isHeader({ fields, json }: LogRecord): boolean {
  return fields.trace === 'lockstep' && json !== undefined;
}

/**
 * The header is the one that the logs have, if any, overridden by the mapping. Throws TraceError.
 */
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
  readonly #files: LogFile[] = [];
  readonly #clocks = new Clocks();
  readonly #leads = new Leads();
  readonly #sources = new Sources();
  readonly #foreign = new ForeignStrings();
  readonly #ambiguous: Evidence['ambiguous'] = {};
  /** By their JSON. */
  readonly #templates = new Map<string, Template>();
  readonly #unused: UnusedRules;
  /** The files that have a line which no rule matches. */
  readonly #withUnruledLines = new Set<LogFile>();

  constructor(mapping: LogMapping, scratch: Scratch) {
    this.#mapping = mapping;
    this.#scratch = scratch;
    this.#messages = new Messages(mapping);
    this.#unused = new UnusedRules(mapping);
  }

  add({ file, records }: Log): void {
    const log = new LogFile(file, this.#scratch);
    this.#files.push(log);
    let followsEvent = false;
    let lastEvent: LogRecord | undefined;
    // A record that is cut off counts as such only at the end of the file, so it waits here until
    // it is known whether another record follows.
    let cutOff: Unread | undefined;
    const edges = new Edges();
    const survey = new FileSurvey();
    for (const { record, meaning: ownMeaning, only } of meaningsOf(records, this.#messages)) {
      edges.add(record);
      if (cutOff !== undefined) this.#skipped.unread(cutOff);
      cutOff = undefined;
      survey.add(record, ownMeaning);
      if (isHeader(record)) {
        this.#addHeader(record, file);
        continue;
      }
      const { line, damage } = record;
      const meaning: Meaning = followsEvent && repetition.test(record.text) ? repeated : ownMeaning;
      followsEvent = meaning.kind === 'event';
      if (meaning.kind === 'event') {
        lastEvent = record;
        this.#errors.attempt(`${file}:${line}`, () => this.#addEvent(record, meaning, log, only));
      } else if (meaning.kind === 'other' && meaning.hasRule)
        this.#skipped.other(meaning.label, true);
      else if (meaning.kind === 'other') {
        this.#withUnruledLines.add(log);
        this.#unused.compare(meaning.message ?? record.text, {
          file,
          line,
          notBefore: log.last?.nanos,
        });
        this.#skip(meaning.label, noticeIn(record, log, lastEvent));
      } else {
        const unread = { file, line, why: meaning.why, notBefore: log.last?.nanos };
        if (damage === 'cut off') cutOff = unread;
        else this.#skipped.unread(unread);
      }
    }
    log.edges = edges.times(log.first?.kind, this.#mapping.time);
    if (cutOff !== undefined) this.#skipped.cutOff(cutOff);
    this.#checkIsLog(log, survey);
  }

  /** Counts a line that is no event. `notice` is set if the line says that lines were dropped. */
  #skip(label: string, notice: Notice | undefined): void {
    if (notice === undefined) this.#skipped.other(label);
    else this.#skipped.notice(notice);
  }

  #checkIsLog(log: LogFile, { firstLineIfNoLog, isIndentedJson }: FileSurvey): void {
    if (firstLineIfNoLog !== undefined) this.#skipped.gap(notALog(log.name, firstLineIfNoLog));
    if (isIndentedJson && log.length === 0)
      throw new TraceError(
        `${log.name} has no line with a JSON object; a log must have one on each line`,
      );
  }

  #addHeader({ fields, line }: LogRecord, file: string): void {
    const at = `${file}:${line}`;
    const header = checkedHeader(fields, at, 'ignored');
    this.header ??= { at, header };
    if (JSON.stringify(header) !== JSON.stringify(this.header.header))
      throw new TraceError(`${at}: this header differs from the one at ${this.header.at}`);
  }

  /** Throws TypeError. */
  #addEvent(record: LogRecord, meaning: EventMeaning, log: LogFile, only?: Indented): void {
    const { key, field, lead } = meaning;
    const { line } = record;
    const at = `${log.name}:${line}`;
    const host = hostOf(record);
    const { fields, asText } = this.#fieldsOf(record, meaning, host);
    const { index, names } = this.#templateOf(meaning.template);
    const values = this.#valuesOf(names, fields);
    const otherFields = meaning.otherFields ?? shadowedIn(record, names);
    const other = otherFields && this.#valuesOf(names, { ...fields, ...otherFields });
    const differing = other && names.find((name) => other[name] !== values[name]);
    if (differing !== undefined)
      this.#ambiguous.values ??= `${differing} at ${at} is ${textOf(other?.[differing])} and not ${textOf(values[differing])}`;
    const [first, second] = timesOf(record, meaning, this.#mapping.time);
    if (second !== undefined) this.#ambiguous.time ??= `the time of ${at} is in ${second.source}`;
    if (only !== undefined)
      this.#ambiguous.indented ??= `the indented lines near ${at} continue the message before them`;
    this.#unused.use(key);
    this.#sources.add(
      'event',
      field === undefined ? 'the text after the prefix' : `the field ${field}`,
      log.name,
    );
    this.#sources.add('time', first?.source ?? 'none', log.name);
    this.#sources.addValues(values);
    const node = this.#nodeOf(key, fields, log);
    log.needsNode ||= node === undefined && names.includes('node');
    const quoted = asText && [...names, 'node'].find((name) => asText[name] !== fields[name]);
    if (quoted !== undefined)
      this.#ambiguous.quoted ??= `the ${quoted} at ${at} is only text in its message`;
    const event: StoredEvent = {
      file: this.#files.length - 1,
      template: index,
      line,
      values,
      time: first?.time.text,
      node,
      subject: meaning.subject,
      host,
      text: field === undefined ? record.text.slice(0, shownMax).replaceAll('\n', ' ') : undefined,
      lead:
        lead === undefined
          ? undefined
          : this.#leads.add(`${first && formOf(first.time)} ${key}`, lead, at),
      only,
      otherValues: differing === undefined ? undefined : other,
      otherTime: second?.time.text,
      asText:
        asText && quoted
          ? { values: this.#valuesOf(names, asText), node: this.#nodeOf(key, asText, log) }
          : undefined,
    };
    this.#foreign.add(event);
    log.add(event, this.#clocks.add(first?.time, at, log.last), record.text);
  }

  /**
   * If the fields inside a message are only text, they supply just what the mapping needs and finds
   * nowhere else.
   */
  #fieldsOf(
    { text }: LogRecord,
    { fields: own, outside, key }: EventMeaning,
    host: string | undefined,
  ): { readonly fields: Fields; readonly asText?: Fields } {
    const fields = host === undefined ? own : { host, ...own };
    if (outside === undefined) return { fields };
    const { node: _, ...withoutNode } = fields;
    const asText = {
      ...(this.#mapping.node === undefined ? withoutNode : fields),
      ...(host && { host }),
      ...outside,
    };
    // PostgreSQL appends no fields to a message, and `node={peer}` in a pattern says what the pair
    // means.
    return postgresLevel.test(text) || /\bnode=["']?\{/.test(key)
      ? { fields: asText }
      : { fields, asText };
  }

  #nodeOf(key: string, fields: Fields, log: LogFile): string | undefined {
    const { node: name = 'node' } = this.#mapping;
    const node = fieldOf(fields, name) ?? undefined;
    if (node === undefined) return undefined;
    const isInMessage = key.includes(`{${name}}`);
    this.#sources.add(
      'node',
      isInMessage ? `{${name}} in the message` : `the field ${name}`,
      log.name,
    );
    return textOf(node);
  }

  /**
   * Leaves the node out if the line has none, and the mapping names no field for it. Throws
   * TypeError.
   */
  #valuesOf(names: readonly string[], fields: Fields): Fields {
    const { node } = this.#mapping;
    const values = names.map((name) => {
      if (name === 'node' && node === undefined) return [name, fields.node ?? undefined];
      const field = name === 'node' ? (node as string) : name;
      const value = fieldOf(fields, field);
      if (value !== undefined) return [name, value];
      const known = Object.keys(fields).join(', ') || 'no fields';
      throw new TypeError(`the mapping needs the field ${field}; this line has ${known}`);
    });
    return Object.fromEntries(values);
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

  /** Throws TraceError, with the first ten errors and their lines. */
  read(loaded: LoadedSpec, header: TraceHeader): ReadTrace {
    const mapping = this.#mapping;
    const clocks = this.#clocks;
    const { events, skew = 0 } = mapping;
    this.#errors.throwAny();
    const files = this.#files.filter(({ length }) => length > 0);
    if (files.length === 0 && events.size === 0) throw this.#needsMapping(loaded);
    const silent = silentLogs(this.#files, this.#withUnruledLines);
    const doubts = files.length === 0 ? [] : [...silent, ...this.#unused.suspects()];
    for (const gap of [...rotationGaps(this.#files), ...doubts]) this.#skipped.gap(gap);
    const strings = stringsOf(loaded);
    const names = nodeNames(this.#files, (name) => strings.has(name) || mapping.values.has(name));
    const ascending = new Set(
      files.filter((file) => file.backwardSteps === 0).map(({ name }) => name),
    );
    const interpreted = (how: Interpretation, millis = skew) => {
      // Such numbers are read as milliseconds, so the skew shrinks instead.
      const skewNanos = BigInt(Math.ceil(millis * (how.countsSeconds ? 1e3 : 1e6)));
      const writers = writersOf(how, this.#scratch);
      const { remarks, decoded } = mergeByTime(writers, skewNanos, this.#scratch);
      const order = { isFileOrder: writers.length <= 1, ascending, skewNanos, clocks };
      const trace = storedTrace(loaded, { header, at: 'the header' }, (spec, start) => ({
        file: this.#files.map(({ name }) => name).join(', '),
        header,
        ...start,
        ...decoded(this.#decoder(spec, header, strings, names)),
        doubt: (failed) => this.#skipped.doubt(order, failed),
      }));
      return { trace, remarks, writers: writers.length };
    };
    const evidence = {
      files,
      mapping,
      clocks,
      names,
      leads: this.#leads,
      ambiguous: this.#ambiguous,
    };
    const chosen = likeliestInterpretation(evidence);
    const { trace, remarks, writers } = interpreted(chosen);
    const rivals = guessesOf(evidence, chosen).map(({ change, ...guess }) => ({
      ...guess,
      trace: (): Trace | undefined =>
        new LineErrors().attempt('', () => interpreted({ ...chosen, ...change }).trace),
    }));
    const traceWith = (millis: number): Trace => interpreted(chosen, millis).trace;
    return {
      trace: { ...trace, rivals },
      ...(writers > 1 && { merge: { skew, isGuessed: guessesSkew(evidence, chosen), traceWith } }),
      skipped: this.#skipped.count,
      reading: this.#sources.lines(evidence, chosen, strings, writers),
      remarks: [...this.#skipped.remarks(), ...this.#unused.remarks(), ...remarks],
    };
  }

  #decoder(
    spec: Spec,
    header: TraceHeader,
    strings: Strings,
    names: NodeNames,
  ): (event: StoredEvent) => TraceEvent {
    const templates = [...this.#templates.values()];
    // Without rules, the values are whole parts of a trace's line, which have no replacements.
    const replacements = this.#mapping.events.size === 0 ? new Map() : this.#mapping.values;
    const isKnown = (text: string): boolean =>
      this.#mapping.events.size === 0 ||
      strings.has(text) ||
      replacements.has(text) ||
      spec.actions.has(text);
    return (stored) => {
      const { line, template, time, text: shown } = stored;
      const log = this.#files[stored.file] as LogFile;
      const file = log.name;
      const needsNode =
        stored.values.node === undefined && templates[template]?.names.includes('node');
      const node = needsNode ? names.get(log)?.get(stored.host) : undefined;
      const values: Fields =
        node === undefined ? stored.values : { ...stored.values, node: node.name };
      const eventOf = (reading: Fields): TraceEvent => {
        const json = filled(templates[template]?.line, (name) => {
          const text = textOf(values[name]);
          return replacements.has(text) ? replacements.get(text) : reading[name];
        });
        const event = readEvent(spec, header, json as Fields, line);
        return { ...event, file, ...(time && { time }), ...(shown && { text: shown }) };
      };
      const logged = Object.fromEntries(
        Object.entries(values).filter(([, value]) => !replacements.has(textOf(value))),
      );
      const { values: first, caveat: odd } = likeliest(logged, strings);
      const readings = lazy(() =>
        alternatives(logged, first, strings).flatMap(
          (other) => new LineErrors().attempt('', () => eventOf(other)) ?? [],
        ),
      );
      const caveat =
        node?.isCertain === false
          ? `the line names no node, and ${JSON.stringify(node.name)} is a guess from its path or host; use --node-field, name the file after a node of the specification, or replace the name through "values" in the mapping`
          : (odd ?? this.#foreign.caveatOf(stored, logged, isKnown));
      return {
        ...readAt(`${file}:${line}`, () => eventOf(first)),
        readings,
        ...(caveat && { caveat: `${file}:${line}: ${caveat}` }),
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
