import { expect, it } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { isWhole } from '../../../effort.ts';
import { tally } from '../tally.ts';
import { clients, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

it('shrinking ends on the failure it began with, where the code has two bugs', () => {
  // Both show when the server handles a request of c2: the one if c1 came first and the request
  // comes again, the other if c1 did not come first. So leaving out what c1 did turns the first
  // failure into the second.
  const protocol = tally(clients, {
    server: (honest) => ({
      receive(state, message) {
        if (message.source !== 'c2') return honest.receive(state, message);
        if (state.last.has('c1')) {
          const last = new Map([...state.last].filter(([client]) => client !== 'c2'));
          return honest.receive({ ...state, last }, message);
        }
        const step = honest.receive(state, message);
        if (step === undefined || step.state === state) return step;
        return { ...step, state: { ...step.state, total: step.state.total + 1 } };
      },
    }),
  });
  const spec = tallySpec('replay');
  // A crash can hide the second bug, and is then a part of the shortest run.
  const both = tallyModel({ protocol });
  const model = { ...both, replay: { ...both.replay, crashesMax: 0 } };
  const conjunctOf = (seed: number, shrinkTriesMax: number) => {
    const options = { seed, shrinkTriesMax, buildsReport: false };
    const { failure } = replay(model, spec, options);
    const conjunct = failure?.summary.split(': ').at(-1);
    const length = conjunct?.startsWith('total') ? 2 : 6;
    if (shrinkTriesMax > 0) expect(failure?.events).toHaveLength(length);
    return conjunct;
  };
  const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
  const conjuncts = seeds.map((seed) => conjunctOf(seed, 0));
  expect(new Set(conjuncts).size).toBe(2);
  for (const [index, conjunct] of conjuncts.entries()) {
    // In brief, each of the two once.
    if (isWhole || conjuncts.indexOf(conjunct) === index)
      expect(conjunctOf(seeds[index] as number, 2_000)).toBe(conjunct);
  }
});
