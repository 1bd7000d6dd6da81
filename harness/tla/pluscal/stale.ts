/**
 * Finds out whether a written translation is that of its algorithm, by translating again. Checksums
 * cannot tell: old translations have none, and each translator computes its own.
 */
import { type Diagnostic, DiagnosticError } from '../diagnostic.ts';
import type { Module } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';
import type { Translation } from './algorithm.ts';
import { firstDifference } from './normal-form.ts';
import { spanOf, translateModule } from './translate.ts';

export interface StaleTranslation extends Diagnostic {
  /** Whether an option for fairness on the translator's command line explains the difference. */
  readonly isOnlyFairness: boolean;
}

/** `module`: the parse of `text`. Returns undefined if the translation is up to date. */
export function staleness(
  module: Module,
  text: string,
  translation: Translation,
): StaleTranslation | undefined {
  const { file } = module.span;
  const { line, isEdited } = translation;
  const differenceWith = (...more: string[]): string | undefined => {
    // `-label` changes only an algorithm that has no translation without it.
    const fresh = translatedModule(text, file, ['-label', ...translation.flags, ...more]);
    if (fresh === undefined) return ', which cannot be translated';
    const name = firstDifference(module, fresh);
    return name && ` in ${name}`;
  };
  const difference = differenceWith();
  if (difference === undefined) return undefined;
  const options = difference === ' in Spec' ? ['wf', 'sf', 'wfNext'] : [];
  const option = options.find((each) => differenceWith(each) === undefined);
  const how =
    option === undefined
      ? `${isEdited ? 'was changed by hand, and ' : ''}differs from its PlusCal algorithm${difference}`
      : `has fairness that its PlusCal algorithm lacks: it is stale, or the module needs "PlusCal options (${option})"`;
  return {
    code: 'TLA121',
    message: `the translation at ${file}:${line} ${how}`,
    hint: 'update it with `lockstep translate`; to maintain the TLA+ by hand, delete the lines BEGIN TRANSLATION and END TRANSLATION',
    span: spanOf({ text: '', line, column: 1 }, file),
    isOnlyFairness: option !== undefined,
  };
}

/**
 * For uses of a specification that ignore fairness, and whose results have no remarks. Throws
 * DiagnosticError.
 */
export function refuseStale<Loaded extends { readonly stale: readonly StaleTranslation[] }>(
  spec: Loaded,
): Loaded {
  const refused = spec.stale.filter(({ isOnlyFairness }) => !isOnlyFairness);
  if (refused.length > 0) throw new DiagnosticError(refused);
  return spec;
}

function translatedModule(
  text: string,
  file: string,
  flags: readonly string[],
): Module | undefined {
  try {
    const { modules, diagnostics } = parse(translateModule(text, file, flags).text, file);
    return diagnostics.length === 0 ? modules[0] : undefined;
  } catch (error) {
    if (error instanceof DiagnosticError) return undefined;
    throw error;
  }
}
