/**
 * Checks size and nesting limits before parsing. The grammar's scanner stores its open junction
 * lists and proofs in a 1,024-byte buffer without a bounds check, so text that nests deeper must
 * never reach it.
 */
import type { Source } from './source.ts';
import { tokensBetween } from './tokens.ts';

const bracketsMax = 200;
const junctionsMax = 200;
const proofsMax = 50;
/**
 * The scanner recomputes columns from the start of the line, so its time is quadratic in the line
 * length.
 */
const lineMax = 20_000;
/** Parsing takes about five seconds per million characters, and cannot be interrupted. */
const textMax = 4_000_000;

/** Reports the first limit that a module exceeds, and returns whether there was one. */
export function reportDepth(source: Source): boolean {
  return (
    reportLongText(source) ||
    reportLongLine(source) ||
    reportBracketDepth(source) ||
    reportJunctionDepth(source) ||
    reportProofDepth(source)
  );
}

function report(source: Source, at: number, message: string): boolean {
  source.report('TLA106', at, at + 1, message);
  return true;
}

function reportLongText(source: Source): boolean {
  if (source.masked.length <= textMax) return false;
  return report(source, 0, `modules longer than ${textMax} characters are not supported`);
}

function reportLongLine(source: Source): boolean {
  for (let line = 0; line < source.lineCount; line++) {
    const start = source.lineStart(line);
    if (source.lineStart(line + 1) - start <= lineMax) continue;
    return report(source, start, `lines longer than ${lineMax} characters are not supported`);
  }
  return false;
}

const bracket = /"(?:[^"\\\n]|\\.)*"|<<|>>|[()[\]{}]/g;

function reportBracketDepth(source: Source): boolean {
  let depth = 0;
  for (const { 0: text, index } of source.masked.matchAll(bracket)) {
    if (/^[([{<]/.test(text)) depth++;
    else if (depth > 0 && text[0] !== '"') depth--;
    if (depth > bracketsMax)
      return report(source, index, `brackets nest deeper than ${bracketsMax} levels here`);
  }
  return false;
}

// A bullet to the right of another one may start a nested list.
function reportJunctionDepth(source: Source): boolean {
  const { masked } = source;
  if ((masked.match(/\/\\|\\\/|[∧∨]/g)?.length ?? 0) < junctionsMax) return false;
  const columns: number[] = [];
  let mayBegin = true;
  for (const { text, start } of tokensBetween(masked, 0, masked.length)) {
    if (/^(?:\/\\|\\\/|[∧∨])$/.test(text)) {
      const column = source.columnOf(start);
      while (columns.length > 0 && (columns.at(-1) as number) >= column) columns.pop();
      if (mayBegin) columns.push(column);
      if (columns.length > junctionsMax)
        return report(source, start, `junction lists nest deeper than ${junctionsMax} levels here`);
    }
    // After the end of an expression, the symbol is an infix operator, which uses no scanner
    // memory.
    mayBegin =
      !/^(?:[\w)\]}'"@].*|>>)$/s.test(text) ||
      /^(?:IF|THEN|ELSE|IN|CASE|OTHER|EXCEPT|CHOOSE)$/.test(text);
  }
  return false;
}

function reportProofDepth(source: Source): boolean {
  const levels = new Set<string>();
  for (const found of source.masked.matchAll(/<(?:\d+|[+*])>/g)) {
    levels.add(found[0] === '<+>' ? `+${found.index}` : found[0]);
    if (levels.size > proofsMax)
      return report(source, found.index, `proofs nest deeper than ${proofsMax} levels here`);
  }
  return false;
}
