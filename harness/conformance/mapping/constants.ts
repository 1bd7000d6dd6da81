/** Applies the `constants` of a scope to the specification of one mapping. */

import { keyOf } from '../../simulation/key.ts';
import type { Spec } from '../../tla/spec.ts';
import { falseAssumption, isConfigurable, withGivenConstants } from '../../tla/variants.ts';
import type { Mapping } from '../model/mapping.ts';
import type { Scope } from '../model/model.ts';
import { ModelError } from './dictionary.ts';

/** `Module!Name` is a constant only for the mapping of that module. */
export function constantName(key: string, { module }: Mapping): string {
  return key.startsWith(`${module}!`) ? key.slice(module.length + 1) : key;
}

/**
 * The specification with those of the scope's constants that it declares. Throws ModelError for an
 * invalid value.
 */
export function specInScope(spec: Spec, mapping: Mapping, { constants }: Scope): Spec {
  if (constants === undefined) return spec;
  const own = Object.fromEntries(
    Object.keys(constants)
      // A qualified name comes last, and so takes precedence.
      .sort((a, b) => Number(a.includes('!')) - Number(b.includes('!')))
      .map((key) => [constantName(key, mapping), constants[key]] as const)
      .filter(([name]) => isConfigurable(spec, name)),
  );
  try {
    return withGivenConstants(spec, own, keyOf(own));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new ModelError(`\`constants\` has an invalid value for ${spec.module}: ${error.message}`);
  }
}

/** A misspelt constant would leave the configuration's value in force. */
export function refuseUnusedConstants(
  keys: readonly string[],
  mapped: readonly { readonly spec: Spec; readonly mapping: Mapping }[],
): void {
  for (const key of keys) {
    if (mapped.some(({ spec, mapping }) => isConfigurable(spec, constantName(key, mapping))))
      continue;
    const modules = mapped.map(({ spec }) => spec.module).join(' or ');
    throw new ModelError(`\`constants\` has ${key}, which is not a constant of ${modules}`);
  }
}

/**
 * The configuration of a scope need not be among those that are model-checked. Throws ModelError.
 */
export function refuseFalseAssumption(spec: Spec, { config }: Scope): void {
  const problem = falseAssumption(spec);
  if (problem !== undefined) throw new ModelError(`${problem} for ${config}`);
}
