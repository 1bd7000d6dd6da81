/** The quick check of `npm test` passes on the tally, and each of its stages can fail. */
import { expect, test } from 'vitest';
import { quickCheck } from '../../../../harness/conformance/checks/quick-check.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { scenario } from '../../../../harness/conformance/model/scenario.ts';
import { model as soaked } from '../tally-soaked.ts';
import { tallySpec } from '../tally-spec.ts';

const specs = { replay: tallySpec('replay'), refine: tallySpec('refine') };
const model: Model = { ...soaked, replay: { ...soaked.replay, histories: 9 } };
const { replay, refine } = model;
const wrong = scenario('wrong')
  .from('a test')
  .play()
  .expect(() => 'one', 'other');

test.each<[string | undefined, object]>([
  [undefined, {}],
  ['scenarios', { scenarios: [wrong] }],
  ['histories', { replay: { ...replay, settled: () => 'never settled' } }],
  ['refine', { refine: { ...refine, faults: [] } }],
])('the first failure is in the stage %s', (stage, fields) => {
  const { failure } = quickCheck({ ...model, ...fields }, specs, { explains: false });
  expect(failure?.stage).toBe(stage);
});
