/**
 * The remarks of `check` on a PlusCal algorithm whose translation is missing or stale: which of the
 * two was checked.
 */
import { findAlgorithm, type Specification } from '../../harness/tla/api.ts';
import { command } from '../command/output.ts';

export function translateCommand(file: string): string {
  return command('npx', 'lockstep', 'translate', file);
}

/** `isKept`: with `--keep-translation`. */
export function pluscalRemarks(
  { texts, translated, stale }: Pick<Specification, 'texts' | 'translated' | 'stale'>,
  isKept: boolean,
): readonly string[] {
  return [...texts].flatMap(([file, text]) => {
    const algorithm = findAlgorithm(text);
    if (algorithm === undefined) return [];
    const what = `the PlusCal algorithm ${algorithm.name} (${file}:${algorithm.line})`;
    if (isKept) return `${what} was not read, because of --keep-translation`;
    const found = stale.find(({ span }) => span.file === file);
    if (found !== undefined)
      return `${found.message}. The algorithm was used instead. Keep the translation with --keep-translation, or update it with: ${translateCommand(file)}`;
    if (algorithm.translation !== undefined) return [];
    const used = translated.includes(file) ? 'translated in memory' : 'not checked';
    return `${what} has no translation, and was ${used}; write one with: ${translateCommand(file)}`;
  });
}
