/**
 * Reads Jepsen histories: one map per event, with :process, :type (:invoke, :ok, :fail, :info), :f,
 * :value, and :key for keyed stores. Events are EDN or JSON, in sequence or in one vector. They are
 * ordered by :index, or else as in the file. Several files are merged by :index or :time.
 *
 * A *form* is one parsed value of the file, with its line. Each form is the event of a client, or
 * of a *nemesis*, which is Jepsen's name for a process that injects faults.
 *
 * A history may have millions of events, so they are *streamed* to the caller while the file is
 * parsed. Only if that turns out to be impossible is the whole file read first, and then sorted.
 */
import type { NemesisEvent } from '../faults.ts';
import { PlainEvent } from './edn-events.ts';
import type { HistoryEvent, Recorded } from './events.ts';
import {
  type FormatProblem,
  HistoryFormatError,
  type Parsed,
  problemsMax,
} from './format-problem.ts';
import type { Form } from './json-forms.ts';
import { Notes } from './notes.ts';
import { batchesOf, fileIndexOf, filesOf, formsOf, type Source } from './source.ts';
import { asWritten } from './times.ts';
import { Unread, unreadIn } from './unread.ts';

/** Turns the client events, in order, into a result. */
export type Consume<T> = (events: Iterable<HistoryEvent>) => T;

export interface Consumed<T> {
  readonly result: T;
  readonly nemesis: readonly NemesisEvent[];
  /** The fields of client events that mean nothing to the reader. */
  readonly unused?: readonly FormatProblem[];
}

/**
 * Reads events, in EDN or JSON. `consume` gets them while they are parsed, so that they need not
 * all be in memory. If the file turns out not to allow that, it is read whole and `consume` is
 * called again.
 */
export function readJepsenEvents<T>(source: Source, consume: Consume<T>): Parsed<Consumed<T>> {
  try {
    const streamed = filesOf(source).length === 1 ? stream(source, consume) : undefined;
    if (streamed !== undefined) return { ok: true, value: streamed };
    const notes = new Notes();
    const events = inOrder([...formsOf(source)]).map((form) => toEvent(form, notes));
    const read = consumed(recorded(events), consume);
    return read.ok ? { ok: true, value: { ...read.value, unused: notes.list() } } : read;
  } catch (error) {
    if (!(error instanceof HistoryFormatError)) throw error;
    return { ok: false, problems: error.problems };
  }
}

/** Gives `consume` the client events of a file that has been read whole. */
export function consumed<T>(read: Parsed<Recorded>, consume: Consume<T>): Parsed<Consumed<T>> {
  if (!read.ok) return read;
  return { ok: true, value: { result: consume(read.value.events), nemesis: read.value.nemesis } };
}

/**
 * Gives `consume` the client events while the file is parsed. Returns `undefined` if the file must
 * be read whole instead: its events are out of order, or a process that was taken for a nemesis
 * turns out to be a client.
 */
function stream<T>(source: Source, consume: Consume<T>): Consumed<T> | undefined {
  const sorter = new EventSorter();
  let isComplete = false;
  function* clientEvents(): Generator<HistoryEvent> {
    for (const batch of batchesOf(source))
      for (const form of batch) {
        const event = sorter.take(form);
        if (sorter.needsWholeFile) return;
        if (event !== undefined) yield event;
      }
    if (sorter.problems.length > 0) throw new HistoryFormatError(sorter.problems);
    isComplete = true;
  }
  const result = consume(clientEvents());
  return isComplete ? { result, nemesis: sorter.nemesis, unused: sorter.notes.list() } : undefined;
}

/** Sorts forms into client events, nemesis events and problems, without looking ahead. */
class EventSorter {
  readonly nemesis: NemesisEvent[] = [];
  readonly problems: FormatProblem[] = [];
  readonly notes = new Notes();
  /**
   * Set when a form shows that the earlier forms were put in the wrong order or the wrong group.
   */
  needsWholeFile = false;
  /** For each process whose name is not a number: whether its first event was a client's. */
  readonly #beganAsClient = new Map<string, boolean>();
  #clientEvents = 0;
  #previousIndex = -1;

  /** Returns the event if it is a client's. Throws HistoryFormatError after too many problems. */
  take(form: Form): HistoryEvent | undefined {
    const index = indexOf(form);
    if (typeof index === 'number' && index <= this.#previousIndex) {
      this.needsWholeFile = true;
      return undefined;
    }
    this.#previousIndex = typeof index === 'number' ? index : -1;
    const event = toEvent(form, this.notes);
    if (!('process' in event)) {
      this.problems.push(event);
      if (this.problems.length === problemsMax) throw new HistoryFormatError(this.problems);
      return undefined;
    }
    if (isNumber(event.process) || this.#isNamedClient(event)) {
      this.#clientEvents++;
      return event;
    }
    if (provesClient(event)) this.needsWholeFile = true;
    else this.nemesis.push(nemesisEvent(event, this.#clientEvents - 1));
    return undefined;
  }

  #isNamedClient(event: HistoryEvent): boolean {
    const { process } = event;
    if (!this.#beganAsClient.has(process)) this.#beganAsClient.set(process, provesClient(event));
    return this.#beganAsClient.get(process)!;
  }
}

/** Separates client events from nemesis events, or returns the errors. */
export function recorded(all: readonly (HistoryEvent | FormatProblem)[]): Parsed<Recorded> {
  const events: HistoryEvent[] = [];
  const nemesis: NemesisEvent[] = [];
  const problems: FormatProblem[] = [];
  const namedClients = new Set<string>();
  for (const event of all)
    if ('process' in event && provesClient(event) && !isNumber(event.process))
      namedClients.add(event.process);
  const isOfClient = ({ process }: HistoryEvent): boolean =>
    isNumber(process) || (namedClients.has(process) && !isNemesis(process));
  for (const event of all) {
    if (!('process' in event)) problems.push(event);
    else if (isOfClient(event)) events.push(event);
    else nemesis.push(nemesisEvent(event, events.length - 1));
  }
  if (problems.length > 0) return { ok: false, problems: problems.slice(0, problemsMax) };
  return { ok: true, value: { events, nemesis } };
}

/** `after` is the position of the last client event before it. */
const nemesisEvent = ({ f, value, time }: HistoryEvent, after: number): NemesisEvent => ({
  after,
  f,
  value,
  time,
});

/**
 * A process is a client if its name is a number, or if one of its events proves it. A nemesis has
 * only :info events, and runs no transactions.
 */
const provesClient = ({ type, f }: HistoryEvent) => type !== 'info' || f === 'txn';
/**
 * Whether the name begins with a digit. The rest is not tested, because this runs for every event.
 */
const isNumber = (process: string) => process.charCodeAt(0) <= 57 && process.charCodeAt(0) >= 48;
const isNemesis = (process: string) => /^:?nemesis\b/.test(process);

const indexOf = ({ value }: Form) => (value as { index?: unknown } | null)?.index;

/**
 * Sorts by :index, if every event has a distinct one. Otherwise one file keeps its order, and
 * several are merged.
 */
function inOrder(forms: readonly Form[]): readonly Form[] {
  const isIndexed =
    forms.every((form) => typeof indexOf(form) === 'number') &&
    new Set(forms.map(indexOf)).size === forms.length;
  if (isIndexed) return forms.toSorted((a, b) => Number(indexOf(a)) - Number(indexOf(b)));
  const isOneFile = fileIndexOf(forms[0]!.line) === fileIndexOf(forms.at(-1)!.line);
  return isOneFile ? forms : mergedByTime(forms);
}

interface TimedForm {
  readonly form: Form;
  /** A time with too many digits for a number is a BigInt. Only `<` and `>` compare the two. */
  readonly time: number | bigint;
  readonly file: number;
}

/**
 * A guess at the order of two events could cause a wrong verdict, so equal times in different files
 * are refused.
 */
function mergedByTime(forms: readonly Form[]): readonly Form[] {
  const timed = forms.map(withTime);
  for (const [at, { form, time, file }] of timed.entries()) {
    const previous = timed[at - 1];
    if (previous?.file === file && time < previous.time)
      refuseMerge(form, 'here the time runs backwards');
  }
  timed.sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
  for (const [at, { form, time, file }] of timed.entries()) {
    const previous = timed[at - 1];
    if (previous === undefined || previous.file === file || previous.time < time) continue;
    refuseMerge(form, 'this one has the same :time as an event of another file');
  }
  return timed.map(({ form }) => form);
}

function withTime(form: Form): TimedForm {
  const time = asWritten((form.value as { time?: unknown } | null)?.time);
  const file = fileIndexOf(form.line);
  if (typeof time === 'number') return { form, time, file };
  if (time === undefined || !/^\d+$/.test(time)) refuseMerge(form, 'this one has no numeric :time');
  return { form, time: BigInt(time), file };
}

function refuseMerge({ line }: Form, why: string): never {
  const message = `events in several files need distinct :index numbers, or else a :time from one clock; ${why}`;
  throw new HistoryFormatError([{ line, message }]);
}

/** JSON histories write a type with or without the colon of an EDN keyword. */
const types = new Map<unknown, HistoryEvent['type']>();
for (const type of ['invoke', 'ok', 'fail', 'info'] as const)
  types.set(type, type).set(`:${type}`, type);

/** The fields that are read, and the remarks that Jepsen itself adds. */
const knownFields = new Set(
  'index time type process f value key final? error exception node'.split(' '),
);

function toEvent({ value: form, line }: Form, notes: Notes): HistoryEvent | FormatProblem {
  if (form instanceof PlainEvent) {
    const { process, f, value, key, time } = form;
    const type = types.get(form.type);
    // The usual event needs none of the checks below.
    if (
      typeof process === 'number' &&
      typeof f === 'string' &&
      type !== undefined &&
      key === undefined
    )
      return { line, time: asWritten(time), process: String(process), type, f, value };
  }
  if (typeof form !== 'object' || form === null || Array.isArray(form) || form instanceof Unread)
    return { line, message: 'an event must be a map' };
  const { process, type, f = '', value, key, time } = form as Record<string, unknown>;
  const name = process === undefined ? '' : String(process);
  // The events of a nemesis are only shown in reports, so they may hold anything.
  if (!isNumber(name) && isNemesis(name))
    return { line, time: asWritten(time), process: name, type: 'info', f: functionName(f), value };
  const eventType = types.get(type);
  if (eventType === undefined)
    return { line, message: type === undefined ? notAnEvent(form) : noType(type) };
  if (typeof f !== 'string') return { line, message: 'f is not a name' };
  const unread = unreadIn(value) ?? unreadIn(process) ?? unreadIn(key);
  if (unread !== undefined) return { line, message: unread.reason };
  for (const field in form)
    if (!knownFields.has(field)) notes.add(field, line, () => `the field ${field} is not used`);
  const event = {
    line,
    time: asWritten(time),
    process: name,
    type: eventType,
    f: functionName(f),
    value,
  };
  const keyed = key === undefined ? event : { ...event, key };
  return (form as Record<string, unknown>)['final?'] === true ? { ...keyed, isFinal: true } : keyed;
}

/** Other recorders write whole operations, whose inputs are specific to the program. */
const notAnEvent = (form: object) =>
  `this is not an event: it has ${Object.keys(form).slice(0, 6).join(', ')}, and no type. Operations of another recorder can be written as ndjson: process, input, invoke, return, outcome, output`;

export const noType = (type: unknown) =>
  `there is no event of type ${JSON.stringify(type)}; there are invoke, ok, fail and info`;

const functionName = (f: unknown) =>
  typeof f !== 'string' ? JSON.stringify(f) : f.startsWith(':') ? f.slice(1) : f;
