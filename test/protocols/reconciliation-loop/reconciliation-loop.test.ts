/**
 * The loop at its limits, the decisions on arbitrary groups, the options, and the object that
 * clients' histories are checked against.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { sizeOf } from '../../../impl/lib/validation/shape.ts';
import { mutated } from '../../../impl/reconciliation-loop/conditional-writes.ts';
import { reconcile, startPod } from '../../../impl/reconciliation-loop/decisions.ts';
import type { Operation, Output } from '../../../impl/reconciliation-loop/message.ts';
import type { Group, Pod, PodSet } from '../../../impl/reconciliation-loop/objects.ts';
import { loopSettings } from '../../../impl/reconciliation-loop/options.ts';
import { reconciliationLoop } from '../../../impl/reconciliation-loop/reconciliation-loop.ts';
import { encodedBytesMax } from '../../../impl/runtime/cbor.ts';
import { desiredState } from '../../../models/reconciliation-loop/object.ts';
import { isStable } from '../../../models/reconciliation-loop/properties.ts';
import { replayed } from '../../../models/reconciliation-loop/scopes.ts';
import { apply, get } from '../../../models/reconciliation-loop/workload.ts';

const { api, controllers, kubelet, autoscaler, clients } = replayed;
const nodes = { api, controllers, kubelet, autoscaler, clients };

const set: PodSet = {
  uid: 2,
  resourceVersion: 3,
  replicas: 1,
  image: 'a',
  deleting: false,
  generation: 1,
  observedGeneration: 0,
};
const pod: Pod = { ordinal: 0, uid: 4, owner: 2, image: 'a', ready: true };

const groups: fc.Arbitrary<Group> = fc.record({
  set: fc.option(
    fc
      .record({ replicas: fc.nat(12), deleting: fc.constantFrom(false, false, true) })
      .map((desired) => ({ ...set, ...desired })),
  ),
  pods: fc
    .array(
      fc.option(
        fc.record({
          owner: fc.constantFrom(2, 2, 2, 1),
          image: fc.constantFrom('a', 'b'),
          ready: fc.boolean(),
        }),
      ),
      { maxLength: 14, size: 'max' },
    )
    .map((all) =>
      all.flatMap((one, ordinal) => (one ? { ...one, ordinal, uid: 4 + ordinal } : [])),
    ),
});

test('any group becomes stable within four writes for each ordinal, and each write is idempotent', () => {
  const property = fc.property(groups, (first) => {
    let group = first;
    for (let revision = 100; revision <= 100 + 4 * 14 + 1; revision++) {
      const mutation = reconcile(group) ?? startPod(group);
      if (mutation === undefined) break;
      group = mutated(group, mutation, revision) as Group;
      expect(mutated(group, mutation, revision + 1)).toBeUndefined();
    }
    expect(isStable(group)).toBe(true);
  });
  fc.assert(property, { seed: 43, numRuns: 200 });
});

test('an option out of range is refused by name', () => {
  const limits = {
    namesMax: 256,
    eventsMax: 256,
    maxReplicas: 64,
    minReplicas: 10,
    requeueTicks: 80,
  };
  for (const [name, limit] of Object.entries(limits)) {
    expect(() => loopSettings({ ...nodes, [name]: 0 })).toThrow(`${name} must`);
    expect(() => loopSettings({ ...nodes, [name]: limit })).not.toThrow();
    expect(() => loopSettings({ ...nodes, [name]: limit + 1 })).toThrow(`${name} must be at most`);
  }
});

test('the largest store that operations can make fits into one listing', () => {
  const { validateOperation } = reconciliationLoop(nodes);
  const text = 'x'.repeat(253);
  const operations = [apply(text, 64, text), apply(text, 65, text), apply(text, 64, `${text}x`)];
  const accepted = operations.map((one) => validateOperation?.(one, 'alice') === undefined);
  expect(accepted).toEqual([true, false, false]);
  const group = { set: { ...set, image: text }, pods: Array(64).fill({ ...pod, image: text }) };
  expect(256 * sizeOf([text, group])).toBeLessThan(encodedBytesMax);
});

test.each<[string, Group]>([
  ['a lost update', { set: null, pods: [] }],
  ['another desired state', { set: { ...set, replicas: 2 }, pods: [] }],
  ['two pods with one identity', { set, pods: [pod, { ...pod, uid: 5 }] }],
])('the object refuses %s', (_, seen) => {
  const answered = (input: Operation, output: Output, at: number) =>
    ({ process: 'alice', input, output, outcome: 'ok', invoke: at, return: at + 1 }) as const;
  const history = [answered(apply('web', 1, 'a'), 1, 0), answered(get('web'), seen, 2)];
  expect(checkLinearizable(history, desiredState(replayed)).verdict).toBe('violation');
});
