/**
 * Finds the messages that span several lines. PostgreSQL begins each further line with a tab, so
 * its messages are joined. In other layouts an indented line may also be a record of its own, so
 * both readings are kept.
 */
import { dateIn } from './dates.ts';
import type { LogRecord } from './log-records.ts';
import type { Meaning, Messages } from './messages.ts';
import { hostOf, postgresLevel } from './prefix.ts';

/** Whether indented lines are read as parts of the message before them. */
export type Indented = 'joined' | 'apart';

interface ReadRecord {
  readonly record: LogRecord;
  readonly meaning: Meaning;
  /** The reading that has this record, unless both do. */
  readonly only?: Indented | undefined;
}

/** A collector puts its prefix before the tab, and syslog writes the tab in octal. */
const postgresIndent = /^(?:[^\t]*?[|\]:Z] )??(?:\t|#011)/;

export function* meaningsOf(
  records: Iterable<LogRecord>,
  messages: Messages,
): Generator<ReadRecord> {
  for (const [first, rest] of grouped(joinedForPostgres(records), indentedUnder)) {
    const meaning = messages.meaningOf(first);
    // If no rule matches the whole, the rest is an attachment, such as a stack trace.
    const whole = rest.length === 0 ? undefined : messages.ruledMeaningOf(joined(first, rest));
    const differs = whole !== undefined && JSON.stringify(whole) !== JSON.stringify(meaning);
    yield { record: first, meaning, only: differs ? 'apart' : undefined };
    if (differs && whole.kind !== 'other')
      yield { record: joined(first, rest), meaning: whole, only: 'joined' };
    for (const record of rest) yield { record, meaning: messages.meaningOf(record), only: 'apart' };
  }
}

function* joinedForPostgres(records: Iterable<LogRecord>): Generator<LogRecord> {
  for (const [first, rest] of grouped(records, postgresContinuation))
    yield rest.length === 0 ? first : joined(first, rest);
}

/** Each record with those that continue it. */
function* grouped(
  records: Iterable<LogRecord>,
  continuation: (first: LogRecord, next: LogRecord) => LogRecord | undefined,
): Generator<readonly [LogRecord, readonly LogRecord[]]> {
  let group: [LogRecord, LogRecord[]] | undefined;
  for (const record of records) {
    const part =
      group && group[0].text !== group[0].json ? continuation(group[0], record) : undefined;
    if (part !== undefined) group?.[1].push(part);
    else {
      if (group !== undefined) yield group;
      group = [record, []];
    }
  }
  if (group !== undefined) yield group;
}

function postgresContinuation(first: LogRecord, next: LogRecord): LogRecord | undefined {
  if (!postgresLevel.test(first.text) || first.untrimmed?.startsWith('\t')) return undefined;
  const { untrimmed = next.text } = next;
  const [indent] = postgresIndent.exec(untrimmed) ?? [];
  if (indent === undefined || postgresLevel.test(indent)) return undefined;
  const host = hostOf({ ...next, head: indent });
  const isSameWriter =
    (host === undefined || host === hostOf(first)) && first.outer?.stream === next.outer?.stream;
  return isSameWriter ? { ...next, text: untrimmed.slice(indent.length).trim() } : undefined;
}

function indentedUnder(first: LogRecord, next: LogRecord): LogRecord | undefined {
  const depth = ({ untrimmed }: LogRecord): number => untrimmed?.search(/\S/) ?? 0;
  if (depth(next) <= depth(first) || next.text === next.json) return undefined;
  if (dateIn(first.text) === undefined) return undefined;
  // Spaces may align a level or a process number that precedes the date.
  const isAligned =
    next.untrimmed?.startsWith(' ') && !next.text.startsWith(dateIn(next.text)?.text ?? '');
  return isAligned ? undefined : next;
}

/** The fields are those of the first line. */
function joined(first: LogRecord, rest: readonly LogRecord[]): LogRecord {
  const text = [first, ...rest]
    .map((each) => each.text)
    .join('\n')
    .trimEnd();
  return { ...first, text, head: first.head === first.text ? text : first.head };
}
