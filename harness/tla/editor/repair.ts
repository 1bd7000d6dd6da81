/**
 * Makes a module with syntax errors readable, because a module that is being typed nearly always
 * has one. The text is cut into units by its layout, and each unit is parsed alone. A broken unit
 * is reported and replaced by a stub of the same name, so that the other units can be resolved.
 * Results are cached by the unit's text, so a key costs the parse of one unit.
 */
import type { Diagnostic } from '../diagnostic.ts';
import { grammar } from '../syntax/grammar.ts';
import { reportDepth } from '../syntax/limits.ts';
import { expandTabs, findModules } from '../syntax/mask.ts';
import { parse } from '../syntax/parse.ts';
import { Source } from '../syntax/source.ts';
import { beginsUnit, isRefused } from '../syntax/syntax-errors.ts';

export interface Repaired {
  /** The text without its broken units. Everything else keeps its line. */
  readonly text: string;
  readonly errors: readonly Diagnostic[];
  /** The names that the broken units may have defined, or `any` if a declaration is broken. */
  readonly lost: ReadonlySet<string> | 'any';
}

/** A range of offsets that begins a line. */
interface Unit {
  readonly start: number;
  readonly end: number;
}

export function repair(text: string, file: string): Repaired {
  const intact = { text, errors: [], lost: new Set<string>() };
  const source = new Source(file, expandTabs(text));
  const [segment] = findModules(source);
  if (segment === undefined) return intact;
  source.masked = segment.masked;
  const broken = brokenUnits(source, unitsOf(source));
  if (broken.length === 0) return intact;
  const errors = broken.flatMap((unit) => errorsOf(source, unit));
  const codes = broken.map(({ start, end }) => source.masked.slice(start, end));
  const names = codes.flatMap((code) => [...code.matchAll(definedName)].map(([, name]) => name));
  const lost = codes.some((code) => declaration.test(code)) ? 'any' : new Set(names as string[]);
  return { text: withStubs(source, broken), errors, lost };
}

const declaration = /\b(?:EXTENDS|INSTANCE|VARIABLES?|CONSTANTS?|RECURSIVE)\b/i;
const definedName = /^[ \t]*(?:LOCAL +)?(\w+)/gm;
const continuation = /^(?:LET|IN|IF|THEN|ELSE|CASE|PROVE|PROOF|BY|DEFS?|OBVIOUS|OMITTED|QED)\b/;
const separator = /^\s*(?:-{4}|={4})/;

/** The units between the lines that begin, divide and end the module. */
function unitsOf(source: Source): Unit[] {
  const { masked } = source;
  const units: Unit[] = [];
  let start: number | undefined;
  const close = (end: number): void => {
    if (start !== undefined && masked.slice(start, end).trim() !== '') units.push({ start, end });
  };
  for (let line = 0; line < source.lineCount; line++) {
    const at = source.lineStart(line);
    const next = source.lineStart(line + 1);
    const text = masked.slice(at, next);
    const isSeparator = separator.test(text);
    if (!isSeparator && (continuation.test(text) || !beginsUnit(masked, at))) continue;
    close(at);
    start = isSeparator ? next : at;
  }
  close(masked.length);
  return units;
}

/** The number of further broken units among which the end of a construct is sought. */
const joinedMax = 8;

/**
 * Layout can cut a valid construct, such as a LET whose definitions start in the first column. So a
 * unit is broken only if it cannot be completed by other units.
 */
function brokenUnits(source: Source, units: readonly Unit[]): Unit[] {
  const codeOf = (first: Unit, last: Unit): string => source.masked.slice(first.start, last.end);
  const suspects = units.filter((unit) => parseAlone(codeOf(unit, unit)).length > 0);
  const broken: Unit[] = [];
  for (let i = 0; i < suspects.length; i++) {
    const unit = suspects[i] as Unit;
    const ends = suspects.slice(i + 1, i + 1 + joinedMax);
    const joined = ends.findIndex(
      (last) => ending.test(codeOf(last, last)) && isValid(codeOf(unit, last)),
    );
    if (joined < 0) broken.push(unit);
    else i += joined + 1;
  }
  const [first] = broken;
  if (first === undefined) return [];
  // Whatever the layout is, a module that `check` accepts must show no error.
  const before = units[units.indexOf(first) - 1] ?? first;
  return isValid(codeOf(before, suspects.at(-1) as Unit)) ? [] : broken;
}

/** The keywords that complete a LET, a theorem or a proof. */
const ending = /\b(?:IN|PROVE|QED)\b/;

/** Explaining the error of a long text is slow, so the grammar is asked first. */
function isValid(code: string): boolean {
  const source = new Source('', moduleOf(code));
  return (
    !reportDepth(source) && !isRefused(grammar(), source.text) && parseAlone(code).length === 0
  );
}

function moduleOf(code: string): string {
  return `---- MODULE M ----\n${code.trimEnd()}\n====`;
}

const cache = new Map<string, readonly Diagnostic[]>();
const cachedLengthMax = 4_000_000;
let cachedLength = 0;

function parseAlone(code: string): readonly Diagnostic[] {
  const known = cache.get(code);
  if (known !== undefined) return known;
  const { diagnostics } = parse(moduleOf(code), '');
  cachedLength += code.length;
  if (cachedLength > cachedLengthMax) {
    cache.clear();
    cachedLength = 0;
  }
  // A slice of a string keeps the whole string alive, so the key is a copy.
  cache.set(code.split('').join(''), diagnostics);
  return diagnostics;
}

function errorsOf(source: Source, { start, end }: Unit): Diagnostic[] {
  const code = source.masked.slice(start, end);
  const first = source.lineOf(start) + 1;
  const last = source.lineOf(start + code.trimEnd().length - 1) + 1;
  // In the text that was parsed, the unit began in line 2.
  const moved = (line: number): number => Math.max(first, Math.min(first + line - 2, last));
  return parseAlone(code).map((error) => {
    const { span } = error;
    const lines = { line: moved(span.line), endLine: moved(span.endLine) };
    return { ...error, span: { ...span, file: source.file, ...lines } };
  });
}

/** `Name`, `Name(a, b)` or `name` before `[x \in S]`, if some kind of equals sign follows. */
const head = /^ *(?:LOCAL +)?[A-Za-z]\w*(?:\([^=\n]*\))?(?=(?:\[[^=\n]*\])?\s*=(?![>|<]))/;

function withStubs({ text, masked }: Source, broken: readonly Unit[]): string {
  const pieces: string[] = [];
  let kept = 0;
  for (const { start, end } of broken) {
    const found = head.exec(masked.slice(start, end))?.[0];
    const isUsable = found !== undefined && parseAlone(`${found} == FALSE`).length === 0;
    const from = start + (isUsable ? found.length : 0);
    // Comments stay, because one may hold a PlusCal algorithm, or may end in another unit.
    const rest = text
      .slice(from, end)
      .replace(/\S/g, (character, at) => (masked[from + at] === ' ' ? character : ' '));
    // Without trailing spaces the text stays the same from key to key, so its parse is cached.
    const lines = rest.split('\n').map((line) => line.trimEnd());
    pieces.push(text.slice(kept, from), isUsable ? ' == FALSE ' : '', lines.join('\n'));
    kept = end;
  }
  return pieces.join('') + text.slice(kept);
}
