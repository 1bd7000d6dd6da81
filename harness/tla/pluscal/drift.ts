/**
 * Detects whether an algorithm changed after it was translated. The translator copies each expression, adding primes
 * and `[self]`, and keeps the names of labels and variables. So an expression missing from the translation is a change,
 * and so is a number, string or variable that only the translation has. A moved statement is not detected. No checksum
 * is used: old translations have none, and translator releases compute different ones.
 */
import { keywords, type Token, tokensIn } from './tokens.ts';

/** Tokens that start a separate expression. */
const openers = new Set([':=', 'assert', 'await', 'elsif', 'if', 'print', 'when', 'while']);

/** Limits beyond which no drift is reported: the combined length of both texts, and the total characters searched. */
const lengthMax = 300_000;
const charactersMax = 3e8;

/** The first place where the algorithm and its translation differ, or `undefined`. */
export function driftOf(algorithm: string, translation: string): Drift | undefined {
  if (algorithm.length + translation.length > lengthMax) return undefined;
  const ours = untilEnd(tokensIn(algorithm));
  const names = new Set(ours.map(({ text }) => text));
  const theirs = settled(tokensIn(translation), names);
  const text = wordsOf(theirs);
  let budget = charactersMax;
  for (const { tokens, after } of expressionsOf(ours)) {
    budget -= text.length;
    if (budget < 0) return undefined;
    const words = wordsOf(settled(tokens, names));
    const first = tokens[0];
    if (first === undefined || after.some((before) => text.includes(before + words))) continue;
    const last = tokens[tokens.length - 1] ?? first;
    return { where: 'algorithm', text: shown(algorithm, first, last), start: first.start };
  }
  const left = theirs.find((token) => isLeftOver(token, names)) ?? extraStep(ours, translation);
  return left === undefined
    ? undefined
    : { where: 'translation', text: shown(translation, left, left), start: left.start };
}

export interface Drift {
  /** Which of the two has it. */
  readonly where: 'algorithm' | 'translation';
  readonly text: string;
  readonly start: number;
}

function shown(text: string, first: Token, last: Token): string {
  const end = last.start + last.text.length + (last.kind === 'string' ? 2 : 0);
  return text.slice(first.start, end).replace(/\s+/g, ' ');
}

/** Removes what the translator adds: primes, `[self]`, and the suffixes that disambiguate duplicate names. */
function settled(tokens: readonly Token[], names: ReadonlySet<string>): readonly Token[] {
  const result: Token[] = [];
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i] as Token;
    if (token.text === "'" && token.kind === 'sign') continue;
    if (token.text === '[' && tokens[i + 1]?.text === 'self' && tokens[i + 2]?.text === ']') i += 2;
    else result.push({ ...token, text: baseOf(token, names) });
  }
  return result;
}

/** Maps a disambiguated name such as `x_reader` back to the algorithm's `x`. */
function baseOf({ text, kind }: Token, names: ReadonlySet<string>): string {
  if (kind === 'number' || names.has(text) || text.length > 200) return text;
  for (let at = text.lastIndexOf('_'); at > 0; at = text.lastIndexOf('_', at - 1)) {
    const base = text.slice(0, at);
    if (names.has(base)) return base;
  }
  return text;
}

function wordsOf(tokens: readonly Token[]): string {
  return ` ${tokens.map(({ text, kind }) => (kind === 'string' ? `"${text}"` : text)).join('  ')} `;
}

interface Expression {
  readonly tokens: readonly Token[];
  /** The texts that may precede it in the translation. */
  readonly after: readonly string[];
}

/**
 * The expressions that are copied verbatim. This excludes macros, whose parameters are substituted, and expressions
 * with `self`.
 */
function* expressionsOf(tokens: readonly Token[]): Generator<Expression> {
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i] as Token;
    if (token.text === 'macro') i = endOfBlock(tokens, i);
    else if (token.text === 'define') {
      const end = endOfBlock(tokens, i);
      const isBraced = tokens[i + 1]?.text === '{';
      yield { tokens: tokens.slice(i + (isBraced ? 2 : 1), isBraced ? end : end - 1), after: [''] };
      i = end;
    } else if (token.kind === 'name' && declarers.has(token.text)) {
      for (const value of valuesFrom(tokens, i + 1))
        if (!speaksOfSelf(value)) yield { tokens: value, after: [''] };
    } else if (token.kind !== 'string' && openers.has(token.text)) {
      const expression = expressionAt(tokens, i + 1);
      const isLoop = token.text === 'while' && expression.some(({ text }) => text === 'TRUE');
      const after = token.text === ':=' ? targetsOf(tokens, i) : [''];
      if (!isLoop && !speaksOfSelf(expression)) yield { tokens: expression, after };
      i += expression.length;
    }
  }
}

/** `x := 1` becomes `x' = 1` or `x' = [x EXCEPT ![self] = 1]`, and `x.a := 1` ends in `.a = 1]`. */
function targetsOf(tokens: readonly Token[], assignment: number): readonly string[] {
  const last = tokens[assignment - 1]?.text ?? '';
  const isWhole = last !== ']' && tokens[assignment - 2]?.text !== '.';
  const targets = isWhole
    ? [` ${last}  = `, ` ${last}  EXCEPT  !  = `]
    : [` ${last}  = `, ' !  = '];
  // A value that contains an operator is parenthesised.
  return [...targets, ...targets.map((target) => `${target} ( `)];
}

function speaksOfSelf(expression: readonly Token[]): boolean {
  return expression.some(({ text }) => text === 'self');
}

const declarers = new Set(['process', 'variable', 'variables', 'with']);

/** The initial values in a declaration such as `x = 1, y \in S;`. */
function* valuesFrom(tokens: readonly Token[], start: number): Generator<readonly Token[]> {
  let i = tokens[start]?.text === '(' ? start + 1 : start;
  while (tokens[i]?.kind === 'name' && !keywords.has(tokens[i]?.text ?? '')) {
    const sign = tokens[i + 1]?.text ?? '';
    const value = sign === '=' || sign === '\\in' ? expressionAt(tokens, i + 2) : [];
    if (value.length > 0) yield value;
    i += value.length + (value.length > 0 ? 2 : 1);
    if (![',', ';'].includes(tokens[i]?.text ?? '')) return;
    i++;
  }
}

const closers: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '<<': '>>' };

/** The tokens up to the next statement keyword, `;`, `||`, label or unmatched closing bracket. */
function expressionAt(tokens: readonly Token[], start: number): readonly Token[] {
  const open: string[] = [];
  let quantifiers = 0;
  let i = start;
  for (; i < tokens.length; i++) {
    const { text, kind } = tokens[i] as Token;
    if (kind === 'string') continue;
    if (open.length === 0 && isEnd(tokens, i, quantifiers > 0)) break;
    if (['\\A', '\\E', 'CHOOSE'].includes(text)) quantifiers++;
    if (text === ':') quantifiers--;
    const closer = kind === 'sign' ? closers[text] : undefined;
    if (closer !== undefined) open.push(closer);
    else if (text === open.at(-1)) {
      open.pop();
      // In the syntax with braces the test of `if (...)` ends with its parenthesis.
      if (open.length === 0 && text === ')' && isTest(tokens, start))
        return tokens.slice(start + 1, i);
    }
  }
  return tokens.slice(start, i);
}

function isTest(tokens: readonly Token[], start: number): boolean {
  const before = tokens[start - 1]?.text ?? '';
  if (tokens[start]?.text !== '(' || !['if', 'while'].includes(before)) return false;
  return !usesWords(tokens);
}

/** Whether the algorithm uses P-syntax (`begin ... end algorithm`) and not braces. The token after the name shows which. */
function usesWords(tokens: readonly Token[]): boolean {
  return tokens[1]?.text !== '{';
}

/** What follows the algorithm in the same comment is prose. */
function untilEnd(tokens: readonly Token[]): readonly Token[] {
  if (!usesWords(tokens)) return tokens.slice(0, endOfBlock(tokens, 0) + 1);
  const end = tokens.findIndex(
    ({ text }, i) => text === 'end' && tokens[i + 1]?.text === 'algorithm',
  );
  return end < 0 ? tokens : tokens.slice(0, end);
}

/** `bound`: a quantifier has begun, to which the next colon and commas belong. */
function isEnd(tokens: readonly Token[], i: number, bound: boolean): boolean {
  const { text, kind } = tokens[i] as Token;
  if (kind === 'name') return keywords.has(text) || (!bound && tokens[i + 1]?.text === ':');
  return [';', '||', '}', ')'].includes(text) || (text === ',' && !bound);
}

/** The end of a macro or define block: the last token of `end macro`, or the closing brace. */
function endOfBlock(tokens: readonly Token[], start: number): number {
  if (usesWords(tokens)) {
    const what = tokens[start]?.text;
    const end = tokens.findIndex(
      ({ text }, i) => i > start && text === 'end' && tokens[i + 1]?.text === what,
    );
    return end < 0 ? tokens.length : end + 1;
  }
  let depth = 0;
  for (let i = start; i < tokens.length; i++) {
    if (tokens[i]?.text === '{') depth++;
    if (tokens[i]?.text === '}' && --depth === 0) return i;
  }
  return tokens.length;
}

/** Whether a number or string is neither in the algorithm nor generated by the translator. */
function isLeftOver({ text, kind }: Token, names: ReadonlySet<string>): boolean {
  if (kind === 'number') return !names.has(text);
  if (kind !== 'string' || names.has(text)) return false;
  return !/^(Done|Error)$|\d$|^Failure of assertion at line /.test(text);
}

/**
 * Finds an assignment that the translation has more often than the algorithm. Macros and procedures duplicate
 * assignments, so algorithms with them are not checked.
 */
function extraStep(ours: readonly Token[], translation: string): Token | undefined {
  if (ours.some(({ text }) => text === 'macro' || text === 'procedure')) return undefined;
  const left = new Map<string, number>();
  for (const [i, { text }] of ours.entries()) {
    if (text !== ':=') continue;
    const name = variableBefore(ours, i);
    left.set(name, (left.get(name) ?? 0) + 1);
  }
  const theirs = tokensIn(translation);
  // The user's own definitions come before `vars`.
  const variables = theirs.findIndex(
    ({ text }, i) => text === 'vars' && theirs[i + 1]?.text === '==',
  );
  return theirs.find(({ text }, i) => {
    if (i < variables) return false;
    if (theirs[i + 1]?.text !== "'" || theirs[i + 2]?.text !== '=' || text === 'pc') return false;
    const base = [...left.keys()].find((name) => name === text || text.startsWith(`${name}_`));
    // `x' = x` only marks x as unchanged in a branch, unless an operator follows.
    const next = theirs[i + 4];
    const goesOn = next?.kind === 'sign' && next.text !== '/\\' && next.text !== '\\/';
    if (theirs[i + 3]?.text === text && !goesOn) return false;
    const count = left.get(base ?? '') ?? 0;
    left.set(base ?? '', count - 1);
    return count === 0;
  });
}

/** `x` of `x[1].a := ...`. */
function variableBefore(tokens: readonly Token[], assignment: number): string {
  let depth = 0;
  for (let i = assignment - 1; i > 0; i--) {
    const { text = '' } = tokens[i] ?? {};
    if (text === ']') depth++;
    else if (text === '[') depth--;
    else if (depth === 0 && text !== '.' && tokens[i - 1]?.text !== '.') return text;
  }
  return '';
}
