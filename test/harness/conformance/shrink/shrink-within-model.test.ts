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
  const failure = replayEvents(fragile, spec, events, { shrinks: true });
  expect(failure?.kind).toBe('step');
  expect(failure?.story).toMatch(
    /Shrinking skipped a run that threw Error at .*: a has not crashed/,
  );
});

test('a failure is reported although the search for the side at fault throws, and says so', () => {
  const { model, spec } = loadSystem({
    text: "VARIABLE count\nInit == count = 0\nNext == count' = 1",
    programs: { a: { state: { count: 0 }, input: (_, count) => [{ count }] } },
    inputs: [['a', 2]],
    byName: {},
  });
  const withConfig = defineModel({
    ...model,
    configs: [
      { file: 'Small.cfg', expect: { verdict: 'ok', distinct: 2, generated: 3, depth: 2 } },
    ],
  });
  const check = (): never => {
    throw new RangeError('a bug in the search');
  };
  const failure = replayEvents(withConfig, spec, [{ type: 'input', node: 'a', input: 2 }], {
    check,
  });
  expect(failure).toMatchObject({ kind: 'step', guilty: { party: 'undecided' } });
  expect(failure?.story).toMatch(/side at fault threw RangeError at .*: a bug in the search/);
});
