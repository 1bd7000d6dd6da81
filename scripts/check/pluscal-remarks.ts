/**
 * The remarks of `check` on a PlusCal algorithm whose translation is missing, stale or edited by
 * hand.
 */
import { findAlgorithm } from '../../harness/tla/pluscal/algorithm.ts';
import { driftOf } from '../../harness/tla/pluscal/drift.ts';
import { command } from '../command/output.ts';

/** `isInMemory`: whether the algorithm was translated in memory; undefined if the module could not be loaded. */
export function pluscalRemarks(
  file: string,
  text: string,
  isInMemory?: boolean,
): readonly string[] {
  const algorithm = findAlgorithm(text);
  if (algorithm === undefined) return [];
  const { name, line, translation } = algorithm;
  const what = `the PlusCal algorithm ${name} (${file}:${line})`;
  const translate = command('npx', 'lockstep', 'translate', file);
  if (translation === undefined) {
    const used =
      isInMemory === undefined
        ? ''
        : `, and was ${isInMemory ? 'translated in memory' : 'taken for a comment'}`;
    return [`${what} has no translation${used}; write one with: ${translate}`];
  }
  const drift = driftOf(algorithm.text, translation.text);
  return [
    ...(drift === undefined
      ? []
      : [
          `${what} has changed since it was translated: the translation ${drift.where === 'algorithm' ? 'lacks' : 'still has'} ${shortened(drift.text)}. The old translation was checked. Update it with: ${translate}`,
        ]),
    ...(translation.isEdited
      ? [`the translation of ${what} was changed by hand, below ${file}:${translation.line}`]
      : []),
  ];
}

function shortened(text: string): string {
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}
