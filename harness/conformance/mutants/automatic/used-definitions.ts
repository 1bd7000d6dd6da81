/**
 * The definitions that a configuration may evaluate. A mutant of any other definition cannot change
 * its result. Names are followed without regard to scope, so the set may be too large, but never
 * too small.
 */
import { parseConfig } from '../../../tla/config/config.ts';
import { loadModules } from '../../../tla/semantics/load.ts';
import type { SpecificationFiles } from '../../../tla/specification.ts';
import type { Unit } from '../../../tla/syntax/ast.ts';
import { parse } from '../../../tla/syntax/parse.ts';

export interface UsedDefinitions {
  /** The paths of the modules that the configuration loads. */
  readonly files: ReadonlySet<string>;
  readonly names: ReadonlySet<string>;
}

/** The grammar must have been loaded. */
export function usedDefinitions({
  specPath,
  resolver,
  config,
}: SpecificationFiles): UsedDefinitions {
  const { texts } = loadModules(specPath, resolver);
  const units = [...texts].flatMap(([file, text]) =>
    parse(text, file).modules.flatMap((module) => module.units),
  );
  const names = new Set(namesIn(config && parseConfig(config.text, config.file).config));
  const definitions = new Map<string, Unit[]>();
  for (const unit of units) {
    if (isAlwaysUsed(unit)) for (const name of namesIn(unit)) names.add(name);
    else if ('name' in unit && typeof unit.name === 'object')
      definitions.set(unit.name.name, [...(definitions.get(unit.name.name) ?? []), unit]);
  }
  for (const name of names) for (const next of namesIn(definitions.get(name))) names.add(next);
  return { files: new Set(texts.keys()), names };
}

/** Declarations count, because an instance substitutes a definition of the same name for them. */
function isAlwaysUsed({ kind }: Unit): boolean {
  return ['constants', 'variables', 'instance', 'assume', 'module'].includes(kind);
}

/** Every name and operator symbol in a syntax tree. */
export function namesIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  return Object.entries(node).flatMap(([field, value]) =>
    field === 'name' && typeof value === 'string' ? [value] : namesIn(value),
  );
}
