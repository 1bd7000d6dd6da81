/**
 * Rewrites SQL so that it reads the virtual clock, and back. `now()` becomes
 * `lockstep_clock.now()`, so a result keeps its column name.
 */
import { statementsOf, type Token, unquoted } from './sql-text.ts';

export const schema = 'lockstep_clock';

/** The SQL standard's functions, which have no parentheses, and their types. */
export const keywords: Readonly<Record<string, string>> = {
  current_timestamp: 'timestamptz',
  localtimestamp: 'timestamp',
  current_time: 'timetz',
  localtime: 'time',
  current_date: 'date',
};

/** Matches all SQL that may depend on time. The server understands it too. */
export const timeWords =
  'now|_timestamp|current_(time|date)|localtime|timeofday|today|tomorrow|yesterday|pg_sleep|uuidv7|age *[(]';
const mentionsTime = new RegExp(timeWords, 'i');
const startsAsSql = /^(e?'|\$[^$]*\$)[\s(]*(select|insert|update|delete|with|where)\b/;
const functions = /^"?(now|(transaction|statement|clock)_timestamp)"?$/;

/** Whether the parentheses that open at this token contain one argument. */
function hasOneArgument(tokens: readonly Token[], open: number): boolean {
  for (let at = open, depth = 0; at < tokens.length; at++) {
    const { word } = tokens[at]!;
    depth += Number(word === '(') - Number(word === ')');
    if (depth === 0) return true;
    if (depth === 1 && word === ',') break;
  }
  return false;
}

/** A name before parentheses may also be that of a table, an index or a query. */
function isCall(tokens: readonly Token[], at: number): boolean {
  return (
    tokens[at + 1]?.word === '(' &&
    !/^(table|into|exists|references|with|recursive|view|copy)$/.test(tokens[at - 1]?.word ?? '')
  );
}

/** A comment keeps a spelling that `onRealClock` could not derive, such as `pg_catalog.now`. */
function twinOf(spelling: string, name: string): string {
  return `${schema}.${name}${/^\w+$/.test(spelling) ? '' : `/*<${spelling}>*/`}`;
}

/** A use of the real clock that has no virtual twin. */
function realReading(tokens: readonly Token[], at: number): string | undefined {
  const { word } = tokens[at]!;
  if (isCall(tokens, at) && /^(timeofday|uuidv7|pg_sleep\w*)$/.test(word)) return `${word}()`;
  if (!/^'(now(\(\))?|today|tomorrow|yesterday)'$/.test(word)) return undefined;
  const around = [-1, 1, 2, 3].map((offset) => tokens[at + offset]?.word).join(' ');
  if (/: : (?!time|date)/.test(around)) return undefined;
  return word.startsWith("'now") || /^(time\w*|date|zone|[<>]) |(: :|as) (time|date)/.test(around)
    ? word
    : undefined;
}

/** The text that replaces the SQL from `start` up to `end`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/**
 * `onReal` is told what stays on the real clock. Strings are data, except a function's body and the
 * SQL that it executes.
 */
export function onVirtualClock(
  sql: string,
  onReal: (what: string) => void,
  isBody = false,
): string {
  if (!mentionsTime.test(sql)) return sql;
  let result = '';
  let copiedUpTo = 0;
  for (const tokens of statementsOf(sql)) {
    for (const { start, end, text } of editsOf(tokens, { sql, onReal, isBody })) {
      result += sql.slice(copiedUpTo, start) + text;
      copiedUpTo = end;
    }
  }
  return result + sql.slice(copiedUpTo);
}

interface Rewriting {
  readonly sql: string;
  onReal(what: string): void;
  /** Whether the SQL is the body of a function, a procedure or a DO block. */
  readonly isBody: boolean;
}

/** The edits of one statement, in the order of their positions. */
function editsOf(tokens: readonly Token[], { sql, onReal, isBody }: Rewriting): readonly Edit[] {
  const head = tokens
    .slice(0, 4)
    .map(({ word }) => word)
    .join(' ');
  const edits: Edit[] = [];
  // In a body, the strings between EXECUTE and USING are SQL.
  let isExecuted = false;
  for (const [at, { word, text, start, end }] of tokens.entries()) {
    if (word === 'execute' || word === 'using') isExecuted = isBody && word === 'execute';
    if (word !== 'age' && !mentionsTime.test(word)) continue;
    const reading = realReading(tokens, at);
    if (reading !== undefined) {
      onReal(reading);
      continue;
    }
    const edit = twinEdit(sql, tokens, at);
    if (edit !== undefined) edits.push(edit);
    else if (isExecuted || isBodyOf(head, tokens[at - 1]) || (isBody && startsAsSql.test(word))) {
      const rewritten = withinQuotes(text, (code) => onVirtualClock(code, onReal, true));
      edits.push({ start, end, text: rewritten });
    }
  }
  return edits;
}

/** Whether a string after this token is the body of the statement that begins with `head`. */
function isBodyOf(head: string, previous: Token | undefined): boolean {
  if (head.startsWith('do ')) return true;
  return previous?.word === 'as' && /^create (or replace )?(function|procedure)\b/.test(head);
}

/** If this token reads the clock through a function or a keyword, the edit that calls its twin. */
function twinEdit(sql: string, tokens: readonly Token[], at: number): Edit | undefined {
  const { word, text, start, end } = tokens[at]!;
  const previous = tokens[at - 1]?.word ?? '';
  // After one of these words, the token names a column, an alias or a function of the user's.
  const isName = /^(\.|as|function)$/.test(previous);
  const isQualified = previous === '.' && /^"?pg_catalog"?$/.test(tokens[at - 2]?.word ?? '');
  if (hasTwin(tokens, at) && (isQualified || !isName)) {
    const nameStart = isQualified ? tokens[at - 2]!.start : start;
    return { start: nameStart, end, text: twinOf(sql.slice(nameStart, end), text) };
  }
  if (!Object.hasOwn(keywords, word) || isName) return undefined;
  return { start, end, text: `${schema}.${text}${tokens[at + 1]?.word === '(' ? '' : '()'}` };
}

/** `age` reads the clock only if it has one argument. The other functions have none. */
function hasTwin(tokens: readonly Token[], at: number): boolean {
  const { word } = tokens[at]!;
  if (word === 'age') return isCall(tokens, at) && hasOneArgument(tokens, at + 1);
  return functions.test(word) && tokens[at + 1]?.word === '(' && tokens[at + 2]?.word === ')';
}

function withinQuotes(text: string, rewrite: (code: string) => string): string {
  const { prefix, quote, code } = unquoted(text) ?? {};
  if (code === undefined) return text;
  const rewritten = rewrite(code);
  if (rewritten === code) return text;
  const escaped = prefix && !text.slice(2, -1).includes("''") ? "\\'" : "''";
  return quote === "'"
    ? `${prefix}'${rewritten.replaceAll("'", escaped)}'`
    : quote + rewritten + quote;
}

/** The reverse, also for a definition as the server prints it. */
export function onRealClock(sql: string): string {
  return sql.replace(
    new RegExp(`\\b${schema}\\."?(\\w+)"?(?:/\\*<(.*?)>\\*/)?(\\(\\))?`, 'gs'),
    (_, name: string, spelling = name, call = '') =>
      Object.hasOwn(keywords, name.toLowerCase()) ? name : spelling + call,
  );
}
