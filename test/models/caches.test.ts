/** What replay caches is compared with the plain computation, on seeded histories of every protocol. */
import { describe, expect, test } from 'vitest';
import { replay } from '../../harness/conformance/checks/replay.ts';
import { workloadOf } from '../../harness/conformance/replay/event-weights.ts';
import { allHistories } from '../../harness/conformance/replay/histories.ts';
import { Lookahead } from '../../harness/conformance/replay/lookahead.ts';
import { offeredIn } from '../../harness/conformance/run/offered.ts';
import { stageOf } from '../../harness/conformance/run/stage.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { enabledEvents } from '../../harness/simulation/enabled.ts';
import { keyOf } from '../../harness/simulation/key.ts';
import { models } from './models.ts';

const sample = { seed: 3, histories: 2 };
const stepsMax = 150;

describe.each(models)('$name', (model) => {
  test('states and verdicts are the same without the caches', async () => {
    const spec = await loadFor(model.project, model.replay.config);
    const result = replay({ ...model, scenarios: [] }, spec, { ...sample, twice: true });
    expect(result.failure?.story).toBeUndefined();
    expect(result.events).toBeGreaterThan(0);
  });

  test('a cached workload or preview equals a new one', async () => {
    const fixed = stageOf(model, await loadFor(model.project, model.replay.config));
    let compared = 0;
    for (const { session, run } of allHistories(model, fixed.session, sample)) {
      const scope = { ...session.scope, faults: [] };
      const cached = new Lookahead();
      for (const { before: world } of run.steps.slice(0, stepsMax)) {
        expect(keyOf(offeredIn(scope, world))).toBe(keyOf(scope.workload(world)));
        const events = [...enabledEvents(world, scope), ...workloadOf(scope, world)];
        expect(keyOf(events.map((event) => cached.previewOf(world, event)))).toBe(
          keyOf(events.map((event) => new Lookahead().previewOf(world, event))),
        );
        compared += events.length;
      }
    }
    expect(compared).toBeGreaterThan(0);
  });
});
