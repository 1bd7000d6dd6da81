/**
 * A small edit of a source text, and its key. The key consists of the function, the old text, the
 * new text, and a counter for repeats. It has no line number, so a list of equivalent mutants stays
 * valid when other parts of the file change.
 */

import { fileName } from '../../../file-name.ts';
export interface Edit {
  /** Relative to the repository, or to the folder of the specifications. */
  readonly file: string;
  /** The kind of change: `comparison`, `effect dropped`. */
  readonly operator: string;
  /** The function or definition around it, `Owner.name`; empty at the top of a file. */
  readonly within: string;
  /** Offsets in the file's text; the text between them becomes `replacement`. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

export interface NamedEdit extends Edit {
  readonly key: string;
  /** Of `start`, from 1. */
  readonly line: number;
  readonly original: string;
}

/** The file's text after the change. */
export function applyEdit(text: string, { start, end, replacement }: Edit): string {
  return text.slice(0, start) + replacement + text.slice(end);
}

/**
 * Gives each edit its key, in source order. Drops edits that change nothing or duplicate another
 * edit's result.
 */
export function named<E extends Edit>(
  text: string,
  edits: readonly E[],
): readonly (E & NamedEdit)[] {
  const sorted = [...edits].sort((a, b) => a.start - b.start || a.end - b.end);
  const results = new Set<string>([text]);
  const counts = new Map<string, number>();
  const lineAt = lineFinder(text);
  const found: (E & NamedEdit)[] = [];
  for (const edit of sorted) {
    const original = text.slice(edit.start, edit.end);
    const base = `${fileName(edit.file)} ${describe(edit, original)}`;
    // Count before dropping duplicates, so that a key does not depend on what other operators
    // produce.
    const count = (counts.get(base) ?? 0) + 1;
    counts.set(base, count);
    const result = applyEdit(text, edit);
    if (results.has(result)) continue;
    results.add(result);
    const key = count === 1 ? base : `${base} #${count}`;
    found.push({ ...edit, key, original, line: lineAt(edit.start) });
  }
  return found;
}

function describe({ within, replacement }: Edit, original: string): string {
  return `${within}: ${shorten(original)} => ${replacement === '' ? 'nothing' : shorten(replacement)}`;
}

const shownMax = 90;

/** The text on one line. A long text is truncated, and followed by its hash. */
function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ').replace(/^[, ]+|[, ]+$/g, '');
  if (line.length <= shownMax) return line;
  return `${line.slice(0, shownMax)}...${hash(line)}`;
}

/** FNV-1a with 32 bits, which is enough for short keys. */
export function hash(text: string): string {
  let value = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) {
    value = Math.imul(value ^ text.charCodeAt(i), 0x01000193) >>> 0;
  }
  return value.toString(16).padStart(8, '0');
}

function lineFinder(text: string): (offset: number) => number {
  const starts = [0];
  for (let i = 0; i < text.length; i++) if (text[i] === '\n') starts.push(i + 1);
  return (offset) => {
    let line = starts.findIndex((start) => start > offset);
    if (line < 0) line = starts.length;
    return line;
  };
}
