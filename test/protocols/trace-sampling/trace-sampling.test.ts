/** The options of trace sampling, the sampled shares, trees of any shape, and the strength of the clients' condition. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { chosenSteps } from '../../../harness/conformance/replay/choices.ts';
import { plans } from '../../../harness/conformance/replay/plan.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { assemble } from '../../../impl/trace-sampling/assemble.ts';
import type { Span, Trace } from '../../../impl/trace-sampling/message.ts';
import { isInShare, traceIdOf } from '../../../impl/trace-sampling/sampling.ts';
import { traceSampling } from '../../../impl/trace-sampling/trace-sampling.ts';
import { servedIn, type Traced, traceProblem } from '../../../models/trace-sampling/condition.ts';
import { model } from '../../../models/trace-sampling/model.ts';
import { storedIn } from '../../../models/trace-sampling/workload.ts';

test.each([
  [{ services: [] }, 'a service and a collector'],
  [{ collectors: [] }, 'a service and a collector'],
  [{ collectors: ['a,b'] }, 'fit into tracestate'],
  [{ clients: ['store'] }, 'the same name'],
  [{ headPercent: 101 }, 'from 0 to 100'],
  [{ tailPercent: -1 }, 'from 0 to 100'],
  [{ cacheMax: 0 }, 'cacheMax must be a whole number'],
])('the options %j are refused', (options, message) => {
  const nodes = { services: ['s1'], collectors: ['c1'], clients: ['alice'] };
  expect(() => traceSampling({ ...nodes, ...options })).toThrow(message);
});

const ids = Array.from({ length: 4000 }, (_, number) => traceIdOf(`alice ${number}`));

test.each([
  [0, 100],
  [100, 100],
  [10, 100],
  [50, 50],
  [80, 25],
])('head sampling of %i percent and tail sampling of %i percent multiply', (head, tail) => {
  const share = (head * tail) / 10_000;
  const kept = ids.filter((id) => isInShare('head', id, head) && isInShare('tail', id, tail));
  const deviation = Math.sqrt(ids.length * share * (1 - share));
  expect(Math.abs(kept.length - ids.length * share)).toBeLessThanOrEqual(4 * deviation);
});

test('any subset of any tree is shown once, and is complete only if it is the whole tree', () => {
  const node = fc.record({
    parent: fc.nat(),
    start: fc.nat(50),
    isLost: fc.nat(5),
    order: fc.nat(),
  });
  const holds = fc.property(fc.array(node, { minLength: 1, maxLength: 9 }), (nodes) => {
    const parents = nodes.map(({ parent }, index) => (index === 0 ? null : `${parent % index}`));
    const arrived = nodes.flatMap(({ start, isLost, order }, index) => {
      const [id, parentId = null] = [`${index}`, parents[index]];
      const children = parents.filter((parent) => parent === id).length;
      const via = index === 0 ? 'root' : 'rpc';
      return isLost === 0
        ? []
        : [{ order, span: { id, parentId, via, children, start, ticks: 3 } as Span }];
    });
    fc.pre(arrived.length > 0);
    const { spans, isComplete } = assemble(
      arrived.sort((a, b) => a.order - b.order).map(({ span }) => span),
    );
    expect(isComplete).toBe(arrived.length === nodes.length);
    expect(spans.map(({ id }) => id).sort()).toEqual(arrived.map(({ span }) => span.id).sort());
    for (const { parentId, depth } of spans)
      expect(depth).toBe((spans.find(({ id }) => id === parentId)?.depth ?? -1) + 1);
  });
  fc.assert(holds, { seed: 48, numRuns: 300 });
});

test('generated histories have incomplete traces, and the condition rejects one that is not marked', () => {
  const { replay } = model;
  const first = createWorld(replay.protocol, replay.options);
  const partial = fc.sample(plans(replay, 120), { seed: 48, numRuns: 8 }).flatMap((plan) => {
    const { world } = settle([...chosenSteps(replay, plan, first)].at(-1)?.after ?? first);
    const stored = storedIn(world);
    return servedIn(world.history).flatMap((request): (readonly [Traced, Trace])[] => {
      const trace = stored.get(request.traceId);
      return trace?.isComplete === false ? [[request, trace]] : [];
    });
  });
  expect(partial.length).toBeGreaterThan(0);
  for (const [request, trace] of partial) {
    expect(traceProblem(request, trace)).toBeUndefined();
    expect(traceProblem(request, { ...trace, isComplete: true })).toMatch('isComplete is true');
  }
});
