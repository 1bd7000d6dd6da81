/** The options of trace sampling, the sampled shares, and trees of any shape. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { apply } from '../../../harness/model-api.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { assemble } from '../../../impl/trace-sampling/assemble.ts';
import { gatewayNode, type Span } from '../../../impl/trace-sampling/message.ts';
import { isInShare, traceIdOf } from '../../../impl/trace-sampling/sampling.ts';
import { traceSampling } from '../../../impl/trace-sampling/trace-sampling.ts';
import { clusterOf, fixed } from '../../../models/trace-sampling/settings.ts';
import { members } from '../../../models/trace-sampling/workload.ts';

test.each([
  [{ services: [] }, 'a service and a collector'],
  [{ collectors: [] }, 'a service and a collector'],
  [{ collectors: ['a,b'] }, 'fit into tracestate'],
  [{ clients: ['store'] }, 'have one name'],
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
    for (const { parentId, depth, start } of spans) {
      const parent = spans.find(({ id }) => id === parentId);
      expect(depth).toBe((parent?.depth ?? -1) + 1);
      // All spans are equally long, so a call fits into its caller in one place only.
      expect(start).toBe(parent?.start ?? start);
    }
  });
  fc.assert(holds, { seed: 48, numRuns: 300 });
});

test('a trace of two requests is incomplete if one has lost its root', () => {
  const root = { id: 'a', parentId: null, via: 'root', children: 0, start: 0, ticks: 1 } as Span;
  const orphan: Span = { ...root, id: 'b', parentId: 'lost', via: 'rpc' };
  expect(assemble([root, orphan]).isComplete).toBe(false);
});

test.each([[[]], [['c2', 'c9']]])('the ring %j is refused', (ring) => {
  const world = createWorld(clusterOf(fixed));
  expect((apply(world, members(...ring)) ?? world).nodes.get(gatewayNode)?.records).toEqual([]);
});
