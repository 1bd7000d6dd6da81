/** Evaluates the model's `sometimes`: the predicates that some world of some run must satisfy. */
import { supervised } from '../../lib/supervised.ts';
import type { World } from '../../simulation/world.ts';
import { wrapped } from '../mapping/dictionary.ts';
import { isTrue } from '../model/check-results.ts';
import type { Model } from '../model/model.ts';

type Predicates = Pick<Model, 'sometimes'>;

/**
 * The names of the predicates that at least one of these worlds satisfies, in the model's order.
 * Throws ModelError if a predicate throws, and InvalidModelError if it returns no boolean.
 */
export function reachedIn({ sometimes = {} }: Predicates, worlds: readonly World[]): string[] {
  return Object.keys(sometimes).filter((name) => {
    try {
      return worlds.some((world) =>
        isTrue(
          supervised(() => sometimes[name]?.(world)),
          name,
        ),
      );
    } catch (error) {
      throw wrapped(error, `the predicate '${name}' of \`sometimes\``);
    }
  });
}
