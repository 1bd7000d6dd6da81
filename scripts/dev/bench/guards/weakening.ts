/** A weakened guard or comparison, and the rules for comparisons that both languages share. */
import type { Edit } from '../../../../harness/conformance/mutants/automatic/edit.ts';

export interface Weakening extends Edit {
  /** `dropped`: the guard becomes a constant. `operand`: a minimum or maximum loses an operand. */
  readonly operator: 'dropped' | 'comparison' | 'operand';
  /** Expressions of the code that must have a type, or else the change makes no sense. */
  readonly needs?: { readonly type: 'number' | 'boolean'; readonly operands: readonly string[] };
  /** Set for a guard that only adds steps to its action, so that the code still conforms. */
  readonly onlyAddsSteps?: boolean;
}

/**
 * The value that a weaker condition has more often. It is false under a negation, and in the
 * condition of an early return.
 */
export type Towards = boolean;

/** A comparison, cut at its sign. The three texts together are its source text. */
export interface Comparison {
  readonly left: string;
  readonly sign: string;
  readonly right: string;
}

type Rule = readonly (string | 'left + 1' | 'right + 1')[];

/** For each sign, the changes that make it true more often, and those that make it false. */
const rules: Readonly<Record<string, readonly [Rule, Rule]>> = {
  '<': [['<='], ['left + 1']],
  '>': [['>='], ['right + 1']],
  '<=': [['right + 1'], ['<']],
  '>=': [['left + 1'], ['>']],
  '=': [['<=', '>='], []],
  '===': [['<=', '>='], []],
  '#': [[], ['<', '>']],
  '!==': [[], ['<', '>']],
};

const synonyms: Readonly<Record<string, string>> = {
  '=<': '<=',
  '\\leq': '<=',
  '\\geq': '>=',
  '/=': '#',
};

/** The nearest weaker comparisons. There are none if the sign is not that of a comparison. */
export function weakerComparisons(
  { left, sign, right }: Comparison,
  towards: Towards,
): readonly Pick<Weakening, 'operator' | 'replacement' | 'needs'>[] {
  const known = synonyms[sign] ?? sign;
  const changes = rules[known]?.[towards ? 0 : 1] ?? [];
  const isOrdered = /[<>]/.test(known);
  return changes.map((change) => {
    const shifted = {
      'left + 1': `${plusOne(left)} ${sign}${right}`,
      'right + 1': `${left}${sign} ${plusOne(right)}`,
    }[change];
    return {
      operator: 'comparison',
      replacement: shifted ?? `${left}${change}${right}`,
      ...((shifted !== undefined || !isOrdered) && {
        needs: { type: 'number', operands: [left, right] },
      }),
    };
  });
}

/** TLA+ does not allow `%` beside `+` without parentheses. */
function plusOne(operand: string): string {
  return operand.includes('%') ? `(${operand.trim()}) + 1` : `${operand.trim()} + 1`;
}
