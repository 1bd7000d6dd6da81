/**
 * The tally's model with a first refine scope that stops at once, so that only the second can show
 * a bug.
 */
import { tallyModel } from './tally-model.ts';

const whole = tallyModel({});

export const model = {
  ...whole,
  refine: { ...whole.refine, worldsMax: 1 },
  refineAlso: [whole.refine],
};
