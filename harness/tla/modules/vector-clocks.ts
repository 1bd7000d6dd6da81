/**
 * The community module VectorClocks: clocks are functions to natural numbers, and a node that is
 * not in a clock counts as 0.
 */
import { asFunction } from '../values/functions.ts';
import { argumentAt, imagesOf, type Value } from '../values/value.ts';
import { higherOrder, type NativeModule, type Operator, wrongArgument } from './native.ts';
import { sequenceItems, sequenceOf } from './sequences.ts';

type Clock = ReadonlyMap<Value, number>;

function clockOf(value: Value, operator: string): Clock {
  const f = asFunction(value);
  if (f === undefined)
    throw wrongArgument('second argument', operator, 'an operator that returns a clock', value);
  return new Map(
    imagesOf(f).map((ticks, i) => {
      if (typeof ticks !== 'number' || ticks < 0)
        throw wrongArgument('second argument', operator, 'a clock of natural numbers', ticks);
      return [argumentAt(f, i), ticks];
    }),
  );
}

/** Is `a` at most `b` everywhere? */
function isBelow(a: Clock, b: Clock): boolean {
  for (const [node, ticks] of a) if (ticks > (b.get(node) ?? 0)) return false;
  return true;
}

/** No entry is at or before an earlier one. */
function isCausalOrder(log: Value, clock: Operator): boolean {
  const clocks = sequenceItems(log, 'IsCausalOrder').map((entry) =>
    clockOf(clock(entry), 'IsCausalOrder'),
  );
  return clocks.every((later, i) =>
    clocks.slice(0, i).every((earlier) => !isBelow(later, earlier)),
  );
}

/**
 * The log in a causal order; the published definition leaves open which one. An entry that happened
 * before another has the smaller sum of ticks, so sorting by that sum is enough.
 */
function causalOrder(log: Value, clock: Operator): Value {
  const entries = sequenceItems(log, 'CausalOrder').map((entry) => {
    const ticks = [...clockOf(clock(entry), 'CausalOrder').values()];
    return { entry, sum: ticks.reduce((a, b) => a + b, 0) };
  });
  return sequenceOf(entries.sort((a, b) => a.sum - b.sum).map(({ entry }) => entry));
}

export const vectorClocks: NativeModule = {
  name: 'VectorClocks',
  extends: ['Naturals', 'Sequences', 'Functions'],
  operators: {
    IsCausalOrder: higherOrder([0, 1], isCausalOrder),
    CausalOrder: higherOrder([0, 1, 1, 1], causalOrder),
  },
};
