/**
 * A model without a specification. Its runs take the same path as all others: it is given an empty
 * mapping to a module in which nothing happens, so that every step stutters. Results say that no
 * specification was checked, and whatever needs one is refused.
 */
import { memoryResolver } from '../../tla/resolver.ts';
import type { SpecificationFiles } from '../../tla/specification.ts';
import type { Mapping } from './mapping.ts';
import type { Scope } from './model.ts';

/** The `config` of the scopes of such a model. */
export const noConfig = '(none)';

const module = 'NoSpecification';

export const noMapping: Mapping = { module, abstraction: () => ({ none: true }), actions: {} };

export function hasSpecification(scope: Pick<Scope, 'config'>): boolean {
  return scope.config !== noConfig;
}

export const noSpecificationRemark = 'no specification was checked';

/** The message of a refusal. `what` names the operation. */
export function missingSpecification(model: string, what: string): string {
  return `${what} needs a specification, and the model ${model} has none`;
}

/** The files that `noConfig` stands for. */
export function noSpecificationFiles(): SpecificationFiles {
  const specPath = `${module}.tla`;
  const text = `---- MODULE ${module} ----\nVARIABLE none\nInit == none = TRUE\nNext == UNCHANGED none\n====\n`;
  const config = { text: 'INIT Init\nNEXT Next\n', file: `${module}.cfg` };
  return { resolver: memoryResolver({ [specPath]: text }), specPath, config };
}
