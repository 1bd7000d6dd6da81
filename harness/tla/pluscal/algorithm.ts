/**
 * Finds a module's PlusCal algorithm and its translation, by the markers that the official translator uses. A mention
 * in prose does not count: a name and the start of a body must follow.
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
  /** The text from its name on. */
  readonly text: string;
  readonly translation?: Translation;
}

export interface Translation {
  /** The line of `BEGIN TRANSLATION`, from 1. */
  readonly line: number;
  /** The checksums that the translator recorded. Old translators recorded none. */
  readonly ofAlgorithm?: string;
  readonly ofTranslation?: string;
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

export function findAlgorithm(text: string): Algorithm | undefined {
  let marks = 0;
  for (const { index } of text.matchAll(mark)) {
    if (++marks > marksMax) return undefined;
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
      text: text.slice(index + 2 + name.start),
      ...(translation === undefined ? {} : { translation }),
    };
  }
  return undefined;
}

const begin = /\bBEGIN\s+TRANSLATION\b/;
const end = /\bEND\s+TRANSLATION\b/;

/** The indices of the lines around the translation, or -1. */
export function markersIn(lines: readonly string[]): Record<'first' | 'last', number> {
  const first = lines.findIndex((line) => begin.test(line));
  const last = lines.findIndex((line, i) => i > first && end.test(line));
  return { first, last };
}

/** Also returns `undefined` if there is nothing between the markers. */
function translationIn(lines: readonly string[]): Translation | undefined {
  const { first, last } = markersIn(lines);
  if (first < 0 || last < 0) return undefined;
  const between = lines.slice(first + 1, last);
  if (between.every((line) => line.trim() === '')) return undefined;
  const noted = (of: string): string | undefined =>
    new RegExp(`ch(?:ec)?ksum\\(${of}\\)\\s*=\\s*"([0-9a-f]+)"`, 'i').exec(lines[first] ?? '')?.[1];
  const ofAlgorithm = noted('p(?:lus)?cal');
  const ofTranslation = noted('tla\\+?');
  return {
    line: first + 1,
    text: between.join('\n'),
    ...(ofAlgorithm === undefined ? {} : { ofAlgorithm }),
    ...(ofTranslation === undefined ? {} : { ofTranslation }),
    isEdited: ofTranslation !== undefined && checksum(between.join('')) !== ofTranslation,
  };
}
