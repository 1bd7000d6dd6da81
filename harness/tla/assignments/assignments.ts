/**
 * Finds mistakes in a next-state relation without a search, so also in the branches that a small
 * model never reaches:
 *
 * - a branch gives a variable no value, perhaps because a prime is missing (TLA501); - a branch
 * changes a variable, and also lists it as UNCHANGED (TLA502).
 *
 * The results are warnings, because TLC accepts such a relation. second-reading.ts withdraws an
 * `ok`.
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { Expr, Variable } from '../semantics/ir.ts';
import type { Span } from '../syntax/ast.ts';
import { Scanner } from './scan.ts';
import type { Branch } from './summary.ts';
import { TooLarge } from './unfold.ts';

/** A warning, whose `message` names the action and the variables, and whose `hint` says more. */
export interface AssignmentMistake extends Diagnostic {
  readonly action: string;
  readonly variables: readonly string[];
  readonly hint: string;
}

interface Relation {
  readonly next: Expr | undefined;
  readonly variables: readonly Variable[];
}

interface Options {
  /**
   * The module's file, if no configuration says that the relation is searched. The relation may
   * then leave variables open on purpose, in two ways that are not reported:
   *
   * - it describes a component, and never primes the variables that it imports;
   * - it is abstract, and constrains the next state by formulas such as `Len(log') > Len(log)`.
   */
  readonly presumedIn?: string;
}

/** The mistakes of a specification's `Next`, in the order of their positions. */
export function assignmentMistakes(
  { next, variables }: Relation,
  { presumedIn }: Options = {},
): AssignmentMistake[] {
  if (next === undefined) return [];
  try {
    const scanner = new Scanner(variables, presumedIn !== undefined);
    const whole = scanner.scan(next);
    const required = variables.filter(
      (variable) =>
        whole.primed.has(variable) || variable.span.file === (presumedIn ?? variable.span.file),
    );
    const gaps = required.flatMap((variable) =>
      whole.isDead ? [] : whole.gaps(variable).map((branch) => ({ variable, branch })),
    );
    return [
      ...grouped(gaps, ({ branch }) => keyOf(branch.span)).map(describeGap),
      ...grouped(scanner.conflicts, ({ unchanged }) => keyOf(unchanged.span)).map(describeConflict),
    ].sort((a, b) => a.span.line - b.span.line || a.span.column - b.span.column);
  } catch (error) {
    // A relation that is too large or too deep for this analysis can still be searched.
    if (error instanceof TooLarge || error instanceof RangeError) return [];
    throw error;
  }
}

const remarksMax = 10;

/** The same mistakes as lines for the result of a check. */
export function remarksOnAssignments(relation: Relation): string[] {
  const mistakes = assignmentMistakes(relation);
  const remarks = mistakes
    .slice(0, remarksMax)
    .map(({ message, span, hint }) => `${message} (${keyOf(span)}): ${hint}`);
  const more = mistakes.length - remarks.length;
  return more === 0 ? remarks : [...remarks, `there are ${more} more mistakes in assignments`];
}

type Group<Item> = readonly [Item, ...Item[]];

function keyOf({ file, line, column }: Span): string {
  return `${file}:${line}:${column}`;
}

function grouped<Item>(items: readonly Item[], key: (item: Item) => string): Group<Item>[] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(key(item));
    if (group === undefined) groups.set(key(item), [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

function namesOf(group: readonly { readonly variable: Variable }[]): string[] {
  return [...new Set(group.map(({ variable }) => variable.name))];
}

function describeGap(group: Group<{ variable: Variable; branch: Branch }>): AssignmentMistake {
  const { action, span, isWhole, tests } = group[0].branch;
  const variables = namesOf(group);
  const pronoun = variables.length === 1 ? 'it' : 'them';
  const tested = group.find(({ variable }) => tests?.has(variable))?.variable;
  const prime =
    tested && `; or does ${tested.name} in line ${tests?.get(tested)?.line} lack a prime?`;
  return {
    code: 'TLA501',
    message: `${isWhole ? '' : 'a branch of '}${action} gives no value to ${variables.join(', ')}`,
    hint: `assign ${pronoun}, or add ${pronoun} to UNCHANGED${prime ?? ''}`,
    span,
    action,
    variables,
  };
}

function describeConflict(group: Group<Scanner['conflicts'][number]>): AssignmentMistake {
  const { action, change, unchanged, variable } = group[0];
  const variables = namesOf(group);
  const pronoun = variables.length === 1 ? 'it' : 'them';
  const { span } = unchanged;
  const where = change.span.file === span.file ? `line ${change.span.line}` : keyOf(change.span);
  return {
    code: 'TLA502',
    message: `${action} changes ${variables.join(', ')}, but also lists ${pronoun} as UNCHANGED`,
    hint: `the step is impossible whenever ${where} gives ${variable.name} a new value`,
    span,
    action,
    variables,
  };
}
