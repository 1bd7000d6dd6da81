/**
 * The corpus of `lockstep fuzz`: a stored run repeats exactly, and stays within what the test
 * allows today.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Env, Options } from '../../concurrent/concurrent.ts';
import { type Campaign, campaignKey } from '../../concurrent/search/campaign.ts';
import type { Recipe } from '../../concurrent/search/recipe.ts';
import { fingerprint, type Trial } from '../../concurrent/search/trial.ts';
import { replicationTest } from '../../examples/replicated-service/test.ts';
import { recipesOf, type StoredRuns, sharesOf } from '../../scripts/fuzz/stored-runs.ts';
import { TestCorpus } from '../../scripts/fuzz/test-corpus.ts';
import { check, summary } from './support.ts';

const empty: StoredRuns = { searches: 0, failed: [], rare: [] };

const checkWith = <T>(options: Options<T>, campaign: Campaign) =>
  check({ ...options, ...{ [campaignKey]: campaign } });

async function search<T>(options: Options<T>, stored = empty) {
  const corpus = new TestCorpus(JSON.parse(JSON.stringify(stored)));
  const result = await checkWith(options, { corpus });
  return { result, stored: corpus.stored(), repeated: corpus.repeated };
}

test('guided and unguided runs repeat step for step, in a search with another seed', async () => {
  const { spec: _, ...options } = replicationTest();
  async function runsOf(seed: number, runs: number, rare: readonly Recipe[]) {
    const made = new Map<Recipe, string>();
    const add = (recipe: Recipe, trial: Trial) => made.set(recipe, fingerprint(trial));
    await checkWith({ ...options, seed, runs }, { corpus: { failed: [], rare, add } });
    return [...made];
  }
  const first = await runsOf(1, 8, []);
  expect(new Set(first.map(([{ schedule }]) => 'phases' in schedule)).size).toBe(2);
  const rare = JSON.parse(JSON.stringify(first.map(([recipe]) => recipe)));
  expect((await runsOf(2, 9, rare)).slice(1)).toEqual(first);
}, 120_000);

/** It fails on a large number, after two faults among more than six calls. */
const fragile = {
  create(env: Env) {
    const save = env.wrap('save', async () => {}, { faults: ['error before effect'] });
    let calls = 0;
    let faults = 0;
    async function put(number: number) {
      await save().catch(() => faults++);
      env.assert(++calls <= 6 || faults < 2 || number < 90, 'too much');
    }
    return { put, get: () => env.work() };
  },
  calls: { put: [fc.nat(99)] as const },
  runs: 2000,
};

test('a failure is repeated whatever the budget, and stored once', async () => {
  const { result, stored } = await search(fragile);
  const again = await search({ ...fragile, seed: 2, runs: 1 }, stored);
  expect(again.result).toMatchObject({ verdict: 'violation', runs: 2, token: result.token });
  expect(again.stored.failed).toEqual(stored.failed);
  expect(recipesOf(sharesOf([stored, stored], 3))).toHaveLength(recipesOf([stored]).length);
});

test.each([
  { faultsMax: 1 },
  { clients: 2 },
  { callsMax: 2 },
  { calls: { put: [fc.nat(89)] as const } },
  { calls: { get: {} } },
])('a stored failure is none for a test that rules it out, and is kept (%#)', async (change) => {
  const { stored } = await search({ ...fragile, shrink: false });
  const narrower = await search({ ...fragile, ...change, runs: 50 }, stored);
  expect(summary(narrower.result)).toMatch(/^\[(ok|vacuous)]/);
  expect(narrower.stored.failed).toEqual(stored.failed);
});

test('the corpus is bounded, and a search that ends early drops nothing', async () => {
  const varied = {
    create: () => ({ say: async (word: string) => word }),
    calls: { say: [fc.stringMatching(/^[a-z]{8}$/)] as const },
  };
  const { stored } = await search({ ...varied, runs: 250 });
  expect(stored.rare).toHaveLength(200);
  const brief = await search({ ...varied, seed: 2, runs: 10 }, stored);
  expect(brief).toMatchObject({ repeated: 9, stored: { searches: 2, rare: stored.rare } });
  const long = await search({ ...varied, seed: 2, runs: 250 }, stored);
  expect(long.stored.rare).toHaveLength(200);
  expect(stored.rare).not.toEqual(expect.arrayContaining([...long.stored.rare]));
});

test('shrinking ends when its time is over', async () => {
  let left = 3;
  expect(await checkWith(fragile, { mayShrink: () => left-- > 0 })).toMatchObject({
    verdict: 'violation',
    shrinkRuns: 3,
  });
});
