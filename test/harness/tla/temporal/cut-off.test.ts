import { describe, expect, it } from 'vitest';
import { run } from '../run.ts';

const counters = `EXTENDS Naturals, TLC
VARIABLE x
Init == x = [p \\in 1..2 |-> 0]
Up(p) == x' = [x EXCEPT ![p] = @ + 1]
Reset == x' = [p \\in 1..2 |-> 0]
Next == Reset \\/ \\E p \\in 1..2 : Up(p)
Safe == Init /\\ [][Next]_x
Each == Safe /\\ \\A p \\in 1..2 : WF_x(Up(p))
Whole == Safe /\\ WF_x(Next)
Strong == Safe /\\ WF_x(Reset) /\\ (x[1] = 0 => SF_x(Up(2)))
Small == \\A p \\in 1..2 : x[p] < 3
SmallStep == x'[2] < 3
First == x[1] < 3
Shallow == TLCGet("level") < 4
Moves == []<>(x[1] + x[2] > 0)
Never == <>(x[1] = 7)`;

function cutOff(config: string, property = 'Moves'): unknown {
  const { verdict, cutOff = [], remarks = [] } = run(counters, `${config}\nPROPERTY ${property}`);
  expect(remarks.filter((remark) => remark.includes('constraint'))).toHaveLength(cutOff.length);
  return [verdict, ...cutOff.map(({ constraint, fairness }) => `${constraint}: ${fairness}`)];
}

describe('a fair action that a constraint cuts off', () => {
  it('is named once, with the constraint, however many instances it has', () => {
    expect(cutOff('SPECIFICATION Each\nCONSTRAINT Small')).toEqual(['ok', 'Small: WF_x(Up(p))']);
  });

  it('is not named if one of its steps is left in every state', () => {
    expect(cutOff('SPECIFICATION Whole\nCONSTRAINT Small')).toEqual(['ok']);
  });

  it('is found under an action constraint, and inside another formula', () => {
    const config = 'SPECIFICATION Strong\nCONSTRAINT First\nACTION_CONSTRAINT SmallStep';
    expect(cutOff(config)).toEqual(['ok', 'SmallStep: SF_x(Up(2))']);
  });

  it('is found under a constraint on the depth', () => {
    expect(cutOff('SPECIFICATION Each\nCONSTRAINT Shallow')).toContain('Shallow: WF_x(Up(p))');
  });

  it('is not named beside a counterexample, which is a behaviour in any case', () => {
    expect(cutOff('SPECIFICATION Each\nCONSTRAINT Small', 'Never')).toEqual(['violation']);
  });
});
