/** Shrinking tries runs that the search never made, which must not hide the failure. */
import { beforeAll, expect, test } from 'vitest';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import type { Session } from '../../../../harness/conformance/mapping/session.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import { simplerEvents } from '../../../../harness/conformance/shrink/shrink-simplify.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { loadSystem } from '../mapping/small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

test('a crash moves only to a node that may crash', () => {
  const scope = { protocol: { nodes: ['a', 'b', 'c'] }, crashable: ['b', 'c'] };
  const simpler = simplerEvents({ scope } as unknown as Session);
  expect([...simpler([{ type: 'crash', node: 'c' }])]).toEqual([[{ type: 'crash', node: 'b' }]]);
});

test('a failure is reported although the workload throws in a shorter run', () => {
  const { model, spec } = loadSystem({
    text: "VARIABLE count\nInit == count = 0\nNext == count' = 1",
    programs: { a: { state: { count: 0 }, input: (_, count) => [{ count }] } },
    inputs: [],
    byName: {},
  });
  const wrong: Event = { type: 'input', node: 'a', input: 2 };
  // The workload relies on the first event, which shrinking tries to remove.
  const workload = ({ nodes }: World) => {
    if (nodes.get('a')?.crashes === 0) throw new Error('a has not crashed');
    return [wrong];
  };
  const replay = { ...model.replay, workload, faults: ['crash'] as const };
  const fragile = defineModel({ ...model, replay });
  const events: Event[] = [{ type: 'crash', node: 'a' }, { type: 'restart', node: 'a' }, wrong];
  expect(replayEvents(fragile, spec, events, { shrinks: true })?.kind).toBe('step');
});
