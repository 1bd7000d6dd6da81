/** Reads MySQL's SQL as tokens, to describe a statement and to find the databases that it names. */
import { anyDatabase } from './server.ts';
import { shortened } from './sql-text.ts';

export interface Token {
  readonly text: string;
  readonly kind: 'word' | 'quoted name' | 'value' | 'symbol';
  /** A name without its quotes, or else the text. */
  readonly name: string;
  readonly followsSpace: boolean;
}

/**
 * Space or a comment, a quote, a number, a word, or one character. The server runs `/*!` comments.
 */
const lexeme =
  /(\s+|(?:#|--(?=\s|$))[^\n]*|\/\*M?!\d*|\*\/(?!\*)|\/\*.*?(?:\*\/|$))|(['"`])|((?:0x[\da-f]+|\d+(?:\.\d+)?(?:e[+-]?\d+)?)(?![\w$]))|([\w$\x80-\uffff]+)|./isy;

function closing(sql: string, quote: string, from: number): number {
  for (let at = from; at < sql.length; at++) {
    if (sql[at] === quote && sql[at + 1] !== quote) return at + 1;
    if (sql[at] === quote || (sql[at] === '\\' && quote !== '`')) at++;
  }
  return sql.length;
}

export function tokensOf(sql: string): readonly Token[] {
  const tokens: Token[] = [];
  let followsSpace = false;
  for (let start = 0, end = 0; start < sql.length; start = end) {
    lexeme.lastIndex = start;
    const [, space, quote, number, word] = lexeme.exec(sql)!;
    end = quote ? closing(sql, quote, lexeme.lastIndex) : lexeme.lastIndex;
    const text = sql.slice(start, end);
    const kind =
      quote === '`' ? 'quoted name' : quote || number ? 'value' : word ? 'word' : 'symbol';
    // With ANSI_QUOTES, double quotes enclose a name.
    const name = quote && quote !== "'" ? text.slice(1, -1).replaceAll(quote + quote, quote) : text;
    if (!space) tokens.push({ text, kind, name, followsSpace });
    followsSpace = space !== undefined;
  }
  return tokens;
}

function lineOf(sql: string, show: (token: Token) => string): string {
  return tokensOf(sql)
    .map(
      (one) =>
        (one.followsSpace ? ' ' : '') +
        (one.kind === 'value' || one.text === '?' ? show(one) : one.name),
    )
    .join('')
    .trim();
}

/** A statement for the report. `values` are those of its parameters. */
export function described(sql: string, values: readonly string[] = []): string {
  let next = 0;
  const line = lineOf(sql, ({ text }) =>
    text === '?' && next < values.length ? `$${++next}` : text,
  );
  return shortened(line, values);
}

/** The whole statement on one line, with `?` for each value. */
export const withoutValues = (sql: string): string => lineOf(sql, () => '?');

/** The tokens as words in lower case. A quoted name or a value is no keyword, so it becomes `_`. */
const wordsOf = (tokens: readonly Token[]): readonly string[] =>
  tokens.map(({ kind, text }) => (/word|symbol/.test(kind) ? text.toLowerCase() : '_'));

export const keywordsOf = (sql: string): string => wordsOf(tokensOf(sql)).join(' ');

/** Keywords that report on the statement before, which must not be Lockstep's. */
export const looksBack =
  /\b(row_count|found_rows) \(|\bshow (count \( \* \) )?(warnings|errors)\b|@ (session \. )?(warning|error)_count\b|\bget (\w+ )?diagnostics\b/;

/** A call of any function but the usual built-in ones. A stored function may write. */
const unknownCall =
  /(?<!\b(in|and|or|not|where|from|on|join|exists|as|select|count|sum|min|max|avg|coalesce|ifnull|if|concat|lower|upper|now|uuid|row_count|found_rows|version|database)|[^\w ]) \(/;
const onlyReads = /^(select|show|describe|desc|explain|set|use|\()( |$)/;

export function mayWrite(sql: string): boolean {
  return keywordsOf(sql)
    .split(/ ?; ?/)
    .some((words) => words !== '' && (!onlyReads.test(words) || unknownCall.test(words)));
}

function usedDatabases(tokens: readonly Token[]): readonly string[] {
  const words = wordsOf(tokens);
  return tokens
    .filter((_, at) => words[at - 1] === 'use' && (at === 1 || words[at - 2] === ';'))
    .map(({ name }) => name);
}

/** The database of the last USE. */
export const usedDatabase = (sql: string): string | undefined =>
  /\buse\b/i.test(sql) ? usedDatabases(tokensOf(sql)).at(-1) : undefined;

/** The tables of each database of a server, all in lower case. */
export type Catalogue = ReadonlyMap<string, ReadonlySet<string>>;

const beforeDatabase = /\b(create|replace|drop|alter) (database|schema)( if( not)? exists)?$/;
const databaseOption = /^(default|character|charset|collate|comment|encryption|read)$/;
const beforeObject = /^(table|view|exists|to|as|call|procedure|function|trigger|event|sequence)$/;

const beforeTable = /^(from|into|update|join|truncate|ignore)$/;
const systemDatabase = /^(information_schema|performance_schema|sys)$/i;

/** The text of a string. The escapes of control characters become spaces. */
export function contentOf({ text }: Token): string {
  const quote = text[0]!;
  return text
    .slice(1, -1)
    .replaceAll(quote + quote, quote)
    .replace(/\\(.)/gs, (_, escaped) => (/[nrt]/.test(escaped) ? ' ' : escaped));
}

/** The SQL that each PREPARE or EXECUTE IMMEDIATE runs, or `undefined` if it is computed. */
function dynamicSql(tokens: readonly Token[]): readonly (string | undefined)[] {
  const words = wordsOf(tokens);
  return tokens.flatMap((token, at) => {
    const isPrepared = words[at - 3] === 'prepare' && words[at - 1] === 'from';
    const isExecuted = words[at - 2] === 'execute' && words[at - 1] === 'immediate';
    if (!isPrepared && !isExecuted) return [];
    const isLiteral = /^['"]/.test(token.text) && /^(;|using)$/.test(words[at + 1] ?? ';');
    return [isLiteral ? contentOf(token) : undefined];
  });
}

/**
 * The databases that the SQL names, with `anyDatabase` if it computes a statement. In `a.b`, `a`
 * may also be an alias. The catalogue decides that, and without one the preceding keyword does.
 */
export function namedDatabases(sql: string, catalogue?: Catalogue): readonly string[] {
  const tokens = tokensOf(sql);
  const words = wordsOf(tokens);
  const isDatabase = ({ name }: Token, at: number): boolean => {
    const before = words.slice(Math.max(0, at - 5), at).join(' ');
    if (beforeDatabase.test(before)) return words[at] !== 'if' && !databaseOption.test(words[at]!);
    if (words[at + 1] !== '.') return false;
    const isObject = beforeObject.test(words[at - 1] ?? '');
    if (catalogue === undefined)
      return !systemDatabase.test(name) && (isObject || beforeTable.test(words[at - 1] ?? ''));
    const tables = catalogue.get(name.toLowerCase());
    return (
      tables !== undefined && (isObject || tables.has(`${tokens[at + 2]?.name}`.toLowerCase()))
    );
  };
  return [
    ...usedDatabases(tokens),
    ...tokens.filter(isDatabase).map(({ name }) => name),
    ...dynamicSql(tokens).flatMap((text) =>
      text === undefined ? [anyDatabase] : namedDatabases(text, catalogue),
    ),
  ];
}

/** The databases of the catalogue that may hold an application's data. */
export const applicationDatabases = (catalogue: Catalogue): readonly string[] =>
  [...catalogue].flatMap(([name, tables]) =>
    name !== 'mysql' && [...tables].some(Boolean) ? name : [],
  );
