/**
 * Says how logs were read: where the event, the time and the node came from, whose order holds, and
 * what became a number.
 */
import type { Evidence } from './guesses.ts';
import type { Fields } from './log-records.ts';
import { type Strings, typed, withLeaves } from './readings.ts';
import type { Interpretation } from './writers.ts';

type Topic = 'event' | 'time' | 'node';

const listedMax = 8;
const samplesMax = 256;

export class Sources {
  /** The files that use each source. */
  readonly #files: Readonly<Record<Topic, Map<string, Set<string>>>> = {
    event: new Map(),
    time: new Map(),
    node: new Map(),
  };
  /** By field: its first strings that spell a number or a Boolean. */
  readonly #samples = new Map<string, Set<string>>();

  add(topic: Topic, source: string, file: string): void {
    const sources = this.#files[topic];
    sources.set(source, (sources.get(source) ?? new Set<string>()).add(file));
  }

  addValues(values: Fields): void {
    for (const [name, value] of Object.entries(values)) {
      const samples = this.#samples.get(name) ?? new Set();
      this.#samples.set(name, samples);
      if (samples.size < samplesMax)
        withLeaves(value, (leaf) => typed(leaf) !== leaf && samples.add(leaf as string));
    }
  }

  /** One line for each topic. */
  lines(
    evidence: Evidence,
    how: Interpretation,
    strings: Strings,
    writers: number,
  ): readonly string[] {
    const { files, names, clocks, mapping } = evidence;
    const from = (topic: Topic): readonly string[] =>
      [...this.#files[topic]].map(([source, users]) =>
        users.size === files.length ? source : `${source} in ${listed([...users])}`,
      );
    const named = files
      .filter(({ needsNode }) => needsNode)
      .flatMap((file) =>
        [...(names.get(file) ?? [])].map(
          ([host, { name }]) =>
            `${name} for ${file.hosts.size > 1 && host ? `the host ${host}` : file.name}`,
        ),
      );
    const fields = (type: string): string =>
      [...this.#samples]
        .filter(([, texts]) =>
          [...texts].some(
            (text) =>
              !mapping.values.has(text) && typeof (strings.has(text) ? text : typed(text)) === type,
          ),
        )
        .map(([name]) => name)
        .join(', ');
    const topics: Readonly<Record<string, readonly string[]>> = {
      event: from('event'),
      time: [...from('time'), ...(writers > 1 ? clocks.assumptions(how.countsSeconds) : [])],
      node: [...from('node'), listed(named)],
      order: [
        listed(ordersOf(how)),
        writers > 1 ? `merged by time, with a skew of ${mapping.skew ?? 0} ms` : '',
      ],
      'text as numbers': [fields('number')],
      'text as Booleans': [fields('boolean')],
      'text as strings of the specification': [fields('string')],
    };
    return Object.entries(topics).flatMap(([topic, parts]) => {
      const text = parts.filter((part) => part !== '').join('; ');
      return text === '' ? [] : [`${topic}: ${text}`];
    });
  }
}

function ordersOf({ logs, writerOf }: Interpretation): readonly string[] {
  const orders = logs.map((parts) => {
    const names = parts.map(({ name }) => name).join(' then ');
    if (parts.some((file) => writerOf(file) === 'node' && file.nodes.size > 1))
      return `a writer for each node in ${names}`;
    if (parts.some((file) => writerOf(file) !== 'file' && file.hosts.size > 1))
      return `a writer for each host in ${names}`;
    return parts.length > 1 ? `one writer for ${names}` : undefined;
  });
  const special = orders.filter((order) => order !== undefined);
  return special.length === orders.length
    ? special
    : [...special, `one writer for each ${special.length > 0 ? 'other ' : ''}file`];
}

function listed(items: readonly string[]): string {
  const more = items.length > listedMax ? [`and ${items.length - listedMax} more`] : [];
  return [...items.slice(0, listedMax), ...more].join(', ');
}
