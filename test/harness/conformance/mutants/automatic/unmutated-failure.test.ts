import { expect, test } from 'vitest';
import { replay } from '../../../../../harness/conformance/checks/replay.ts';
import { unmutatedFailure } from '../../../../../harness/conformance/mutants/automatic/unmutated-failure.ts';
import type { Failure } from '../../../../../harness/conformance/result/result.ts';
import { tallyModel } from '../../tally-model.ts';
import { type SpecOptions, tallySpec } from '../../tally-spec.ts';

const model = tallyModel();

/**
 * What is reported for a run that this specification rejects, with an `eventsMax` of its length and
 * of 1.
 */
function reported(options: SpecOptions) {
  const spec = tallySpec('replay', options);
  const failure = replay(model, spec).failure as Failure;
  return [failure.events.length, 1].map((eventsMax) => {
    const limited = { ...model, replay: { ...model.replay, eventsMax } };
    return unmutatedFailure(limited, spec, failure, { buildsReport: false })?.name;
  });
}

test('a bound of Next counts only within eventsMax events', () => {
  const bounded = { find: ': Handle(m)', replace: String.raw`: total < 1 /\ Handle(m)` };
  expect(reported(bounded)).toEqual(['Handle', undefined]);
});

test('a step that its action forbids counts at any length', () => {
  const strict = { find: 'm.id > last[m.source]', replace: 'total < 1' };
  expect(reported(strict)).toEqual(['Handle', 'Handle']);
});

test('an invariant counts at any length', () => {
  expect(reported({ invariant: 'SmallInv' })).toEqual(['SmallInv', 'SmallInv']);
});
