/**
 * What a LET defines, used or not, with a prime or a temporal operator in it, changes no answer.
 * TLC's exit codes.
 */
import { describe, expect, it } from 'vitest';
import { counts, run } from '../run.ts';

/** A lamp that is switched on and stays on; `moves` is how often it was touched, at most twice. */
const lamp = String.raw`EXTENDS Naturals
VARIABLES lit, moves
all == <<lit, moves>>
Init == lit = FALSE /\ moves = 0
Switch == moves < 2 /\ lit' = TRUE /\ moves' = moves + 1
Spec == Init /\ [][Switch]_all /\ WF_all(Switch)
`;

const unused: Readonly<Record<string, string>> = {
  'an action': "touched == moves' # moves",
  'an action with a parameter': "touched(n) == moves' = n",
  'a temporal formula': 'later == <>lit',
  'a temporal formula with a parameter': 'later(n) == <>(moves = n)',
  'a LET with an action': "inner == LET next == moves' IN next = 1",
};

/** A formula about one state, and whether it always holds. */
const formulas: Readonly<Record<string, boolean>> = {
  'moves < 3': true,
  'moves < 2': false,
};

/** What is around the LET; the formula is TRUE exactly if it was. */
const places: readonly ((definition: string, formula: string) => string)[] = [
  (definition, formula) => `LET ${definition} IN ${formula}`,
  (definition, formula) => `IF moves = 9 THEN FALSE ELSE LET ${definition} IN ${formula}`,
  (definition, formula) => `CASE moves = 9 -> FALSE [] OTHER -> LET ${definition} IN ${formula}`,
  (definition, formula) => String.raw`\A m \in {1} : LET ${definition} IN ${formula}`,
  (definition, formula) => `LET first == 1 IN LET ${definition} IN ${formula}`,
  (definition, formula) => `LET whole == LET ${definition} IN ${formula} IN whole`,
];

describe.each(Object.entries(unused))('%s that nobody uses', (_, definition) => {
  const cases = places.flatMap((place) =>
    Object.entries(formulas).map(
      ([formula, holds]) => [place(definition, formula), holds] as const,
    ),
  );

  it.each(cases)('is nothing to INVARIANT %s', (formula, holds) => {
    const result = run(
      `${lamp}P == ${formula}`,
      'SPECIFICATION Spec INVARIANT P CHECK_DEADLOCK FALSE',
    );
    expect(result.exitCode).toBe(holds ? 0 : 12);
  });

  it.each(Object.entries(formulas))('is nothing to PROPERTY, around []: %s', (formula, holds) => {
    const body = `${lamp}P == LET ${definition} IN [](${formula})`;
    const result = run(body, 'SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE');
    expect(result.exitCode).toBe(holds ? 0 : 13);
    if (!holds) expect(result.trace).toHaveLength(3);
  });

  it.each([
    ['INIT', `P == LET ${definition} IN Init`, 'INIT P NEXT Switch', '3 3 3'],
    ['NEXT', `P == LET ${definition} IN Switch`, 'INIT Init NEXT P', '3 3 3'],
    ['VIEW', `P == LET ${definition} IN lit`, 'INIT Init NEXT Switch VIEW P', '2 3 2'],
    [
      'CONSTRAINT',
      `P == LET ${definition} IN moves < 2`,
      'INIT Init NEXT Switch CONSTRAINT P',
      '2 3 2',
    ],
    [
      'ACTION_CONSTRAINT',
      `P == LET ${definition} IN moves < 1`,
      'INIT Init NEXT Switch ACTION_CONSTRAINT P',
      '2 3 2',
    ],
    [
      'SPECIFICATION',
      String.raw`P == Init /\ [][Switch]_all /\ LET ${definition} IN WF_all(Switch)`,
      'SPECIFICATION P',
      '3 3 3',
    ],
  ])('is nothing to %s', (_section, text, config, expected) => {
    expect(counts(run(`${lamp}${text}`, `${config} CHECK_DEADLOCK FALSE`))).toBe(expected);
  });
});

describe('what a LET defines is what its name says', () => {
  const answers: readonly [property: string, exitCode: number][] = [
    ['LET later == <>lit IN later', 0],
    ['LET later == <>(moves = 3) IN later', 13],
    ['LET later(n) == <>(moves = n) IN later(2)', 0],
    ['LET later(n) == <>(moves = n) IN later(3)', 13],
    ['LET on == lit IN []<>on', 0],
    ['LET on == lit IN []on', 13],
    [String.raw`LET bounded == moves \in 0..2  later == <>lit IN []bounded /\ later`, 0],
    [String.raw`LET bounded == moves \in 0..1  later == <>lit IN []bounded /\ later`, 13],
    ["LET up == moves' = moves + 1 IN [](moves < 2 => ENABLED up)", 0],
    ["LET up == moves' = moves + 1 /\\ moves < 1 IN [](moves < 2 => ENABLED up)", 13],
    ["LET up == moves' = moves + 1 IN [][up]_all", 0],
    ["LET up == moves' = moves + 2 IN [][up]_all", 13],
    ['LET fair == WF_all(Switch) IN fair', 0],
    [String.raw`LET whole == Init /\ [][Switch]_all IN whole`, 0],
    [String.raw`LET whole == lit /\ [][Switch]_all IN whole`, 13],
  ];

  it.each(answers)('%s: %d', (property, exitCode) => {
    const config = 'SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE';
    expect(run(`${lamp}P == ${property}`, config).exitCode).toBe(exitCode);
  });

  it('in an instance too, whose variables are expressions here', () => {
    const seen = `EXTENDS Naturals
VARIABLE n
Up == LET by(k) == n' = n + k IN by(1)
Rises == LET up == Up  later == <>(n = 2) IN [](n < 2 => ENABLED up)
Even == LET up == Up IN [](n # 1)`;
    const body = `${lamp}S == INSTANCE Seen WITH n <- moves + 0
Rises == S!Rises
Even == S!Even`;
    const exitOf = (property: string): number =>
      run(body, `SPECIFICATION Spec PROPERTY ${property} CHECK_DEADLOCK FALSE`, { Seen: seen })
        .exitCode;
    expect([exitOf('Rises'), exitOf('Even')]).toEqual([0, 13]);
  });

  it('within the constraints, as TLC judges it: a state outside breaks nothing', () => {
    const body = `${lamp}P == LET low == moves < 2 IN []low\nFew == moves < 2`;
    const config = 'INIT Init NEXT Switch PROPERTY P CONSTRAINT Few CHECK_DEADLOCK FALSE';
    expect(run(body, config).exitCode).toBe(0);
  });
});

describe('an argument that its operator does not use', () => {
  it.each([
    ['of a definition', "First(a, b) == a\nP == First(moves < 3, moves' = 1)"],
    ['of a LET', 'P == LET first(a, b) == a IN first(moves < 3, <>lit)'],
  ])('may be anything: %s', (_, text) => {
    const config = 'SPECIFICATION Spec INVARIANT P CHECK_DEADLOCK FALSE';
    expect(run(`${lamp}${text}`, config).exitCode).toBe(0);
  });
});
