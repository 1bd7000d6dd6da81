/**
 * Finds a module's PlusCal algorithm and its translation, by the markers that the official
 * translator uses. A mention in prose does not count: a name and the start of a body must follow.
 * Nor does one after `\*`.
 */
import { checksum } from './checksum.ts';
import { tokensIn } from './tokens.ts';

export interface Algorithm {
  readonly name: string;
  readonly isFair: boolean;
  /** The line of its first word, from 1. */
  readonly line: number;
  /** The offset of its two dashes. */
  readonly start: number;
  readonly translation?: Translation;
  /** Set if only one of the two markers of a translation is left. */
  readonly hasLoneMarker?: true;
}

export interface Translation {
  /** The line of `BEGIN TRANSLATION`, from 1. */
  readonly line: number;
  /** The options of the command line that it records. */
  readonly flags: readonly string[];
  /** The text between the markers. */
  readonly text: string;
  /** Whether the translation differs from what the translator wrote. */
  readonly isEdited: boolean;
}

const mark = /--(?=algorithm\b|fair\s)/g;
const bodies = [
  '{',
  'variable',
  'variables',
  'define',
  'macro',
  'procedure',
  'process',
  'fair',
  'begin',
];

/** Limits: the characters examined after each marker, and the number of markers. */
const headMax = 2000;
const marksMax = 100;

/** One before the module counts only if there is no other. */
export function findAlgorithm(text: string): Algorithm | undefined {
  return algorithmFrom(text, text.search(/-{4} *MODULE\b/)) ?? algorithmFrom(text, 0);
}

function algorithmFrom(text: string, from: number): Algorithm | undefined {
  let marks = 0;
  for (const { index } of text.matchAll(mark)) {
    if (++marks > marksMax) return undefined;
    const before = text.slice(text.lastIndexOf('\n', index) + 1, index);
    if (index < from || before.includes('\\*')) continue;
    const words = tokensIn(text.slice(index + 2, index + headMax));
    const isFair = words[0]?.text === 'fair';
    const [first, name, body] = words.slice(isFair ? 1 : 0);
    if (first?.text !== 'algorithm' || name?.kind !== 'name') continue;
    if (!bodies.includes(body?.text ?? '')) continue;
    const lines = text.split(/\r\n|\r|\n/);
    const translation = translationIn(lines);
    return {
      name: name.text,
      isFair,
      start: index,
      line: text.slice(0, index).split(/\r\n|\r|\n/).length,
      ...(translation === undefined ? {} : { translation }),
      ...(loneMarkerIn(lines) !== undefined && { hasLoneMarker: true }),
    };
  }
  return undefined;
}

const begin = /\bBEGIN\s+TRANSLATION\b/;
const end = /\bEND\s+TRANSLATION\b/;

/** Starts the line in which a translation records the options of the command line. */
export const flagsComment = '\\* Translated with: ';

/**
 * The indices of the lines around the translation, or -1. A marker that starts its comment wins
 * over one in a sentence.
 */
export function markersIn(lines: readonly string[]): Record<'first' | 'last', number> {
  const plain = lines.findIndex((line) => /^\W*BEGIN\s+TRANSLATION\b/.test(line));
  const first = plain >= 0 ? plain : lines.findIndex((line) => begin.test(line));
  const last = lines.findIndex((line, i) => i > first && end.test(line));
  return { first, last };
}

/** The index of a line that starts with one marker, if the other is missing. */
export function loneMarkerIn(lines: readonly string[]): number | undefined {
  const { first, last } = markersIn(lines);
  const index = first < 0 ? last : last < 0 ? first : -1;
  return /^\W*(BEGIN|END)\s+TRANSLATION\b/.test(lines[index] ?? '') ? index : undefined;
}

/** Also returns `undefined` if there are only comments between the markers. */
function translationIn(lines: readonly string[]): Translation | undefined {
  const { first, last } = markersIn(lines);
  if (first < 0 || last < 0) return undefined;
  const between = lines.slice(first + 1, last);
  const text = between.join('\n');
  if (tokensIn(text).length === 0) return undefined;
  const sum = /ch(?:ec)?ksum\(tla\+?\)\s*=\s*"([0-9a-f]+)"/i.exec(lines[first] ?? '')?.[1];
  const recorded = between.find((line) => line.startsWith(flagsComment));
  return {
    line: first + 1,
    text,
    flags: recorded?.slice(flagsComment.length).match(/\S+/g) ?? [],
    isEdited: sum !== undefined && checksum(between.join('')) !== sum,
  };
}
