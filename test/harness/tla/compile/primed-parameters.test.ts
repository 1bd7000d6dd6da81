/**
 * Operators that prime what they are given, reached by a name only: of a LET or a parameter. The
 * answers are TLC's.
 */
import { describe, expect, it } from 'vitest';
import { counts, run } from '../run.ts';

const tank = String.raw`EXTENDS Naturals
VARIABLES level, seen
Init == level = 0 /\ seen = 0
Fill == level' = 1 - level
Becomes(v, n) == v' = n
Next(v) == v'
Apply(Op(_), v) == Op(v)
Both(Op(_), v) == Apply(Op, v) /\ Apply(LAMBDA w : Op(w), v)
`;

const config = 'INIT Init NEXT Go INVARIANT Claim';

describe('ENABLED of what an operator says of its parameter', () => {
  const claims: Readonly<Record<string, boolean>> = {
    "LET can(v) == ENABLED (v' = 3) IN can(level)": true,
    "LET can(v) == ENABLED (v' = 3 /\\ level' = 2) IN can(level)": false,
    "Apply(LAMBDA v : ENABLED (v' = 3), level)": true,
    "Apply(LAMBDA v : ENABLED (level' = 3 /\\ v' = 3), level)": true,
    "Apply(LAMBDA v : ENABLED (level' = 3 /\\ UNCHANGED v), level)": false,
    'Apply(LAMBDA v : ENABLED Becomes(v, 3), level)': true,
    "Both(LAMBDA v : ENABLED (v' = 3), level)": true,
    "LET can(v) == ENABLED (v' = 3) IN Both(can, level)": true,
  };

  it.each(Object.entries(claims))('%s: %s', (claim, holds) => {
    const result = run(`${tank}Go == Fill /\\ seen' = 0\nClaim == ${claim}`, config);
    expect(result.exitCode).toBe(holds ? 0 : 12);
  });
});

describe('the next value of a variable that an operator is given', () => {
  const values: readonly string[] = [
    'Apply(Next, level)',
    "Apply(LAMBDA v : v', level)",
    "LET next(v) == v' IN next(level)",
    "LET next(v) == v' IN Apply(next, level)",
    "LET next(v) == LET own(w) == w' IN own(v) IN next(level)",
    "LET next(v) == v'  of(Op(_), v) == Op(v) IN of(next, level)",
    "LET next(v) == v'  of(Op(_), v) == Op(v) IN of(LAMBDA w : next(w), level)",
    'IF Apply(LAMBDA v : Becomes(v, 1), level) THEN 1 ELSE 0',
  ];

  it.each(values)('is that of the step: %s', (value) => {
    const body = `${tank}Go == Fill /\\ seen' = (${value})\nClaim == seen = level`;
    const result = run(body, config);
    expect([result.exitCode, counts(result)]).toEqual([0, '2 3 2']);
  });
});
