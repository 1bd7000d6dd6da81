/** A metamorphic test: naming a subexpression does not change an action, in whichever state the name is read. */
import { expect, test } from 'vitest';
import { pairOf, stepsOf } from './binding-forms.ts';

const seeds = 60;

test('an action has the same steps with its subexpressions bound to names', () => {
  let compared = 0;
  for (let seed = 0; seed < seeds; seed++) {
    const pair = pairOf(seed);
    const steps = stepsOf(pair.bound);
    if (steps === undefined) continue;
    expect(steps, `seed ${seed}:\n${Object.values(pair.bound).join('\n')}\n`).toEqual(
      stepsOf(pair.plain),
    );
    compared++;
  }
  expect(compared).toBeGreaterThan(0.7 * seeds);
});
