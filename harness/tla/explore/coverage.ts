/**
 * Coverage and vacuity of a successful search. An action that was never taken, or an invariant
 * `A => B` whose A was never true, was not tested. Guards are counted by an instrumented program;
 * antecedents are evaluated afterwards on the states found.
 */
import type { Entry } from '../compile/entry.ts';
import { compileProgram, type Program } from '../compile/program.ts';
import { evaluationFailure } from '../diagnostic.ts';
import type { Expr } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { sourceText } from '../source-text.ts';
import type { Specification } from '../specification.ts';
import type { Span } from '../syntax/ast.ts';
import type { SearchResult } from './search-result.ts';
import type { StateTable } from './state-table.ts';
import { isSwitchedOff } from './untaken-actions.ts';

export interface ActionCoverage {
  readonly name: string;
  readonly span: Span;
  /** Steps taken, and steps that led to a state not seen before. */
  readonly taken: number;
  readonly fresh: number;
}

export interface GuardCoverage {
  readonly text: string;
  readonly span: Span;
  readonly asked: number;
  readonly held: number;
}

export interface Coverage {
  readonly actions: readonly ActionCoverage[];
  readonly guards: readonly GuardCoverage[];
  /**
   * Invariants of the form `A => B`, perhaps below quantifiers and conjunctions, whose A was true
   * in no state.
   */
  readonly neverTested: readonly {
    readonly invariant: string;
    readonly antecedent: string;
    readonly span: Span;
  }[];
  /** An action was never taken, or an antecedent was never true. */
  readonly isVacuous: boolean;
}

export function actionCoverage(
  program: Program,
  { taken, fresh }: SearchResult,
): readonly ActionCoverage[] {
  return program.labels.flatMap((label, i): ActionCoverage[] => {
    // Init is a label too, and takes no steps.
    const { name, span } = label;
    return definitionLevel(label) < 2 || (!taken[i] && isSwitchedOff(label))
      ? []
      : [{ name, span, taken: taken[i] ?? 0, fresh: fresh[i] ?? 0 }];
  });
}

export function coverageOf(spec: Specification, program: Program, found: SearchResult): Coverage {
  const { table } = found;
  const textOf = sourceText(spec.texts);
  const actions = actionCoverage(program, found);
  const guards = program
    .guardCounts()
    .map(({ guard, asked, held }) => ({ text: textOf(guard.span), span: guard.span, asked, held }));
  const neverTested = spec.invariants.flatMap(({ name, expr }) => {
    return antecedents(expr)
      .filter((each) => !everTrue(spec, table, each))
      .map(({ antecedent: { span } }) => ({ invariant: name, antecedent: textOf(span), span }));
  });
  return {
    actions,
    guards,
    neverTested,
    isVacuous: neverTested.length > 0 || actions.some((action) => action.taken === 0),
  };
}

/**
 * An antecedent, and a formula that is true if it holds for some values of the enclosing
 * quantifiers.
 */
interface Antecedent {
  readonly antecedent: Expr;
  readonly someTrue: Expr;
}

/**
 * The antecedents of a formula at places where it must hold as a whole: below conjunctions, \A and
 * definitions.
 */
function antecedents(expr: Expr): readonly Antecedent[] {
  switch (expr.kind) {
    case 'and':
      return expr.items.flatMap(antecedents);
    case 'builtin':
      if (expr.name === '/\\') return expr.args.flatMap(antecedents);
      return expr.name === '=>'
        ? [{ antecedent: expr.args[0] as Expr, someTrue: expr.args[0] as Expr }]
        : [];
    case 'quantifier':
      if (expr.quantifier === '\\E') return [];
      return antecedents(expr.body).map(({ antecedent, someTrue }) => ({
        antecedent,
        someTrue: { ...expr, quantifier: '\\E', body: someTrue },
      }));
    case 'let':
      return antecedents(expr.body).map(({ antecedent, someTrue }) => ({
        antecedent,
        someTrue: { ...expr, body: someTrue },
      }));
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if (
        expr.args.length > 0 ||
        'value' in definition ||
        definition.native !== undefined ||
        definition.recursive
      )
        return [];
      return antecedents(definition.body());
    }
    default:
      return [];
  }
}

function everTrue(spec: Specification, table: StateTable, { someTrue }: Antecedent): boolean {
  const entry: Entry = { kind: 'predicate', expr: someTrue, reading: 'next', parameters: [] };
  const program = compileProgram([entry], spec.variables);
  for (let row = 0; row < table.size; row++) {
    program.loadNext(table.chunkOf(row), table.offsetOf(row));
    try {
      if ((program.entries[0] as () => boolean)()) return true;
    } catch (error) {
      // The invariant itself was defined here, so it never reached this element of \A, and the
      // error proves nothing.
      evaluationFailure(error);
    }
  }
  return false;
}
