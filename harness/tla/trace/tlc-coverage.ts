/**
 * The statistics of TLC's `-coverage`: which rows a specification has, and their counts after a
 * search. Every count is TLC's. Where the profile cannot tell what TLC counts, there is no line.
 */
import { type Probe, Profile, type Row } from '../compile/profile.ts';
import type { Program } from '../compile/program.ts';
import type { NamedEntry, SearchPlan } from '../explore/breadth-first.ts';
import { conjuncts, definitionOf } from '../explore/formula-parts.ts';
import type { SearchResult } from '../explore/search-result.ts';
import { StateTable } from '../explore/state-table.ts';
import type { Expr } from '../semantics/ir.ts';
import type { NamedFormula, Specification } from '../specification.ts';
import type { Span } from '../syntax/ast.ts';
import { type ExpressionCount, expressionCounts } from './expression-counts.ts';
import { type Declared, type TlcPart, tlcLocation, tlcParts } from './tlc-actions.ts';

export interface CoverageRow {
  readonly kind: 'variable' | 'initial' | 'action' | 'property' | 'constraint';
  readonly name: string;
  /** The name and the parameters of the definition, or the formula if it has no name. */
  readonly span: Span;
  /** The disjunct that the row is about, if that is not the whole definition. */
  readonly part?: Span;
  /**
   * For a variable, its distinct values. For an action, the distinct states and all states. For a
   * constraint, how often it held and how often it was evaluated. None for a property.
   */
  readonly counts: readonly number[];
  readonly expressions: readonly ExpressionCount[];
}

type Heading = Pick<CoverageRow, 'name' | 'span' | 'part'>;

/** Collects the statistics of one exhaustive search. The specification must have a behaviour. */
export class TlcStatistics {
  /** For the compiler of the search. */
  readonly profile = new Profile();
  private readonly spec: Specification;
  private readonly initial: readonly (readonly [Heading, Row])[];
  private readonly actions: readonly (readonly [Heading, Row])[];
  private formulas: readonly (() => CoverageRow)[] = [];

  constructor(spec: Specification) {
    this.spec = spec;
    this.initial = allConjuncts(spec.init as Expr).map((expr) => [
      headingOfFormula(expr),
      this.profile.addRow([expr]),
    ]);
    const parts = tlcParts(spec);
    // An \E can have an empty set for one argument, and be split for another.
    const split = new Set(parts.flatMap(({ above }) => above));
    // The parts of one expression differ only in their arguments, and share a row.
    const same = new Map<Expr, TlcPart[]>(parts.map(({ expr }) => [expr, []]));
    for (const part of parts) same.get(part.expr)?.push(part);
    this.actions = [...same.values()]
      .map((each) => [each[0] as TlcPart, each.map(({ start }) => start)] as const)
      .sort(([a], [b]) => byPlace(a.action.span, b.action.span))
      .map(([part, starts]) => [
        headingOfPart(part),
        this.profile.addRow(starts.filter((start) => !split.has(start))),
      ]);
  }

  /** Makes the predicates of the plan count their evaluations. */
  watch(plan: SearchPlan): void {
    const { spec } = this;
    const rows = (
      kind: 'property' | 'constraint',
      key: keyof SearchPlan & keyof Specification & `${string}s`,
    ) =>
      spec[key].flatMap((formula, i) =>
        this.watched(kind, formula, plan[key][i] as NamedEntry, plan.program),
      );
    this.formulas = [
      ...rows('property', 'invariants'),
      ...rows('constraint', 'actionConstraints'),
      ...rows('constraint', 'constraints'),
      ...rows('property', 'initialProperties'),
      ...rows('property', 'actionProperties'),
    ];
  }

  /** In TLC's order. Undefined if the counts cover only a part of the search. */
  rows(found: SearchResult): readonly CoverageRow[] | undefined {
    const { profile, spec } = this;
    if (!profile.isWhole) return undefined;
    if (found.initialStates === 0 && (found.violation ?? found.limit) !== undefined) return [];
    const values = distinctValues(found);
    return [
      ...spec.variables.map(({ name, span, index }): CoverageRow => {
        return { kind: 'variable', name, span, counts: [values[index] ?? 0], expressions: [] };
      }),
      ...this.initial.map(([heading, row]): CoverageRow => {
        const generated = profile.count(row.generated);
        const counts = [generated, generated + profile.count(row.rejected)];
        return { kind: 'initial', ...heading, counts, expressions: [] };
      }),
      ...this.actions.map(([heading, row]): CoverageRow => {
        const counts = [profile.count(row.distinct), profile.count(row.generated)];
        const probes: Probe[] = [...row.probes.values()];
        const expressions = probes.flatMap((probe) => expressionCounts(probe, profile));
        return { kind: 'action', ...heading, counts, expressions };
      }),
      ...this.formulas.map((row) => row()),
    ];
  }

  private watched(
    kind: 'property' | 'constraint',
    { name, expr }: NamedFormula,
    { entry }: NamedEntry,
    program: Program,
  ): readonly (() => CoverageRow)[] {
    const { profile } = this;
    // A formula that the configuration does not name itself is a part of a temporal property.
    const isNamed = definitionOf(expr)?.qualifiedName === name;
    // TLC checks a part that is inside a LET as a temporal formula, which has no row.
    if (!isNamed && (expr.kind === 'let' || (expr.kind === 'builtin' && expr.name === "'")))
      return [];
    const asked = profile.counter();
    const held = profile.counter();
    const holds = program.entries[entry] as () => boolean;
    program.entries[entry] = (): boolean => {
      profile.add(asked);
      const result = holds();
      if (result) profile.add(held);
      return result;
    };
    const isBody = isNamed || this.spec.initialProperties.some((each) => each.expr === expr);
    let body = (isBody && definitionOf(expr)?.body()) || expr;
    const isDefinition = isNamed && this.spec.initialProperties.every((each) => each.expr !== expr);
    const heading = isDefinition ? headingOfFormula(expr) : { name: 'Action', span: body.span };
    while (body.kind === 'let') body = body.body;
    const { span } = body;
    return [
      () => {
        const count = profile.count(asked);
        const counts = kind === 'constraint' ? [profile.count(held), count] : [];
        const expressions = count === 0 ? [] : [{ span, count, depth: 0 }];
        return { kind, ...heading, counts, expressions };
      },
    ];
  }
}

/** TLC leaves out the initial states, and estimates what is counted exactly here. */
function distinctValues({ table, initialStates }: SearchResult): readonly number[] {
  const columns = Array.from({ length: table.width }, () => new StateTable(1));
  const code = new Int32Array(1);
  for (let row = initialStates; row < table.size; row++) {
    const chunk = table.chunkOf(row);
    const offset = table.offsetOf(row);
    for (const [i, column] of columns.entries()) {
      code[0] = chunk[offset + i] as number;
      column.add(code);
    }
  }
  return columns.map(({ size }) => size);
}

function allConjuncts(expr: Expr): readonly Expr[] {
  return conjuncts(expr)?.flatMap(allConjuncts) ?? [expr];
}

function byPlace(a: Span, b: Span): number {
  if (a.file !== b.file) return a.file < b.file ? -1 : 1;
  return a.line - b.line || a.column - b.column;
}

function headingOfFormula(expr: Expr): Heading {
  const definition = definitionOf(expr);
  if (definition === undefined || definition.parameters.length > 0)
    return { name: 'Action', span: expr.span };
  return { name: definition.qualifiedName, span: headOf(definition) };
}

function headingOfPart({ action: { name, span }, declared }: TlcPart): Heading {
  if (declared === undefined) return { name, span };
  const isWhole = tlcLocation(declared.body.span) === tlcLocation(span);
  return { name, span: headOf(declared), ...(isWhole ? {} : { part: span }) };
}

/** The left side of a definition. */
function headOf({ name, span, parameters, leading }: Omit<Declared, 'body'>): Span {
  const last = parameters.slice(leading).at(-1)?.span;
  const isCall = /^\w/.test(name);
  const endColumn = last ? last.endColumn + (isCall ? 1 : 0) : span.column + name.length - 1;
  const first = isCall ? span : (parameters[leading]?.span ?? span);
  const column = Math.min(span.column, first.column);
  return { ...span, column, endLine: last?.endLine ?? span.line, endColumn };
}
