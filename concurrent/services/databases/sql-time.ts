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
  let done = 0;
  const replace = (from: Token, to: Token, text: string): void => {
    result += sql.slice(done, from.start) + text;
    done = to.end;
  };
  for (const tokens of statementsOf(sql)) {
    const head = tokens
      .slice(0, 4)
      .map(({ word }) => word)
      .join(' ');
    const hasBody = /^(do |create (or replace )?(function|procedure)\b)/.test(head);
    let executes = false;
    for (const [at, token] of tokens.entries()) {
      const { word, text } = token;
      if (word === 'execute' || word === 'using') executes = isBody && word === 'execute';
      if (word !== 'age' && !mentionsTime.test(word)) continue;
      const [before = '', after, next] = [-1, 1, 2].map((offset) => tokens[at + offset]?.word);
      const isName = /^(\.|as|function)$/.test(before);
      const isQualified = before === '.' && /^"?pg_catalog"?$/.test(tokens[at - 2]?.word ?? '');
      const real = realReading(tokens, at);
      const isCode =
        (hasBody && (before === 'as' || head.startsWith('do'))) ||
        executes ||
        (isBody && startsAsSql.test(word));
      const hasTwin =
        word === 'age'
          ? isCall(tokens, at) && hasOneArgument(tokens, at + 1)
          : functions.test(word) && after === '(' && next === ')';
      if (real !== undefined) onReal(real);
      else if (hasTwin && (isQualified || !isName)) {
        const first = tokens[isQualified ? at - 2 : at]!;
        replace(first, token, twinOf(sql.slice(first.start, token.end), text));
      } else if (Object.hasOwn(keywords, word) && !isName)
        replace(token, token, `${schema}.${text}${after === '(' ? '' : '()'}`);
      else if (isCode)
        replace(
          token,
          token,
          withinQuotes(text, (code) => onVirtualClock(code, onReal, true)),
        );
    }
  }
  return result + sql.slice(done);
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
