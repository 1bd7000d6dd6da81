/** The remarks on PlusCal in every module of a check, also if the modules have errors. */
import { loadModules, pluscalRemarks } from '../../harness/tla/api.ts';
import { type EngineInput, type EngineRun, filesOfInput } from '../engine/engine.ts';
import type { CheckOptions } from './check-options.ts';
import { translateCommand } from './translate-command.ts';

export function pluscalOf(
  run: EngineRun,
  input: EngineInput,
  { library = [], keepTranslation = false }: CheckOptions,
): readonly string[] {
  const options = { isKept: keepTranslation, translateCommand };
  if ('outcome' in run) return pluscalRemarks(run.specification, options);
  // A module that is nested too deeply cannot be read again.
  if (run.diagnostics[0]?.code === 'TLA106') return [];
  const { specPath, resolver } = filesOfInput(input, library);
  const loaded = loadModules(specPath, resolver, keepTranslation);
  return pluscalRemarks({ ...loaded, translated: [...loaded.translations.keys()] }, options);
}
