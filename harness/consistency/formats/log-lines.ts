/**
 * Reads events as Jepsen prints them in history.txt and in its logs: process, type, function, value
 * and an optional error, after any logger prefix.
 *
 *     0	:invoke	:write	3
 *     INFO [jepsen worker 0] jepsen.util: 0	:info	:write	3	:timed-out
 *     INFO  jepsen.util - 4	:fail	:cas	[2 4]
 *
 * The last form is the log of the 2014 etcd test, which Porcupine reads. There, a compare-and-set
 * with :fail returned false. Other log messages are skipped, but a line that may be a damaged event
 * is an error.
 */
import { EdnError, firstEdn } from './edn.ts';
import type { HistoryEvent, Recorded } from './events.ts';
import type { FormatProblem, Parsed } from './format-problem.ts';
import { noType, recorded } from './jepsen.ts';
import { unreadIn } from './unread.ts';

/** The groups are the process, the type, the function, and the rest of the line. */
const eventLine = /(?:^|\s)(\d+|:[A-Za-z][\w.-]*)\s+:([a-z]+)\s+:?([\w./?!*-]+)(?:\s+(.*))?$/;
/** A line that is no event, but matches one of these, is what remains of a damaged event. */
const remainsOfEvent = [
  // A type and a function, without a valid process.
  /(?:^\s*|(?:^|\s)[^\s:{[]\S*\s+):(invoke|ok|fail|info)\s+:[a-z]/,
  // A numbered process, followed by a tab and a keyword, or by a type at the end of the line.
  /(?:^|\s)\d+(\t:|\s+:(invoke|ok|fail|info)(\s+:)?$)/,
  // A numbered process, and a line that ends within the type.
  /^\d+\s+:\w*$/,
];
const secondEvent = /\d\s+:(invoke|ok|fail|info)\s+:[a-z]/;
const etcdPrefix = /^INFO\s+jepsen\.util - /;

export function readLogLines(text: string): Parsed<Recorded> {
  const eventsAndProblems: (HistoryEvent | FormatProblem)[] = [];
  let from = 0;
  let line = 1;
  for (; from < text.length; line++) {
    const end = text.indexOf('\n', from);
    const to = end < 0 ? text.length : end;
    const event = eventIn(text.slice(from, to).trimEnd(), line);
    if (event !== undefined) eventsAndProblems.push(event);
    from = to + 1;
  }
  if (eventsAndProblems.length > 0) return recorded(eventsAndProblems);
  const message = 'it contains no event, such as 0 :invoke :read nil';
  return { ok: false, problems: [{ line: 1, message }] };
}

function eventIn(content: string, line: number): HistoryEvent | FormatProblem | undefined {
  const match = eventLine.exec(content);
  if (match === null) return isDamagedEvent(content) ? { line, message: damaged } : undefined;
  const [, process = '', type, f = '', rest = 'nil'] = match;
  if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info') {
    // In the middle of a line, an ordinary log message may have the shape of an event by chance.
    const isMeantAsEvent = match.index === 0 || isDamagedEvent(content);
    return isMeantAsEvent ? { line, message: noType(type) } : undefined;
  }
  // The value of a nemesis event can be any text.
  if (process.startsWith(':') && type === 'info')
    return { line, process, type, f, value: rest === 'nil' ? null : rest };
  try {
    const { value, isAll } = rest === 'nil' ? onlyNil : firstEdn(rest);
    const unread = unreadIn(value);
    if (unread !== undefined) return { line, message: unread.reason };
    if (!isAll && secondEvent.test(rest)) return { line, message: 'two events are on one line' };
    // In the etcd log, a failed compare-and-set returned false, unless an error follows its value.
    const isAnswer = type === 'fail' && isAll && Array.isArray(value) && etcdPrefix.test(content);
    return { line, process, type, f, value, ...(isAnswer && { isAnswer }) };
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    return { line, message: error.message };
  }
}

function isDamagedEvent(content: string): boolean {
  return remainsOfEvent.some((pattern) => pattern.test(content));
}

const damaged =
  'this looks like an event, but is not of the form 0 :invoke :read nil; is it cut off or garbled?';
const onlyNil = { value: null, isAll: true };
