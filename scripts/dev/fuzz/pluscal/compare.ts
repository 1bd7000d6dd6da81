/**
 * Compares our translation of an algorithm with that of `pcal.trans`: the text but for white space,
 * and its parse.
 */
import { DiagnosticError } from '../../../../harness/tla/diagnostic.ts';
import { findAlgorithm } from '../../../../harness/tla/pluscal/algorithm.ts';
import { operandsOf } from '../../../../harness/tla/pluscal/normal-form.ts';
import { translateModule } from '../../../../harness/tla/pluscal/translate.ts';
import { parse } from '../../../../harness/tla/syntax/parse.ts';
import type { Answer } from '../tlc.ts';

export interface Comparison {
  readonly kind: string;
  readonly difference?: string;
}

export function compareTranslations(text: string, theirs: Answer): Comparison {
  let ours: string;
  try {
    ours = translationOf(
      translateModule(text, 'Algorithm.tla', [], { keepsParameters: true }).text,
    );
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    if ('error' in theirs) return { kind: 'both refuse' };
    return {
      kind: 'only we refuse',
      difference: `${error.message} (line ${error.diagnostics[0]?.span.line})`,
    };
  }
  // It adds no label before a `with` whose inner `with` assigns a variable again, and then fails.
  if ('error' in theirs && /Multiple assignment/.test(theirs.error) && /options \(label/.test(text))
    return { kind: 'pcal.trans fails to add a label' };
  if ('error' in theirs) return { kind: 'only pcal.trans refuses', difference: theirs.error };
  const official = translationOf(theirs.value);
  const [left = '', right = ''] = [official, ours].map((each) => each.replace(/\s/g, ''));
  if (left !== right) {
    const at = [...`${left} `].findIndex((letter, i) => letter !== right[i]);
    const around = (each: string): string => each.slice(Math.max(0, at - 70), at + 90);
    return {
      kind: 'other text',
      difference: `pcal.trans ${around(left)}\nours       ${around(right)}`,
    };
  }
  const tree = treeOf(official);
  const own = treeOf(ours);
  if (own === undefined) return { kind: 'ours does not parse', difference: ours };
  if (tree === undefined)
    return { kind: 'same text, which does not parse as pcal.trans aligns it' };
  return tree === own
    ? { kind: 'same' }
    : { kind: 'other alignment', difference: `${official}\n${ours}` };
}

function translationOf(module: string): string {
  return findAlgorithm(module)?.translation?.text ?? '';
}

function treeOf(translation: string): string | undefined {
  const { modules, diagnostics } = parse(`---- MODULE T ----\n${translation}\n====`, 'T.tla');
  if (diagnostics.length > 0) return undefined;
  return JSON.stringify(modules, (key, value) => {
    const conjuncts = value?.kind === undefined ? [] : operandsOf(value, 'and');
    if (conjuncts.length > 1) return conjuncts;
    return key === 'span' ? undefined : value;
  });
}
