/** Refuses a check for which the model lacks a part. */
import { ModelError } from '../mapping/dictionary.ts';
import type { Model } from '../model/model.ts';
import { hasSpecification, missingSpecification } from '../model/no-specification.ts';

/**
 * Throws ModelError if the model has no specification. `what` names the operation that needs one.
 */
export function requireSpecification({ name, replay }: Model, what: string): void {
  if (!hasSpecification(replay)) throw new ModelError(missingSpecification(name, what));
}

/**
 * Throws ModelError if the model has no specification, or no scope in which to compare all steps.
 */
export function requireRefineScope(model: Model, what: string): void {
  requireSpecification(model, what);
  if (!hasSpecification(model.refine))
    throw new ModelError(
      `${what} needs the scope \`refine\`, and the model ${model.name} has none`,
    );
}
