/** The files of the corpus of a test of async code, and their division among the processes. */
import { relative } from 'node:path';
import type { Result } from '../../concurrent/concurrent.ts';
import type { Test } from '../../concurrent/options.ts';
import { allVariations, type Variation } from '../../concurrent/run/events.ts';
import { fitted, type Recipe } from '../../concurrent/search/recipe.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { type CorpusFolder, openCorpusFolder } from './corpus-folder.ts';

export interface StoredRuns {
  /** The number of searches so far. It changes the seeds, so that the same `--seed` gives new runs. */
  readonly searches: number;
  /** The latest first. */
  readonly failed: readonly Recipe[];
  readonly rare: readonly Recipe[];
}

type Check = (data: unknown) => boolean;

const isNatural: Check = (data) => Number.isSafeInteger(data) && (data as number) >= 0;
const isString: Check = (data) => typeof data === 'string';
const listOf =
  (check: Check): Check =>
  (data) =>
    Array.isArray(data) && data.every(check);
const pairOf =
  (first: Check, second = first): Check =>
  (data) =>
    Array.isArray(data) && data.length === 2 && first(data[0]) && second(data[1]);
const optional =
  (check: Check): Check =>
  (data) =>
    data === undefined || check(data);
const withFields =
  (fields: Readonly<Record<string, Check>>): Check =>
  (data) =>
    Object.keys(Object(data)).every((name) => Object.hasOwn(fields, name)) &&
    Object.entries(fields).every(([name, check]) => check(Object(data)[name]));

const areOrigins: Check = (data) =>
  typeof data === 'object' && data !== null && Object.values(data).every(pairOf(isNatural));
const isGuided = withFields({ phases: listOf(isNatural), cuts: optional(listOf(isNatural)) });
const isRandom = withFields({
  stream: pairOf(isNatural),
  lengths: pairOf(Number.isFinite),
  owedFaults: listOf(isString),
  hasTicks: (data) => typeof data === 'boolean',
  variation: optional((data) => allVariations.includes(data as Variation)),
  forks: optional(listOf(pairOf(isNatural))),
});
const areRecipes = listOf(
  withFields({
    seed: isNatural,
    clients: listOf(listOf(pairOf(isString, areOrigins))),
    schedule: (data) => isGuided(data) || isRandom(data),
  }),
);
const areStoredRuns = withFields({ searches: isNatural, failed: areRecipes, rare: areRecipes });

/** Many tests are called test.ts, so the files have the whole path. Throws CommandError if the corpus cannot be this test's. */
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
    accepts: areStoredRuns,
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

/** Each run goes to one process, even if several files have it. The first runs of all files come first. */
export function sharesOf(corpora: readonly StoredRuns[], jobs: number): readonly StoredRuns[] {
  const searches = Math.max(0, ...corpora.map((one) => one.searches));
  const seen = new Set<string>();
  const merged = (list: 'failed' | 'rare'): readonly Recipe[] =>
    corpora
      .flatMap((one) => [...one[list].entries()])
      .sort(([a], [b]) => a - b)
      .map(([, recipe]) => recipe)
      .filter((recipe) => {
        const text = JSON.stringify(recipe);
        return !seen.has(text) && seen.add(text);
      });
  const [failed, rare] = [merged('failed'), merged('rare')];
  return Array.from({ length: jobs }, (_, index) => {
    const isOwn = (_: Recipe, at: number): boolean => at % jobs === index;
    return { searches, failed: failed.filter(isOwn), rare: rare.filter(isOwn) };
  });
}
