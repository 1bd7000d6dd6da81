/**
 * A metamorphic test: naming a subexpression does not change an action, in whichever state the name
 * is read.
 */
import { expect, test } from 'vitest';
import { pairOf, stepsOf } from './binding-forms.ts';

/**
 * The seeds whose bound form has a level error. SANY reports the same, except for INIT: see the
 * engine's README.
 */
const refused = new Map([
  [0, 'primed twice'],
  [28, 'INIT Init should be a state-level formula'],
  ...[6, 9, 16, 33, 57].map((seed) => [seed, 'cannot prime its parameter'] as const),
]);

test('an action has the same steps with its subexpressions bound to names', () => {
  for (let seed = 0; seed < 60; seed++) {
    const { bound, plain } = pairOf(seed);
    const text = `seed ${seed}:\n${Object.values(bound).join('\n')}\n`;
    if (refused.has(seed)) expect(() => stepsOf(bound), text).toThrow(refused.get(seed));
    else expect(stepsOf(bound), text).toEqual(stepsOf(plain));
  }
});
