import { expect, test } from 'vitest';
import { unmutatedFailure } from '../../../../../harness/conformance/mutants/automatic/unmutated-failure.ts';
import { replay } from '../../../../../harness/conformance/replay/replay.ts';
import type { Failure } from '../../../../../harness/conformance/result.ts';
import { stepProperty } from '../../../../../harness/conformance/step-property.ts';
import { tallyModel } from '../../tally-model.ts';
import { tallySpec } from '../../tally-spec.ts';

const model = tallyModel();
/** The second request that is counted exceeds this bound. */
const bounded = tallySpec('replay', { invariant: 'SmallInv' });
const twoRequests = replay(model, bounded).failure as Failure;
const within = (eventsMax: number) => ({ ...model, replay: { ...model.replay, eventsMax } });
const options = { buildsReport: false };

test('only as many events as a history has are checked against the specification', () => {
  const { length } = twoRequests.events;
  expect(unmutatedFailure(within(length), bounded, twoRequests, options)?.name).toBe('SmallInv');
  expect(unmutatedFailure(within(1), bounded, twoRequests, options)).toBeUndefined();
});

test('a property of the code counts at any length', () => {
  const once = stepProperty(
    'there is one call',
    () => true,
    ({ world }) => world.history.length < 2,
  );
  const strict = { ...within(1), stepProperties: [once] };
  expect(unmutatedFailure(strict, tallySpec('replay'), twoRequests, options)?.name).toBe(once.name);
});
