/**
 * Translates the PlusCal algorithm of a module to TLA+. The translation has the same tokens as that
 * of `pcal.trans` 1.11, which `npm run fuzz:pluscal` checks.
 */
import { DiagnosticError } from '../diagnostic.ts';
import type { Span } from '../syntax/ast.ts';
import { expandTabs } from '../syntax/mask.ts';
import { findAlgorithm, flagsComment, loneMarkerIn, markersIn } from './algorithm.ts';
import { PlusCalError, type Statement, type Word } from './ast.ts';
import { checksum } from './checksum.ts';
import { Cursor } from './cursor.ts';
import { DefinitionWriter } from './definitions.ts';
import { completeLabels } from './labels.ts';
import { type Line, print, rows } from './layout.ts';
import { expandMacros } from './macros.ts';
import { type Options, readOptions } from './options.ts';
import { Parser } from './parser.ts';

export interface Translated {
  /** The module with its translation. Lines end with LF. */
  readonly text: string;
  /** The translation with its markers. It follows line `after`, and replaces `replaced` lines. */
  readonly lines: readonly Line[];
  readonly after: number;
  readonly replaced: number;
  /** Whether it declares the constant `defaultInitValue`. */
  readonly usesDefault: boolean;
  readonly options: Options;
  readonly addedLabels: readonly Statement[];
}

/** `flags`: options besides those in the text. Throws DiagnosticError. */
export function translateModule(
  text: string,
  file: string,
  flags: readonly string[] = [],
  overrides: Partial<Options> = {},
): Translated {
  try {
    return translate(text.split(/\r\n|\r|\n/), flags, overrides);
  } catch (error) {
    if (!(error instanceof PlusCalError)) throw error;
    throw new DiagnosticError([
      { code: 'TLA120', message: `PlusCal: ${error.message}`, span: spanOf(error.at, file) },
    ]);
  }
}

export function spanOf({ text, line, column }: Word, file: string): Span {
  return { file, line, column, endLine: line, endColumn: column + Math.max(0, text.length - 1) };
}

const lineStart = (line: number): Word => ({ text: '', line, column: 1 });

function translate(
  source: readonly string[],
  flags: readonly string[],
  overrides: Partial<Options>,
): Translated {
  const text = expandTabs(source.join('\n'));
  // Without a well-formed heading, the parser says what is wrong with it.
  const start = findAlgorithm(text)?.start ?? text.search(/--(fair\s+)?algorithm\b/);
  if (start < 0) throw new PlusCalError('the module has no "--algorithm"', lineStart(1));
  const options = { ...optionsOf(text, flags), ...overrides };
  const input = new Cursor(text, start + 2);
  const program = expandMacros(new Parser(input).program());
  const addedLabels = completeLabels(program, options);
  const writer = new DefinitionWriter(program, options);
  const shaping = flags.filter((flag) => !/^-(nocfg|unixEOL|debug)$/.test(flag));
  const record = shaping.length === 0 ? [] : [flagsComment + shaping.join(' ')];
  const body = print(rows([...record, writer.all()]), options.lineWidth);
  // The algorithm's checksum is one of the official translator's own syntax tree. `\in STRING`
  // tells TLC to skip it.
  const sums = `chksum(pcal) \\in STRING /\\ chksum(tla) = "${checksum(body.map((line) => line.text).join(''))}"`;
  const marker = (words: string): Line => ({ text: `\\* ${words}`, origins: [] });
  const lines = [marker(`BEGIN TRANSLATION (${sums})`), ...body, marker('END TRANSLATION')];
  const { after, replaced } = placeOf(text.split('\n'), input.end);
  const whole = [
    ...source.slice(0, after),
    ...lines.map((line) => line.text),
    ...source.slice(after + replaced),
  ];
  return {
    text: whole.join('\n'),
    lines,
    after,
    replaced,
    usesDefault: writer.usesDefault,
    options,
    addedLabels,
  };
}

function optionsOf(text: string, flags: readonly string[]): Options {
  const found = /\bPlusCal\s+options\s*\(([^()]*)\)/.exec(text);
  const options = readOptions([...(found?.[1]?.match(/[^\s,]+/g) ?? []), ...flags]);
  if (typeof options !== 'string') return options;
  throw new PlusCalError(options, lineStart(text.slice(0, found?.index ?? 0).split('\n').length));
}

/** Between the markers, or else after the comment, which ends at `end`. */
function placeOf(lines: readonly string[], end: Word): Pick<Translated, 'after' | 'replaced'> {
  const { first, last } = markersIn(lines);
  if (first >= 0 && last < 0)
    throw new PlusCalError('BEGIN TRANSLATION has no END TRANSLATION', lineStart(first + 1));
  if (loneMarkerIn(lines) !== undefined)
    throw new PlusCalError('END TRANSLATION has no BEGIN TRANSLATION', lineStart(last + 1));
  if (first >= 0) return { after: first, replaced: last - first + 1 };
  if (/^\*\)\s*($|\\\*)/.test(lines[end.line - 1]?.slice(end.column - 1) ?? ''))
    return { after: end.line, replaced: 0 };
  throw new PlusCalError('the algorithm must be in a comment whose "*)" ends a line', end);
}
