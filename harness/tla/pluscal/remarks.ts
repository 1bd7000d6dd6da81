/**
 * The remarks on a PlusCal algorithm that was not checked, or whose translation is stale.
 */
import type { Specification } from '../specification.ts';
import { findAlgorithm } from './algorithm.ts';

export interface TranslationOptions {
  /** With `--keep-translation`. */
  readonly isKept?: boolean | undefined;
  /** The command that translates a file. Absent where the user has no files, as in a browser. */
  readonly translateCommand?: (file: string) => string;
}

export function pluscalRemarks(
  { texts, translated, stale }: Pick<Specification, 'texts' | 'translated' | 'stale'>,
  { isKept = false, translateCommand }: TranslationOptions,
): readonly string[] {
  return [...texts].flatMap(([file, text]) => {
    const algorithm = findAlgorithm(text);
    if (algorithm === undefined) return [];
    const what = `the PlusCal algorithm ${algorithm.name} (${file}:${algorithm.line})`;
    if (isKept && algorithm.translation !== undefined) return [];
    const command = translateCommand?.(file);
    const found = stale.find(({ span }) => span.file === file);
    if (found !== undefined) {
      const remedy =
        command === undefined
          ? 'Delete the translation, from BEGIN TRANSLATION to END TRANSLATION: it is not needed here'
          : `Keep the translation with --keep-translation, or update it with: ${command}`;
      return `${found.message}. The algorithm was used instead. ${remedy}`;
    }
    if (algorithm.translation !== undefined || translated.includes(file)) return [];
    const remedy = command === undefined ? '' : `; write one with: ${command}`;
    return `${what} has no translation, and was not checked${remedy}`;
  });
}
