/** The events of one file in its own order, and the evidence on who wrote them. */
import type { List } from '../trace/list.ts';
import type { Indented } from './continuations.ts';
import type { Timestamp } from './dates.ts';
import { type Fields, textOf } from './log-records.ts';
import { type Scratch, Spool } from './spool.ts';
import { runsBackwards } from './timestamps.ts';

/** An event as it is stored, before any guess is made. */
export interface StoredEvent {
  /** The indexes of its file and its template. */
  readonly file: number;
  readonly template: number;
  readonly line: number;
  /** The values for the placeholders. `node` is absent if the line names none. */
  readonly values: Fields;
  readonly time: string | undefined;
  readonly node: string | undefined;
  /** The message's first word, if a pattern takes it as a value. */
  readonly subject: string | undefined;
  readonly host: string | undefined;
  /** Of plain text: the line, and the index of the words before its message (leads.ts). */
  readonly text: string | undefined;
  readonly lead: number | undefined;
  /** The reading of indented lines that has this event, unless both do. */
  readonly only: Indented | undefined;
  /** The second reading, if the line has one. */
  readonly otherValues: Fields | undefined;
  readonly otherTime: string | undefined;
  /** The reading in which the fields inside the message are only text, if that differs. */
  readonly asText: Pick<StoredEvent, 'values' | 'node'> | undefined;
}

/** Beyond this many, the nodes of a file are not told apart as evidence. */
const namesMax = 1000;

export class LogFile {
  readonly name: string;
  readonly nodes = new Set<string | undefined>();
  readonly hosts = new Set<string | undefined>();
  readonly subjects = new Set<string | undefined>();
  /** The times of the first and the last line that have one, whether or not those are events. */
  edges: readonly (Timestamp | undefined)[] = [];
  /** The times of the first and the last event. */
  first: Timestamp | undefined;
  last: Timestamp | undefined;
  /** Whether a time is a number with a fraction, and no Unix time. */
  hasFractions = false;
  backwardSteps = 0;
  forwardSteps = 0;
  /** The values of each placeholder that all events have. Any of these may name the writer. */
  readonly shared = new Map<string, Set<string>>();
  /** Whether the events are in alphabetical order, as `sort` leaves them. */
  isSorted = true;
  #lastText = '';
  /** Whether each node's lines are in one piece, as `cat` leaves them. */
  isGrouped = true;
  /** Whether the lines of one host, or those without a host, name several nodes. */
  isMixed = false;
  /** Whether a rule needs the node of a line that names none. */
  needsNode = false;
  readonly #events: Spool<StoredEvent>;
  readonly #lastNodes = new Map<string | undefined, string | undefined>();
  /**
   * The finest resolution among the times of each form. Undefined if the form has several true
   * resolutions.
   */
  readonly #finest = new Map<string, bigint | undefined>();

  constructor(name: string, scratch: Scratch) {
    this.name = name;
    this.#events = new Spool(scratch);
  }

  get length(): number {
    return this.#events.length;
  }

  add(event: StoredEvent, time: Timestamp | undefined, text: string): void {
    const { node, host, values } = event;
    this.isSorted &&= this.#lastText <= text || this.#lastText.localeCompare(text, 'en') <= 0;
    this.#lastText = text;
    if (this.length === 0) for (const name of Object.keys(values)) this.shared.set(name, new Set());
    for (const [name, seen] of this.shared)
      if (values[name] === undefined || seen.add(textOf(values[name])).size > namesMax)
        this.shared.delete(name);
    if (this.#lastNodes.has(host) && this.#lastNodes.get(host) !== node) {
      this.isMixed = true;
      this.isGrouped &&= !this.nodes.has(node);
    }
    this.#lastNodes.set(host, node);
    if (this.nodes.size < namesMax) this.nodes.add(node);
    if (this.subjects.size < namesMax) this.subjects.add(event.subject);
    this.hosts.add(host);
    this.#events.push(event);
    if (time === undefined) return;
    this.hasFractions ||= time.kind === 'count' && time.text.includes('.');
    const { last = time } = this;
    const form = formOf(time);
    const finest = this.#finest.has(form) ? this.#finest.get(form) : time.resolution;
    if (finest !== undefined && time.resolution <= finest) this.#finest.set(form, time.resolution);
    if (runsBackwards(last, time)) this.backwardSteps++;
    else if (time.nanos < last.nanos) this.#finest.set(form, undefined);
    if (runsBackwards(time, last)) this.forwardSteps++;
    this.first ??= time;
    this.last = time;
  }

  events(): List<StoredEvent> {
    return this.#events.list((rows) => rows);
  }

  /**
   * Numbers and RFC 3339 dates may drop trailing zeros, so the finest of them tells the resolution
   * of all. Other dates have a fixed width, and a file may mix several: etcd's Raft library logs
   * whole seconds between lines with microseconds.
   */
  resolutionOf(time: Timestamp): bigint {
    return (
      (time.text.includes(' ') ? undefined : this.#finest.get(formOf(time))) ?? time.resolution
    );
  }
}

/** Equal for the times that one logger writes. */
export function formOf({ kind, text }: Timestamp): string {
  return kind + text.replace(/[\w., ]+/g, '');
}
