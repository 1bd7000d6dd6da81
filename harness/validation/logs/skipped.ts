/**
 * Accounts for the lines of logs that did not become events. No verdict may rest on a line that
 * could have been one. The exception is the end of a file that a crash cut off: the lines before it
 * can still be accepted.
 */
import type { TraceEvent } from '../trace/trace.ts';
import type { Clocks } from './clocks.ts';

/** A line that may be an event. */
export interface Unread {
  readonly file: string;
  readonly line: number;
  /** Continues the place: `is malformed`. */
  readonly why: string;
  /** The whole doubt, if it is not about one line. */
  readonly text?: string;
  /** The time of the event before it in the file, in nanoseconds. */
  readonly notBefore: bigint | undefined;
}

/**
 * A logger's notice that it dropped lines. If they are another program's, only a violation is in
 * doubt.
 */
export interface Notice extends Unread {
  readonly isOwn: boolean;
}

/** What is known about the order of events, once all are read. */
export interface Order {
  /** Whether the events are taken in the order of one file. */
  readonly isFileOrder: boolean;
  /** The files whose times never run backwards. */
  readonly ascending: ReadonlySet<string>;
  readonly skewNanos: bigint;
  readonly clocks: Clocks;
}

const listedMax = 8;
/** Messages with values in them are all different, so only so many are counted apart. */
const labelsMax = 1000;

export class Skipped {
  count = 0;
  readonly #labels = new Map<string, number>();
  /** The labels of the lines that no rule skips, and that the user may not know of. */
  readonly #unruled = new Set<string>();
  /** The first unread line of each file. */
  readonly #first = new Map<string, Unread>();
  #unreadCount = 0;
  readonly #cutOff: Unread[] = [];
  readonly #gaps: Unread[] = [];
  /** By file: the first notice that lines of some other program were dropped. */
  readonly #notices = new Map<string, Unread>();

  /** A line that is no event. */
  other(label: string, hasRule = false): void {
    const key = this.#labels.size < labelsMax || this.#labels.has(label) ? label : 'others';
    this.#labels.set(key, (this.#labels.get(key) ?? 0) + 1);
    if (!hasRule) this.#unruled.add(key);
    this.count++;
  }

  unread(line: Unread): void {
    this.other('unreadable');
    this.#unreadCount++;
    if (!this.#first.has(line.file)) this.#first.set(line.file, line);
  }

  /** The last line of a file, which is incomplete. */
  cutOff(line: Unread): void {
    this.other('cut off');
    this.#cutOff.push(line);
  }

  /** Lines that are missing from the files. */
  gap(gap: Unread): void {
    this.#gaps.push(gap);
  }

  notice(line: Notice): void {
    this.other('notice of dropped lines');
    const first = line.isOwn ? this.#first : this.#notices;
    if (!first.has(line.file)) first.set(line.file, line);
  }

  /** The labels by frequency. */
  list(labels = [...this.#labels]): string {
    const kinds = labels.toSorted(([, a], [, b]) => b - a);
    const more = kinds.length > listedMax ? [`and ${kinds.length - listedMax} more`] : [];
    return [
      ...kinds.slice(0, listedMax).map(([what, count]) => `${what} (${count})`),
      ...more,
    ].join(', ');
  }

  remarks(): readonly string[] {
    const unruled = [...this.#labels].filter(([label]) => this.#unruled.has(label));
    return [
      ...(unruled.length === 0 ? [] : [`skipped lines: ${this.list(unruled)}`]),
      ...this.#cutOff.map(({ file, line }) => cutOffRemark(file, line)),
    ];
  }

  /** See `Trace.doubt`. A failure stands if it certainly precedes every line that was not read. */
  doubt(order: Order, failed?: TraceEvent): string | undefined {
    const minor = failed === undefined ? [] : [...this.#cutOff, ...this.#notices.values()];
    const lines = [...this.#first.values(), ...this.#gaps, ...minor];
    const found = lines.find((line) => failed === undefined || !precedes(failed, line, order));
    if (found === undefined || found.text !== undefined) return found?.text;
    const more = this.#unreadCount > 1 ? ` (${this.#unreadCount} lines cannot be read)` : '';
    return `${found.file}:${found.line} ${found.why}, and may be an event that changes the verdict${more}: repair the line, or add a rule for it`;
  }
}

function precedes(event: TraceEvent, { file, line, notBefore }: Unread, order: Order): boolean {
  if (order.isFileOrder && event.file === file) return event.line < line;
  const time = order.clocks.timeOf(event.time);
  if (time === undefined || notBefore === undefined || !order.ascending.has(file)) return false;
  return time.nanos + time.resolution + order.skewNanos <= notBefore;
}

export function cutOffRemark(file: string, line: number): string {
  return `the last line, ${file}:${line}, is cut off; the verdict is about the lines before it`;
}
