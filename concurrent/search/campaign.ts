/** What `lockstep fuzz` adds to a check: its budgets and its corpus. It is not a public option. */
import type { Recipe } from './recipe.ts';
import type { Trial } from './trial.ts';

/**
 * The key of a campaign among the options. The command and the test have separate copies of this
 * module.
 */
export const campaignKey = Symbol.for('lockstep.concurrent.campaign');

export interface Campaign {
  /** The test's own `create`, which the command has wrapped. */
  readonly create?: unknown;
  /** The limit on the steps of all runs together. */
  readonly stepsMax?: number | undefined;
  /** Asked after each run of the search. */
  isStopped?(counts: { readonly runs: number; readonly steps: number }): boolean;
  /** Called before each run of the shrinker. */
  mayShrink?(): boolean;
  readonly corpus?: Corpus | undefined;
}

export interface Corpus {
  /** The runs to repeat whatever the budget, and those to repeat next. */
  readonly failed: readonly Recipe[];
  readonly rare: readonly Recipe[];
  /** Called after each run of the search. A stored recipe keeps its identity. */
  add(recipe: Recipe, trial: Trial): void;
}
