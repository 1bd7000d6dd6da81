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

const event = /(?:^|\s)(\d+|:[A-Za-z][\w.-]*)\s+:([a-z]+)\s+:?([\w./?!*-]+)(?:\s+(.*))?$/;
/**
 * Remains of an event: a type and a function, a numbered process and a tab, or the beginning of one
 * at the line's end.
 */
const remains =
  /(?:^\s*|(?:^|\s)[^\s:{[]\S*\s+):(invoke|ok|fail|info)\s+:[a-z]|(?:^|\s)\d+(\t:|\s+:(invoke|ok|fail|info)(\s+:)?$)|^\d+\s+:\w*$/;
const another = /\d\s+:(invoke|ok|fail|info)\s+:[a-z]/;
const etcd = /^INFO\s+jepsen\.util - /;

export function readLogLines(text: string): Parsed<Recorded> {
  const all: (HistoryEvent | FormatProblem)[] = [];
  let from = 0;
  let line = 1;
  for (; from < text.length; line++) {
    const end = text.indexOf('\n', from);
    const to = end < 0 ? text.length : end;
    const found = eventIn(text.slice(from, to).trimEnd(), line);
    if (found !== undefined) all.push(found);
    from = to + 1;
  }
  if (all.length > 0) return recorded(all);
  const message = 'it contains no event, such as 0 :invoke :read nil';
  return { ok: false, problems: [{ line: 1, message }] };
}

function eventIn(content: string, line: number): HistoryEvent | FormatProblem | undefined {
  const found = event.exec(content);
  if (found === null) return remains.test(content) ? { line, message: damaged } : undefined;
  const [, process, type, f, rest = 'nil'] = found as unknown as [
    string,
    string,
    string,
    string,
    string?,
  ];
  if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info')
    return found.index === 0 || remains.test(content) ? { line, message: noType(type) } : undefined;
  // The value of a nemesis event can be any text.
  if (process.startsWith(':') && type === 'info')
    return { line, process, type, f, value: plain(rest) };
  try {
    const { value, isAll } = rest === 'nil' ? nothing : firstEdn(rest);
    const unread = unreadIn(value);
    if (unread !== undefined) return { line, message: unread.reason };
    if (!isAll && another.test(rest)) return { line, message: 'two events are on one line' };
    // If an error follows the value, the operation did not happen.
    const isAnswer = type === 'fail' && isAll && Array.isArray(value) && etcd.test(content);
    return { line, process, type, f, value, ...(isAnswer && { isAnswer }) };
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    return { line, message: error.message };
  }
}

const damaged =
  'this looks like an event, but is not of the form 0 :invoke :read nil; is it cut off or garbled?';
const nothing = { value: null, isAll: true };
const plain = (text: string) => (text === 'nil' ? null : text);
