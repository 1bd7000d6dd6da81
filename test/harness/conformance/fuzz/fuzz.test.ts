/** The portfolio finds what random histories miss, and its failures are ordinary event lists. */
import { expect, test } from 'vitest';
import { modelWith } from '../../../../examples/viewstamped-replication/model.ts';
import { fuzz } from '../../../../harness/conformance/fuzz/fuzz.ts';
import type { Model } from '../../../../harness/conformance/model.ts';
import { noConfig } from '../../../../harness/conformance/no-specification.ts';
import { replayEvents } from '../../../../harness/conformance/replay/replay.ts';
import { loadFor } from '../../../../harness/home.ts';

const spec = await loadFor({ specs: '' }, noConfig);
const search = (model: Model, seed: number, events: number) =>
  fuzz(model, spec, { seed, events, buildsReport: false });

test('the published bug of state transfer is found, and the repaired code passes its events', async () => {
  const flawed = modelWith('state transfer');
  const { events = [] } = (await search(flawed, 1, 1_000_000)).failure ?? {};
  expect(events.length).toBeLessThan(80);
  expect(replayEvents(flawed, spec, events, { buildsReport: false })).toBeDefined();
  expect(replayEvents(modelWith(), spec, events)).toBeUndefined();
}, 120_000);

test('a seed determines the search', async () => {
  const corpora = [];
  for (const seed of [1, 1, 2]) corpora.push((await search(modelWith(), seed, 3_000)).corpus);
  expect(corpora[0]).toEqual(corpora[1]);
  expect(corpora[0]).not.toEqual(corpora[2]);
});

test('a model whose histories all run on a clock gets no run without one', async () => {
  const model = modelWith();
  const timed = { ...model, replay: { ...model.replay, clock: { share: 1 } } };
  const { counts, states } = await search(timed, 1, 500);
  expect([counts.runs, states]).toEqual([counts.checkedRuns, []]);
});
