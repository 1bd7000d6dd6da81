/**
 * Failovers of the store of three replicas, checked step by step against LeaderLease.tla and SteadyClocks.tla. The model plays them
 * without the specifications, so here they run in a variant of it.
 */
import { expect, test } from 'vitest';
import { defineModel } from '../../../harness/conformance/define-model.ts';
import { failingScenario } from '../../../harness/conformance/replay/play-scenario.ts';
import { stageOf } from '../../../harness/conformance/replay/stage.ts';
import { loadFor } from '../../../harness/home.ts';
import { model } from '../../../models/leader-lease/model.ts';
import { failovers, onRaft } from '../../../models/leader-lease/replicated-scenarios.ts';

const variant = defineModel({
  ...model,
  replay: { ...model.replay, protocol: onRaft() },
  scenarios: failovers,
});
const paths = { specs: 'specs/leader-lease', libraries: ['specs/lib'] };

test.each(failovers)('$name', async (one) => {
  const { session, checks } = stageOf(variant, await loadFor(paths, variant.replay.config));
  expect(failingScenario(session, checks, [one])?.found).toBeUndefined();
});
