/**
 * Finds the signs that a log lacks lines: a logger's notice, a missing rotated part, a file that
 * is no log, or a log in which no event was recognised.
 */
import { dateIn } from './dates.ts';
import { missingParts, unrotated } from './file-names.ts';
import type { LogFile } from './log-file.ts';
import type { LogRecord } from './log-records.ts';
import type { Notice, Unread } from './skipped.ts';

/** The notices of journald, rsyslog, log4j and zerolog. */
const notice =
  /Suppressed \d+ messages|lost \d+ messages from|\d+ messages lost due to|begins to drop messages|Discarded \d+ messages due to|Logger Dropped \d+ messages/;
const unit = /Suppressed \d+ messages from (?:[\w./-]*\/)?([\w-]+)/;

/** A notice that names a service which the last event does not mention is about another program. */
export function noticeIn(
  record: LogRecord,
  log: LogFile,
  lastEvent: LogRecord | undefined,
): Notice | undefined {
  if (!notice.test(record.text)) return undefined;
  const [, name = ''] = unit.exec(record.text) ?? [];
  const isOwn = JSON.stringify([lastEvent?.text ?? '', lastEvent?.outer ?? '']).includes(name);
  const { line } = record;
  const text = `${log.name}:${line} says that lines were dropped, which may be events that change the verdict: turn the rate limit off, or map the notice to _`;
  return { file: log.name, line, why: '', text, notBefore: log.last?.nanos, isOwn };
}

/** Whether the record has what every logger writes, and an error of `kubectl` or `ssh` lacks. */
export function isLogged({ json, outer, fields, text }: LogRecord): boolean {
  const named = json ?? outer ?? fields.msg ?? fields.level ?? fields.ts ?? fields.time;
  return named !== undefined || dateIn(text) !== undefined;
}

export function notALog(file: string, line: number): Unread {
  const text = `${file} has no line in a known layout, so its events may be missing: fetch the log again, or leave the file out`;
  return { file, line, why: '', text, notBefore: undefined };
}

/**
 * A node may word its messages differently. An idle node has only lines that rules skip, and a
 * rotated part may be without events if another part has some.
 */
export function silentLogs(
  files: readonly LogFile[],
  withUnruledLines: ReadonlySet<LogFile>,
): readonly Unread[] {
  const heard = new Set(
    files.filter(({ length }) => length > 0).map(({ name }) => unrotated(name)),
  );
  return [...withUnruledLines]
    .filter(({ name }) => !heard.has(unrotated(name)))
    .map(({ name }) => ({
      file: name,
      line: 0,
      why: '',
      text: `no line of ${name} matches an event, so its messages may be worded differently: add rules for them, skip them with _, or leave the file out`,
      notBefore: undefined,
    }));
}

/** Each gap lies after the last line of the part before it. */
export function rotationGaps(files: readonly LogFile[]): readonly Unread[] {
  return missingParts(files).map(({ older, name }) => ({
    file: older.name,
    line: Infinity,
    why: '',
    text: `${name} is missing after ${older.name}, and may have events that change the verdict: pass it too`,
    notBefore: older.last?.nanos,
  }));
}
