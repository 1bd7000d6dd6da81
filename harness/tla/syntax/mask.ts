/**
 * Prepares a file for the grammar. It finds the modules and blanks out comments (including PlusCal)
 * and the text around modules, preserving all positions. The rules are SANY's: a module begins at
 * `---- MODULE`, even inside prose, comments nest, and text after the module is ignored.
 */
import type { Diagnostic } from '../diagnostic.ts';
import { adviceOn, invalidCharacter, strayByte } from './characters.ts';
import { reservedWords } from './names.ts';
import type { Source } from './source.ts';

/** One top-level module: the file's text with everything else blank. */
export interface Segment {
  readonly start: number;
  readonly end: number;
  readonly masked: string;
}

/**
 * SANY has a tab stop every eight columns, and junction lists depend on columns. Tabs in strings
 * are preserved.
 */
export function expandTabs(text: string): string {
  if (!text.includes('\t')) return text;
  return text
    .split('\n')
    .map((line) => (line.includes('\t') ? expandLine(line) : line))
    .join('\n');
}

function expandLine(line: string): string {
  let out = '';
  let inString = false;
  for (let i = 0; i < line.length; i++) {
    const c = line[i] as string;
    if (c === '"') inString = !inString;
    else if (c === '\\' && inString) out += line[i++] as string;
    out += c === '\t' && !inString ? ' '.repeat(8 - (out.length % 8)) : (line[i] ?? '');
  }
  return out;
}

const header = /-{4,} *MODULE(?![A-Za-z0-9_])/g;
// The grammar treats Nat, Int and Real as keywords and rejects them as field or parameter names,
// and SANY allows any keyword as a field in `r.IF` and `[IF |-> 1]` (but not in `[IF : S]`). These
// are masked by other names of the same length. The AST takes its names from the original text.
const reserved = [...reservedWords].join('|');
const landmarks = new RegExp(
  [
    /\(\*|\\\*|"|={4,}|-{4,} *MODULE(?![A-Za-z0-9_])/,
    /\b(?:Nat|Int|Real)\b/,
    new RegExp(`(?<=\\[ *)(?:${reserved})\\b(?= *\\|->)`),
    new RegExp(`(?<=[\\w!)\\]]\\.)(?:${reserved})\\b`),
    invalidCharacter,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);
const string = /"(?:[^"\\\n]|\\.)*"/y;
const commentEdge = /\(\*|\*\)/g;

/** The top-level modules of a file, in order. Unterminated comments and strings are reported. */
export function findModules(source: Source): Segment[] {
  const segments: Segment[] = [];
  let from = 0;
  for (;;) {
    header.lastIndex = from;
    const found = header.exec(source.text);
    if (found === null) return segments;
    const segment = maskModule(source, found.index, segments.length === 0);
    segments.push(segment);
    from = segment.end;
  }
}

function maskModule(source: Source, start: number, reporting: boolean): Segment {
  const { text } = source;
  let masked = blank(text, 0, start);
  let kept = start;
  let depth = 0;
  landmarks.lastIndex = start;
  for (let found = landmarks.exec(text); found !== null; found = landmarks.exec(text)) {
    const at = found.index;
    const token = found[0];
    let end = landmarks.lastIndex;
    if (token.startsWith('-')) depth++;
    else if (token.startsWith('=')) {
      if (--depth === 0)
        return {
          start,
          end,
          masked: masked + text.slice(kept, end) + blank(text, end, text.length),
        };
    } else if (token === '"') {
      end = endOfString(source, at, reporting);
    } else {
      end = endOfMasked(source, token, at, reporting);
      const isName = /^\w/.test(token);
      masked += text.slice(kept, at) + (isName ? `${token.slice(0, -1)}x` : blank(text, at, end));
      kept = end;
    }
    landmarks.lastIndex = end;
  }
  return { start, end: text.length, masked: masked + text.slice(kept) };
}

/** The end of the comment, the name or the invalid character that begins with this token. */
function endOfMasked(source: Source, token: string, at: number, reporting: boolean): number {
  if (token === '(*') return endOfComment(source, at, reporting ? 'TLA103' : undefined);
  if (token === '\\*') return endOfLine(source.text, at);
  if (reporting && invalidCharacter.test(token)) reportInvalidCharacter(source, token, at);
  return at + token.length;
}

/** Reports each kind once, because a text with one word-processor space usually has many. */
export function reportInvalidCharacter(source: Source, character: string, at: number): void {
  const { message, hint } = adviceOn(character);
  if (source.diagnostics.some((other) => other.message === message)) return;
  source.report('TLA101', at, at + character.length, message, hint);
}

function blank(text: string, start: number, end: number): string {
  return text.slice(start, end).replace(/[^\n]/g, ' ');
}

export function endOfLine(text: string, from: number): number {
  const at = text.indexOf('\n', from);
  return at === -1 ? text.length : at;
}

function endOfString(source: Source, start: number, reporting: boolean): number {
  string.lastIndex = start;
  const found = string.exec(source.text)?.[0];
  if (found !== undefined) {
    const stray = strayByte.exec(found);
    if (stray !== null && reporting) reportInvalidCharacter(source, stray[0], start + stray.index);
    return string.lastIndex;
  }
  const end = endOfLine(source.text, start);
  if (reporting)
    source.report('TLA103', start, start + 1, 'this string has no closing quote on its line');
  return end;
}

/** If `code` is given, an unterminated comment is reported with it. */
export function endOfComment(source: Source, start: number, code?: Diagnostic['code']): number {
  let depth = 1;
  commentEdge.lastIndex = start + 2;
  for (
    let edge = commentEdge.exec(source.text);
    edge !== null;
    edge = commentEdge.exec(source.text)
  ) {
    depth += edge[0] === '(*' ? 1 : -1;
    if (depth === 0) return commentEdge.lastIndex;
  }
  if (code !== undefined)
    source.report(
      code,
      start,
      start + 2,
      'this comment is never closed',
      'comments nest: each (* needs its *)',
    );
  return source.text.length;
}
