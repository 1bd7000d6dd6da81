/** The files of the corpus of a test of async code, and their division among the processes. */

import { relative } from 'node:path';
import { atLeast } from '../../concurrent/check-options.ts';
import type { Result } from '../../concurrent/concurrent.ts';
import type { Test } from '../../concurrent/options.ts';
import { allVariations } from '../../concurrent/run/events.ts';
import { fitted, type Recipe } from '../../concurrent/search/recipe.ts';
import {
  conforms,
  flag,
  listOf,
  oneOf,
  type Rule,
  recordOf,
  required,
  section,
  text,
  texts,
} from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { type CorpusFolder, openCorpusFolder } from './corpus-folder.ts';

export interface StoredRuns {
  /**
   * The number of searches so far. It changes the seeds, so that the same `--seed` gives new runs.
   */
  readonly searches: number;
  /** The latest first. */
  readonly failed: readonly Recipe[];
  readonly rare: readonly Recipe[];
}

const natural = atLeast(0);
const finite: Rule = { wanted: 'a number', accepts: Number.isFinite };
const pairOf = (first: Rule, second = first): Rule => ({
  wanted: 'a pair',
  accepts: (data) =>
    Array.isArray(data) &&
    data.length === 2 &&
    conforms(first, data[0]) &&
    conforms(second, data[1]),
});

const guided = section({ phases: required(listOf(natural)), cuts: listOf(natural) });
const random = section({
  stream: required(pairOf(natural)),
  lengths: required(pairOf(finite)),
  owedFaults: required(texts),
  hasTicks: required(flag),
  variation: oneOf(allVariations),
  forks: listOf(pairOf(natural)),
});
const schedule: Rule = {
  wanted: 'a schedule',
  accepts: (data) => conforms(guided, data) || conforms(random, data),
};
const recipeList = listOf(
  section({
    seed: required(natural),
    clients: required(listOf(listOf(pairOf(text, recordOf(pairOf(natural)))))),
    schedule: required(schedule),
  }),
);
const storedRuns = section({
  searches: required(natural),
  failed: required(recipeList),
  rare: required(recipeList),
});

/**
 * Many tests are called test.ts, so the files have the whole path. Throws CommandError if the
 * corpus cannot be this test's.
 */
export function openStoredRuns(
  path: string,
  file: string,
  test: Test,
): CorpusFolder<StoredRuns, Result> {
  const name = relative('.', file)
    .replaceAll(/\.*[\\/]/g, '_')
    .slice(-100);
  const folder = openCorpusFolder<StoredRuns, Result>(path, name, {
    field: 'runs',
    accepts: (data) => conforms(storedRuns, data),
  });
  const recipes = recipesOf(folder.corpora);
  if (recipes.length === 0 || recipes.some((recipe) => fitted(recipe, test))) return folder;
  throw new CommandError(
    exitCodes.usage,
    `no run of the corpus in ${path} fits the calls and the strategy of ${file}`,
    'Use another folder, or remove the files of this test.',
  );
}

export function recipesOf(corpora: readonly StoredRuns[]): readonly Recipe[] {
  return corpora.flatMap(({ failed, rare }) => [...failed, ...rare]);
}

/**
 * Each run goes to one process, even if several files have it. The first runs of all files come
 * first.
 */
export function sharesOf(corpora: readonly StoredRuns[], jobs: number): readonly StoredRuns[] {
  const searches = Math.max(0, ...corpora.map((one) => one.searches));
  const seen = new Set<string>();
  const merged = (list: 'failed' | 'rare'): readonly Recipe[] =>
    corpora
      .flatMap((one) => [...one[list].entries()])
      .sort(([a], [b]) => a - b)
      .map(([, recipe]) => recipe)
      .filter((recipe) => {
        const key = JSON.stringify(recipe);
        return !seen.has(key) && seen.add(key);
      });
  const failed = merged('failed');
  const rare = merged('rare');
  return Array.from({ length: jobs }, (_, index) => {
    const isOwn = (_: Recipe, at: number): boolean => at % jobs === index;
    return { searches, failed: failed.filter(isOwn), rare: rare.filter(isOwn) };
  });
}
