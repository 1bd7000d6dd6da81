/**
 * `A \cdot B`, which TLC 1.7.4 refuses: the answers are those of an action that says what both
 * steps do.
 */
import { describe, expect, it } from 'vitest';
import { counts, run } from '../run.ts';

const head = `EXTENDS Naturals, TLC
VARIABLES n, log
Init == n = 0 /\\ log = <<>>
Add == n < 6 /\\ n' = n + 1 /\\ log' = <<n>>
Skip == n' \\in {n, n + 2} /\\ n' < 7 /\\ UNCHANGED log
`;

const check = (next: string, more = '', config = ''): ReturnType<typeof run> =>
  run(`${head}Next == ${next}\n${more}`, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);

describe('a composition of two actions', () => {
  it('takes both steps as one', () => {
    const both = check('Add \\cdot Add');
    const written = check("n < 5 /\\ n' = n + 2 /\\ log' = <<n + 1>>");
    expect(counts(both)).toBe(counts(written));
    expect(counts(both)).toBe('4 4 4');
  });

  it('counts a successor for each way, and keeps what the second step leaves', () => {
    const both = check('Add \\cdot Skip');
    const written = check("n < 6 /\\ n' \\in {n + 1, n + 3} /\\ n' < 7 /\\ log' = <<n>>");
    expect(counts(both)).toBe(counts(written));
  });

  it('stands beside other conjuncts and inside another', () => {
    expect(counts(check("n < 2 /\\ (Add \\cdot (Add \\cdot Add)) /\\ n' # 4"))).toBe('2 2 2');
    expect(counts(check("n' = n + 2 /\\ (Add \\cdot Add)"))).toBe('4 4 4');
  });

  it('is enabled where both steps can be taken', () => {
    const more =
      'Two == ENABLED (Add \\cdot Add) <=> n < 5\nOnce == ENABLED (Add \\cdot Add) <=> n < 6';
    expect(check('Add', more, 'INVARIANT Two').verdict).toBe('ok');
    expect(check('Add', more, 'INVARIANT Once').verdict).toBe('violation');
  });

  it('is judged on steps that are there', () => {
    const more = 'Twice == [][Add \\cdot Add]_n\nThrice == [][Add \\cdot (Add \\cdot Add)]_n';
    expect(check('Add \\cdot Add', more, 'PROPERTY Twice').verdict).toBe('ok');
    expect(check('Add \\cdot Add', more, 'PROPERTY Thrice').verdict).toBe('violation');
  });

  it('takes both steps in an instance, and fails where expressions stand for its variables', () => {
    const pair = String.raw`EXTENDS Naturals
VARIABLES m, notes
Up == m < 6 /\ m' = m + 1 /\ notes' = <<m>>
Twice == Up \cdot Up
Can == ENABLED Twice <=> m < 5
Steps == [][Twice]_m`;
    const exits = (instance: string): number[] => {
      const more = `P == INSTANCE Pair WITH m <- ${instance}, notes <- log\nCan == P!Can\nSteps == P!Steps`;
      const exitOf = (config: string): number =>
        run(
          `${head}Next == Add \\cdot Add\n${more}`,
          `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`,
          { Pair: pair },
        ).exitCode;
      return [exitOf('INVARIANT Can'), exitOf('PROPERTY Steps')];
    };
    expect(exits('n')).toEqual([0, 0]);
    expect(exits('n + 0')).toEqual([75, 75]);
  });

  it('can be asked for, as later versions of TLC have it', () => {
    const more = 'ASSUME TLCGet("-Dtlc2.tool.impl.Tool.cdot") = "true"';
    expect(check('Add', more).verdict).toBe('ok');
  });
});
