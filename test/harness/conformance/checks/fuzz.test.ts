/** The portfolio finds what random histories miss, and its failures are ordinary event lists. */
import { expect, test } from 'vitest';
import { modelWith } from '../../../../examples/viewstamped-replication/model.ts';
import type { Replica } from '../../../../examples/viewstamped-replication/replica.ts';
import { fuzz } from '../../../../harness/conformance/checks/fuzz.ts';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import { problemsOf } from '../../../../harness/conformance/report/findings.ts';
import { nodeInvariant } from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { verify } from '../../../../harness/verify.ts';

const spec = await loadFor({ specs: '' }, noConfig);
const search = (model: Model, seed: number, events: number) =>
  fuzz(model, spec, { seed, events, buildsReport: false });

test('the published bug of state transfer is found, and the repaired code passes its events', async () => {
  const flawed = modelWith('state transfer');
  const { events = [] } = (await search(flawed, 4, 1_000_000)).failure ?? {};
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

test('verify fails for what only its part `fuzz` finds', async () => {
  const model = modelWith();
  const invariants = [
    nodeInvariant<Replica>(
      'few views',
      (_, node) => node === 'r0',
      ({ view }) => view < 3,
    ),
  ];
  const evidence = { operations: 0, effectiveFaults: {} };
  const replay = { ...model.replay, histories: 1, eventsMax: 1 };
  const result = await verify({ ...model, invariants, evidence, replay }, { specs: '' });
  expect([result.replay.failure, result.fuzz?.verdict, result.verdict]).toEqual([
    undefined,
    'violation',
    'violation',
  ]);
  expect(problemsOf(result)).toContain('few views');
});
