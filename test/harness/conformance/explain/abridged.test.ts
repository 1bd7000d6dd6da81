/** The brief report prints what changed. The step at fault and the whole report keep everything. */
import { expect, test } from 'vitest';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import { stepProperty } from '../../../../harness/conformance/model/step-property.ts';
import { briefReport } from '../../../../harness/conformance/report/brief.ts';
import type { Failure } from '../../../../harness/conformance/result/result.ts';
import { Investigation } from '../../../../harness/conformance/shrink/investigation.ts';
import { defineModel, input, type Program } from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';

const spec = await loadFor({ specs: '' }, noConfig);
const nodes = ['a', 'b', 'c'];
const ballast = Array.from({ length: 6 }, (_, index) => ({ name: `ballast${index}`, size: 0 }));
type State = { self: string; ballast: typeof ballast; round: number };
type Message = { type: 'All'; source: string; dest: string; state: State };

/**
 * An input starts a round, which stores and broadcasts the whole state. `a` then ticks for ever.
 */
const tick = { kind: 'setTimer', timer: 'tick', ticks: 1 } as const;
const program: Program<State, Message, State, never, unknown> = {
  start: (self) => ({ state: { self, ballast, round: 0 }, effects: [] }),
  receive: () => undefined,
  timeout: (state) => ({ state, effects: [tick] }),
  input(before) {
    const state = { ...before, round: before.round + 1 };
    const sends = nodes
      .slice(1)
      .map(
        (dest) => ({ kind: 'send', message: { type: 'All', source: 'a', dest, state } }) as const,
      );
    return { state, effects: [{ kind: 'persist', record: state }, ...sends, tick] };
  },
};
const round = input('a', 'round');

function reportsOf(roundsMax: number) {
  const few = stepProperty<State>(
    'few',
    () => true,
    ({ after }) => after.round <= roundsMax,
  );
  const model = defineModel({
    name: 'rounds',
    replay: {
      protocol: { name: 'rounds', nodes, clients: [], program: () => program },
      workload: () => [round],
      faults: [],
      settled: () => 'no',
    },
    stepProperties: [few],
  });
  const investigation = new Investigation({ seconds: 0 });
  const failure = replayEvents(model, spec, [round, round, round], { investigation }) as Failure;
  return { brief: briefReport(failure), whole: failure.whole ?? failure.story };
}

test('only the step at fault has its record in full, and the whole report has all', () => {
  const { brief, whole } = reportsOf(2);
  const [, first, second, last] = brief.split(/^\d {2}a /m);
  expect(`${first}${second}`).not.toContain('ballast5');
  expect(second).toMatch(/persist \{round: 2, \.\.\.\}, send All a -> b,c\s+\[round: 1 -> 2\]/);
  expect(last).toContain('ballast5');
  expect(whole.match(/^\d {2}a .*(ballast5.*){3}$/gm)).toHaveLength(3);
});

test('a run that does not settle shows its cycle, and what changed in each long state', () => {
  const { brief, whole } = reportsOf(3);
  expect(brief).toMatch(/a cycle of .*\n *\d+ +a +timer tick/);
  expect(brief).toMatch(/ a: as at the start, but round: 3\n +b: as at the start\n/);
  expect(brief).not.toContain('ballast5');
  expect(whole).toMatch(/The final states:.*ballast5/s);
});
