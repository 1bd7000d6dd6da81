/**
 * Reads SQL as tokens, by the chapter "Lexical Structure" of PostgreSQL's manual. It needs no
 * grammar, and keeps the positions, so that everything which is not rewritten reaches the server
 * unchanged.
 */
import { isSecretName } from '../../race/secrets.ts';
import { hideLiteral, hideValue } from '../../redaction.ts';
import { excerpt } from '../world.ts';

export interface Token {
  readonly text: string;
  /** The text in lower case. */
  readonly word: string;
  readonly start: number;
  readonly end: number;
}

/** Space, a comment, the opening of a quotation, a word, or one character. */
const lexeme =
  /([ \t-\r]+|--[^\n\r]*|\/\*)|(e?'|"|\$(?:[a-z_\x80-\uffff][\w\x80-\uffff]*)?\$)|[\w\x80-\uffff][\w$\x80-\uffff]*|./isy;

/** The end of a comment or a quotation whose content begins at `from`. */
function closing(sql: string, opening: string, from: number): number {
  if (opening[0] === '$') {
    const at = sql.indexOf(opening, from);
    return at < 0 ? sql.length : at + opening.length;
  }
  const marks = { '/*': /\/\*|\*\//g, '"': /""?/g, "'": /''?/g }[opening] ?? /\\.|''?/gs;
  marks.lastIndex = from;
  let depth = 1;
  for (let mark = marks.exec(sql); mark !== null; mark = marks.exec(sql)) {
    if (mark[0] === '/*') depth++;
    else if ((mark[0] === '*/' || mark[0].length === 1) && --depth === 0) return marks.lastIndex;
  }
  return sql.length;
}

/** The tokens between semicolons. */
export function statementsOf(sql: string): readonly (readonly Token[])[] {
  const statements: Token[][] = [[]];
  for (let start = 0, end = 0; start < sql.length; start = end) {
    lexeme.lastIndex = start;
    const [first, space, quote] = lexeme.exec(sql)!;
    end = quote || space === '/*' ? closing(sql, first, lexeme.lastIndex) : lexeme.lastIndex;
    const text = sql.slice(start, end);
    if (text === ';') statements.push([]);
    else if (!space) statements.at(-1)!.push({ text, word: text.toLowerCase(), start, end });
  }
  return statements.filter(({ length }) => length > 0);
}

/** The parts of a token that is a string. Of its escapes, only those of quotes are resolved. */
export function unquoted(
  text: string,
): { prefix: string; quote: string; code: string } | undefined {
  const [, prefix = '', quote = '', code] = /^(e?)('|\$[^$]*\$)(.*)\2$/is.exec(text) ?? [];
  if (code === undefined) return undefined;
  if (quote !== "'") return { prefix, quote, code };
  const plain = code.replace(prefix ? /''|\\./gs : /''/g, (pair) => (pair[1] === "'" ? "'" : pair));
  return { prefix, quote, code: plain };
}

/** The words that end a value, unless they are inside its parentheses. */
const afterValue = /^([,)]|where|and|or|from|on|returning|order|group|limit|for|then|join)$/;

/** The index of the token after the value that begins at `from`. */
function endOfValue(tokens: readonly Token[], from: number): number {
  let at = from;
  for (let depth = 0; at < tokens.length; at++) {
    const { word } = tokens[at]!;
    if (depth === 0 && afterValue.test(word)) break;
    depth += Number(word === '(') - Number(word === ')');
  }
  return at;
}

/** The values that a statement inserts, assigns or compares, each with the name of its column. */
function* namedValues(tokens: readonly Token[]): Generator<[string, readonly Token[]]> {
  const nameAt = (at: number): string => tokens[at]?.text.replaceAll('"', '') ?? '';
  let columns: string[] = [];
  for (const [at, { word }] of tokens.entries()) {
    if (/^(=|in|i?like)$/.test(word))
      yield [nameAt(at - 1), tokens.slice(at + 1, endOfValue(tokens, at + 1))];
    if (word === '(') columns = [];
    if (word === ',' || word === ')') columns.push(nameAt(at - 1));
    if (word !== 'values' || tokens[at - 1]?.word !== ')') continue;
    for (let next = at; next === at || tokens[next]?.word === ','; next++) {
      next++;
      for (const column of columns) {
        const end = endOfValue(tokens, next + 1);
        yield [column, tokens.slice(next + 1, end)];
        next = end;
      }
    }
  }
}

/** Hides the values of columns that are named like secrets, and names the parameters' columns. */
function withoutSecrets(sql: string): readonly [sql: string, columns: readonly string[]] {
  const columns: string[] = [];
  const edits = new Map<number, readonly [end: number, text: string]>();
  for (const [name, value] of statementsOf(sql).flatMap((tokens) => [...namedValues(tokens)])) {
    const literals = value.filter(({ text }) => text.startsWith("'"));
    const parameters = value.filter((_, at) => value[at - 1]?.text === '$');
    for (const { text } of parameters)
      if (!isSecretName(columns[Number(text) - 1] ?? '')) columns[Number(text) - 1] = name;
    // A number has no quotes.
    const isBare = literals.length + parameters.length === 0 && value.length > 0;
    for (const { start, end } of isBare ? [{ ...value[0]!, end: value.at(-1)!.end }] : literals) {
      const shown = hideLiteral(name, sql.slice(start, end));
      if (shown !== sql.slice(start, end)) edits.set(start, [end, shown]);
    }
  }
  const hidden = [...edits]
    .sort(([one], [other]) => other - one)
    .reduce((text, [start, [end, shown]]) => text.slice(0, start) + shown + text.slice(end), sql);
  return [hidden, columns];
}

/** The parameters of a statement, or a row of its result. */
export const shownValues = (values: readonly string[], columns: readonly string[]): string[] =>
  values.map((value, at) =>
    value === 'null' ? value : excerpt(hideValue(columns[at] ?? '', value), 26),
  );

const briefLength = 60;
const lengthMax = 120;

/** What a long statement loses, in this order. Values and conditions stay. */
const omissions: readonly (readonly [RegExp, string])[] = [
  [/('[^']*')|\bpublic\./g, '$1'],
  [/^(select) [^()]*,[^()]*? (from )/i, '$1 ... $2'],
  [/ (returning) [^()]*,[^()]*$/i, ' $1 ...'],
  // A command of MongoDB begins with its collection.
  [/('[^']*')|(?<!^|; )\b[a-z_]\w*\.(?=[a-z_])/gi, '$1'],
  [/^(insert into \S+) ?\([^()]*\) (values)/i, '$1 (...) $2'],
];

/** A statement for the report. `values` are those of its parameters. */
export function shortened(sql: string, values: readonly string[] = []): string {
  const start = sql.slice(0, 10_000);
  const [hidden, columns] = isSecretName(start) ? withoutSecrets(start) : [start, []];
  const shown = shownValues(values, columns);
  const filled = (text: string): string =>
    text.replace(/\$(\d+)/g, (name, at) => shown[at - 1] ?? name);
  let line = excerpt(hidden.replace(/('[^']*')|"(\w+)"|--.*/g, '$1$2'), Infinity).replace(/;$/, '');
  for (const [pattern, replacement] of omissions)
    if (filled(line).length > briefLength) line = line.replace(pattern, replacement);
  line = filled(line);
  if (line.length <= lengthMax) return line;
  const where = line.search(/ where /i);
  if (where < 0) return excerpt(line, lengthMax);
  const head = excerpt(
    line.slice(0, where),
    Math.max(lengthMax / 2, lengthMax - (line.length - where)),
  );
  return `${head} ${excerpt(line.slice(where), lengthMax - head.length)}`;
}
