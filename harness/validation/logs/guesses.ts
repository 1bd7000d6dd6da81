/**
 * Chooses the likeliest interpretation of logs, and lists the others that they allow. Each differs
 * from it in one guess. The search is repeated for each, and a verdict stands only if none changes
 * it.
 */
import { listOf } from '../trace/list.ts';
import type { Rival } from '../trace/trace.ts';
import { type Clocks, minute, utcPlus } from './clocks.ts';
import { groupedBy, inSuccession, type NodeNames, rotatedLogs } from './file-names.ts';
import type { Leads } from './leads.ts';
import type { LogFile, StoredEvent } from './log-file.ts';
import type { LogMapping } from './log-mapping.ts';
import { textOf } from './log-records.ts';
import { overlapsOf } from './overlaps.ts';
import { runsBackwards } from './timestamps.ts';
import type { Interpretation } from './writers.ts';

export interface Evidence {
  /** The files that have events. */
  readonly files: readonly LogFile[];
  readonly mapping: LogMapping;
  readonly clocks: Clocks;
  readonly leads: Leads;
  readonly names: NodeNames;
  /**
   * The first line with a second reading of its values, its time or its extent, as `Rival.reading`
   * words it.
   */
  readonly ambiguous: { values?: string; time?: string; indented?: string; quoted?: string };
}

interface Guess extends Omit<Rival, 'trace'> {
  readonly change: Partial<Interpretation>;
}

/** A file without nodes is taken to be joined from at most this many logs. */
const runsMax = 32;
/** Logs that are at most this many minutes apart may be of one run. */
const gapMax = 10;
const writerHint =
  'name the field with the writer in --node-field, or put "fileOrder": true in the mapping if one process wrote the file';

export function likeliestInterpretation({ files, mapping, clocks }: Evidence): Interpretation {
  const logs = rotatedLogs(files);
  const hasNoDates = files.every(
    ({ first }) => first === undefined || first.kind === 'dateless' || first.kind === 'yearless',
  );
  if (
    mapping.fileOrder === true ||
    (logs.length === 1 && hasNoDates && clocks.problem() !== undefined)
  )
    return { logs, writerOf: () => 'file' };
  const isDeclared = declaresWriters(mapping, logs);
  const split = logs.filter(
    (parts) =>
      isDeclared ||
      parts.some((file) => file.isMixed && file.hosts.size === 1 && file.backwardSteps > 0),
  );
  const byNode = new Set(split.flat());
  const countsSeconds = mapping.timeUnit === 's' && files[0]?.first?.kind === 'count';
  return { logs, countsSeconds, writerOf: (file) => (byNode.has(file) ? 'node' : 'host') };
}

/** A skew within one log can only be that of its nodes. */
function declaresWriters({ node, skew = 0 }: LogMapping, logs: Interpretation['logs']): boolean {
  return (
    node !== undefined ||
    (skew > 0 && logs.length === 1 && logs.flat().some(({ isMixed }) => isMixed))
  );
}

/** Whether clocks are only assumed to agree. A single host or node has one, and counters none. */
export function guessesSkew(
  { files, mapping, names }: Evidence,
  { logs }: Interpretation,
): boolean {
  const hosts = new Set(files.flatMap((file) => [...file.hosts]));
  const isOneNode = logs.length > 1 && logsByNode(logs, names).length === 1;
  const hasOneClock = hosts.size === 1 && (isOneNode || !hosts.has(undefined));
  return mapping.skew === undefined && !hasOneClock && files[0]?.first?.kind !== 'count';
}

export function guessesOf(evidence: Evidence, chosen: Interpretation): readonly Guess[] {
  return [
    ...aboutLines(evidence),
    ...aboutOverlaps(evidence, chosen),
    ...aboutDirection(evidence),
    ...aboutWriters(evidence, chosen),
    ...aboutSorting(evidence, chosen),
    ...aboutConcatenation(evidence, chosen),
    ...aboutParts(evidence, chosen),
    ...aboutZones(evidence, chosen),
    ...aboutUnit(evidence),
  ];
}

function* aboutLines({ leads, ambiguous, names }: Evidence): Generator<Guess> {
  const doubtful = leads.doubtful();
  for (const dropped of [
    ...doubtful.map((lead) => [lead]),
    ...(doubtful.length > 1 ? [doubtful] : []),
  ])
    yield {
      reading: `${dropped[0]?.at} is no event, because ${JSON.stringify(dropped[0]?.text)} belongs to its message`,
      hint: 'put a rule for the whole message first, with its action or with _',
      change: {
        reread: (event) => (dropped.some(({ index }) => index === event.lead) ? undefined : event),
      },
    };
  if (ambiguous.indented !== undefined)
    yield {
      reading: ambiguous.indented,
      hint: 'put each message on one line, without indentation',
      change: { indented: 'joined' },
    };
  if (ambiguous.values !== undefined)
    yield {
      reading: ambiguous.values,
      hint: 'use a pattern that fits in only one way, or a key that the line does not repeat',
      change: { reread: (event) => ({ ...event, values: event.otherValues ?? event.values }) },
    };
  if (ambiguous.quoted !== undefined)
    yield {
      reading: ambiguous.quoted,
      hint: 'confirm the field with --node-field, or give it another name in the pattern, as in node={peer}',
      change: {
        reread(event, file) {
          const other = { ...event, ...event.asText };
          const losesNode = event.values.node !== undefined && other.values.node === undefined;
          return losesNode && !isNamedAfterNode(file, names) ? event : other;
        },
      },
    };
  if (ambiguous.time !== undefined)
    yield {
      reading: ambiguous.time,
      hint: 'name the right one with --time-field, or remove the other',
      change: { reread: (event) => ({ ...event, time: event.otherTime ?? event.time }) },
    };
}

function isNamedAfterNode(file: LogFile, names: NodeNames): boolean {
  return [...(names.get(file)?.values() ?? [])].every(({ isCertain }) => isCertain);
}

function tiesOf({ length, forwardSteps }: LogFile): number {
  return length - 1 - forwardSteps;
}

/** The node of a line may be its writer, or only its subject. */
function* aboutWriters(
  { mapping }: Evidence,
  { logs, writerOf }: Interpretation,
): Generator<Guess> {
  const mixed = logs.filter((parts) => parts.some(({ isMixed }) => isMixed)).flat();
  const swapped = (files: readonly LogFile[], kind: 'host' | 'node'): Guess['change'] => ({
    writerOf: (file) => (files.includes(file) ? kind : writerOf(file)),
  });
  const whole = mixed.filter((file) => writerOf(file) === 'host');
  if (whole.length > 0)
    yield {
      reading: `each node wrote its own lines of ${namesOf(whole)}`,
      hint: writerHint,
      against: 'violation',
      change: swapped(whole, 'node'),
    };
  const split = mixed.filter(
    (file) => writerOf(file) === 'node' && !(file.isGrouped && file.backwardSteps > 0),
  );
  if (split.length > 0)
    yield {
      reading: `the lines of ${namesOf(split)} happened in the order of the file`,
      hint: writerHint,
      isRemark: declaresWriters(mapping, logs),
      change: swapped(split, 'host'),
    };
}

/** A file may be a merge by time, which puts lines with one time in an arbitrary order. */
function* aboutSorting({ files, names }: Evidence, { writerOf }: Interpretation): Generator<Guess> {
  const isSeveral = ({ size }: ReadonlySet<unknown>): boolean => size > 1 && size <= runsMax;
  for (const file of files) {
    const { name, nodes, hosts, subjects, shared, isSorted, first } = file;
    if (first === undefined || writerOf(file) === 'file') continue;
    if (hosts.size === 1 && !file.isMixed && isNamedAfterNode(file, names)) continue;
    const lacksNodes = hosts.size === 1 && nodes.has(undefined) && !file.needsNode;
    const fields = [...shared].flatMap(([field, values]) => (isSeveral(values) ? [field] : []));
    const candidates = lacksNodes ? [...(isSeveral(subjects) ? [undefined] : []), ...fields] : [];
    for (const field of candidates)
      yield {
        reading: `${field ?? 'the first word of a message'} in ${name} names its writer`,
        hint: writerHint,
        against: 'violation',
        change: {
          writerOf: (each) => (each === file ? 'node' : writerOf(each)),
          reread: (event, each) =>
            each === file
              ? {
                  ...event,
                  node: field === undefined ? event.subject : textOf(event.values[field]),
                }
              : event,
        },
      };
    if (isSorted && tiesOf(file) > 0 && (nodes.size > 1 || hosts.size > 1 || candidates.length > 0))
      yield {
        reading: `${name} was sorted by its text, which reorders lines with one time`,
        hint: 'pass the original files, or confirm the order with "fileOrder": true in the mapping',
        against: 'violation',
        change: { writerOf: (each) => (each === file ? 'tie' : writerOf(each)) },
      };
  }
}

/** Where no line has a node, time that runs backwards is a sign of `cat`. */
function* aboutConcatenation({ files }: Evidence, { writerOf }: Interpretation): Generator<Guess> {
  const [file] = files;
  if (file === undefined || files.length > 1 || writerOf(file) === 'file' || file.hosts.size > 1)
    return;
  const { needsNode, isMixed, nodes, backwardSteps } = file;
  if (needsNode || isMixed || !nodes.has(undefined)) return;
  if (backwardSteps > 0 && backwardSteps <= runsMax)
    yield {
      reading: `another node's log begins wherever the time of ${file.name} runs backwards`,
      hint: writerHint,
      change: { writerOf: () => 'run' },
    };
}

/**
 * Log viewers export the newest line first. A file whose events have one time may be such an export
 * too.
 */
function* aboutDirection({ files, mapping }: Evidence): Generator<Guess> {
  const reversible = files.filter(
    ({ forwardSteps, backwardSteps, first }) =>
      first !== undefined && (forwardSteps === 0 || backwardSteps > forwardSteps),
  );
  const descending = reversible.filter(
    ({ backwardSteps, edges: [top, bottom] }) =>
      backwardSteps > 0 || (top && bottom && runsBackwards(top, bottom)),
  );
  if (descending.length === 0 || mapping.fileOrder === true) return;
  for (const reversed of reversible.length > descending.length
    ? [descending, reversible]
    : [descending])
    yield {
      reading: `the newest line comes first in ${namesOf(reversed)}`,
      hint: 'put the oldest line first, as tac does, or confirm the order with "fileOrder": true in the mapping',
      change: {
        eventsOf(file) {
          const events = file.events();
          return reversed.includes(file)
            ? listOf(file.length, (i) => events.at(file.length - 1 - i) as StoredEvent)
            : events;
        },
      },
    };
}

/** Equal events with equal times in two files of one node may have happened once or twice. */
function* aboutOverlaps({ names }: Evidence, { logs }: Interpretation): Generator<Guess> {
  const overlaps = logsByNode(logs, names).flatMap((group) => overlapsOf(group.flat()));
  for (const { copy, original, length } of overlaps.slice(0, 1))
    yield {
      reading: `${copy.name} is a copy of lines of ${original.name} up to line ${copy.events().at(length - 1)?.line}`,
      hint: 'remove the lines that overlap, or join the files if the events happened twice',
      change: {
        eventsOf(file) {
          const events = file.events();
          const copied = Math.max(
            ...overlaps.map((each) => (each.copy === file ? each.length : 0)),
          );
          return listOf(file.length - copied, (i) => events.at(copied + i) as StoredEvent);
        },
      },
    };
}

/** A log with several nodes is a group of its own. */
function logsByNode(
  logs: Interpretation['logs'],
  names: NodeNames,
): readonly Interpretation['logs'][] {
  return groupedBy(logs, (parts) => {
    const nodes = parts.flatMap((file) =>
      [...file.nodes].flatMap(
        (node) => node ?? [...(names.get(file)?.values() ?? [])].map(({ name }) => name),
      ),
    );
    return new Set(nodes).size === 1 ? nodes[0] : parts;
  });
}

/**
 * Files of one node whose names show no rotation may be successive parts, or streams such as stdout
 * and stderr.
 */
function* aboutParts({ names }: Evidence, { logs }: Interpretation): Generator<Guess> {
  const joined = logsByNode(logs, names).flatMap((group) => {
    const parts = group.length > 1 ? inSuccession(group.flat()) : undefined;
    return parts === undefined ? group : [parts];
  });
  const example = joined.find((parts) => !logs.includes(parts));
  if (example !== undefined)
    yield {
      reading: `${namesOf(example)} are successive parts of one node's log`,
      hint: 'join them in their true order',
      against: 'ok',
      change: { logs: joined },
    };
}

/**
 * Logs of one run cover the same time. If they do so only when moved by half hours, their zones may
 * differ.
 */
function* aboutZones({ mapping, clocks }: Evidence, { logs }: Interpretation): Generator<Guess> {
  // A skew of 0 confirms that the clocks agree.
  if (mapping.sameZone === true || mapping.skew === 0) return;
  const hint = 'add the offsets to the times, or put "sameZone": true in the mapping';
  for (const offset of clocks.otherOffsets())
    yield {
      reading: `the times without a zone are in ${utcPlus(offset)}, like others`,
      hint,
      change: { offsetOf: () => offset },
    };
  const spans = logs.flatMap((parts) => {
    const first = parts[0]?.first;
    const last = parts.at(-1)?.last;
    if (first === undefined || last === undefined || first.kind === 'count') return [];
    const isZoned = first.kind === 'absolute' || first.zone !== undefined;
    const edges = parts.flatMap((file) =>
      file.edges.flatMap((time) =>
        time?.kind === 'local' && first.kind === 'local' ? [time] : [],
      ),
    );
    const minutes = [first, last, ...edges].map(({ nanos }) => Number(nanos / minute));
    return [{ parts, isZoned, from: Math.min(...minutes), to: Math.max(...minutes) }];
  });
  const base = spans.find(({ isZoned }) => isZoned) ?? spans[0];
  const offsets = new Map<LogFile, number>();
  for (const { parts, isZoned, from, to } of spans) {
    if (base === undefined || isZoned) continue;
    const meets = (offset: number): boolean =>
      from - offset <= base.to + gapMax && to - offset >= base.from - gapMax;
    const offset = 30 * Math.round((from - base.from) / 30);
    if (!meets(0) && meets(offset) && Math.abs(offset) < 24 * 60)
      for (const file of parts) offsets.set(file, offset);
  }
  for (const [{ name }, offset] of [...offsets].slice(0, 1))
    yield {
      reading: `the time zone of ${name} is ${Math.abs(offset) / 60} h from that of ${base?.parts[0]?.name}`,
      hint,
      change: { offsetOf: (file) => offsets.get(file) ?? 0 },
    };
}

/** The unit of a number matters only beside a skew, which is in milliseconds. */
function* aboutUnit({ files, mapping }: Evidence): Generator<Guess> {
  const file = files.find(({ hasFractions }) => hasFractions);
  if (file === undefined || !mapping.skew || mapping.timeUnit !== undefined) return;
  yield {
    reading: `the times of ${file.name} are seconds`,
    hint: 'put "timeUnit": "s" or "ms" in the mapping',
    change: { countsSeconds: true },
  };
}

function namesOf(files: readonly LogFile[]): string {
  return files.map(({ name }) => name).join(', ');
}
