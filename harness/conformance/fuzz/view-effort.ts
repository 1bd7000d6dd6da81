/** Divides the walks of a search among the abstractions (views) from whose states they start. */
import type { Random } from '../run/random.ts';
import type { View } from './abstract-states.ts';
import { odds } from './odds.ts';

/**
 * A view's yield is a moving average over about this many of its walks, because it falls as the
 * view is exhausted.
 */
const memory = 50;

export class ViewEffort {
  readonly #yields = new Map<View, number>();

  /** Draws a view in proportion to its yield. One without any walk comes first. */
  draw(among: readonly View[], { chance, pick }: Random): View {
    const untried = among.find((view) => !this.#yields.has(view));
    if (untried !== undefined || chance(odds.anyView)) return untried ?? pick(among);
    let chosen = pick(among);
    let total = 0;
    for (const view of among) {
      const weight = this.#yields.get(view) ?? 0;
      total += weight;
      if (chance(weight / total)) chosen = view;
    }
    return chosen;
  }

  /** Records whether a walk from this view has reached a new state, in any view. */
  credit(view: View, isNew: boolean): void {
    const before = this.#yields.get(view) ?? 1;
    this.#yields.set(view, before + (Number(isNew) - before) / memory);
  }
}
