/**
 * Takes an action conjunct by conjunct, as the search does, and tells where each attempt ends. Each
 * disjunct and each witness of \E starts an attempt of its own. An attempt goes past a construct
 * that it cannot follow, such as a recursive action, and then blames no guard on the next state.
 */
import { angled, boxed } from '../compile/steps.ts';
import type { Expr } from '../semantics/ir.ts';
import { levelAt } from '../temporal/level-at.ts';
import { codeOf } from '../values/intern.ts';
import { Tag, type Value } from '../values/value.ts';
import {
  conjuncts,
  disjuncts,
  elementsAt,
  unfolded,
  variableAt,
  witnesses,
} from './formula-parts.ts';
import { evaluate, type Located, type Place, type Scene } from './place.ts';

export interface Attempt {
  /** Its `after` is the next state so far. A variable that is not assigned has its old value. */
  readonly scene: Scene;
  readonly assigned: ReadonlySet<number>;
  /** Whether a construct was passed over that may assign variables. */
  readonly isVague: boolean;
  /** The conjunctions around the point that was reached, outermost first, and the conjunct. */
  readonly position: readonly { readonly of: Expr; readonly index: number }[];
  /** The number of guards and assignments that held before the first false guard. */
  readonly passed: number;
  /** How many of them read the current line of a log. */
  readonly matched: number;
  /** The last disjunct that was chosen before a guard read the line. */
  readonly branch?: Located;
  /** The first false guard. Absent if the attempt reached the end of the action. */
  readonly failure?: Located & Pick<Attempt, 'scene' | 'position'>;
  /** Whether a false guard, the first or a later one, reads the line and nothing of the state. */
  readonly isForOtherLine: boolean;
  /** The number of guards after the false one that read the line and hold. */
  readonly matchedLater: number;
}

/** Tells whether a guard reads the line of a log, and if so, whether it reads the state too. */
export type LineReader = (guard: Located) => 'line' | 'both' | undefined;

export interface AttemptOptions {
  readonly reads?: LineReader | undefined;
  /** The number of formulas that may still be visited. After that, no more branches are tried. */
  readonly budget: { left: number };
}

type Then = (attempt: Attempt) => void;

/** A larger \A over actions is passed over, because each element deepens the call stack. */
const unrolledMax = 50;

/**
 * Calls `onEnd` with each attempt at the conjunction of `parts`, which `whole` identifies.
 * `scene.before` is the state in which the step starts.
 */
export function tryAction(
  { whole, parts }: { readonly whole: Expr; readonly parts: readonly Located[] },
  scene: Scene,
  options: AttemptOptions,
  onEnd: Then,
): void {
  const counts = { passed: 0, matched: 0, matchedLater: 0 };
  const flags = { isVague: false, isForOtherLine: false };
  const begun = { ...counts, ...flags, scene, assigned: new Set<number>(), position: [] };
  new Walk(options, onEnd).conjunction(whole, parts, begun, onEnd);
}

/** Positive if `a` got further than `b`. */
export function compareAttempts(a: Attempt, b: Attempt): number {
  const fits = ({ isForOtherLine, matched, matchedLater }: Attempt): number =>
    Number(!isForOtherLine && matched + matchedLater > 0);
  const succeeds = ({ failure }: Attempt): number => Number(failure === undefined);
  return (
    fits(a) - fits(b) ||
    succeeds(a) - succeeds(b) ||
    compareConjuncts(a.failure?.position ?? [], b.failure?.position ?? []) ||
    a.matched - b.matched ||
    a.passed - b.passed ||
    a.matchedLater - b.matchedLater
  );
}

/** Zero unless the two stopped at different conjuncts of one conjunction. */
function compareConjuncts(a: Attempt['position'], b: Attempt['position']): number {
  for (const [i, { of, index }] of a.entries()) {
    const other = b[i];
    if (other?.of !== of) break;
    if (other.index !== index) return index - other.index;
  }
  return 0;
}

class Walk {
  private readonly options: AttemptOptions;
  private readonly onEnd: Then;

  constructor(options: AttemptOptions, onEnd: Then) {
    this.options = options;
    this.onEnd = onEnd;
  }

  private formula(at: Located, attempt: Attempt, then: Then): void {
    this.options.budget.left--;
    const { expr, place } = at;
    const items = conjuncts(expr)?.map((item) => ({ expr: item, place }));
    const inner = items ? undefined : (unfolded(at, attempt.scene) ?? this.chosen(at, attempt));
    if (items !== undefined) this.conjunction(expr, items, attempt, then);
    else if (inner !== undefined) this.formula(inner, attempt, then);
    else if (levelAt(expr, place.around) <= 1) this.predicate(at, attempt, then);
    else if (attempt.failure !== undefined) then(attempt);
    else this.action(at, attempt, then);
  }

  conjunction(of: Expr, items: readonly Located[], outer: Attempt, then: Then): void {
    const from = (index: number, attempt: Attempt): void => {
      const item = items[index];
      if (item === undefined) return then({ ...attempt, position: outer.position });
      const position = [...outer.position, { of, index }];
      this.formula(item, { ...attempt, position }, (next) => from(index + 1, next));
    };
    from(0, outer);
  }

  /** The part of a formula that decides it in this state, such as a branch of an IF. */
  private chosen({ expr, place }: Located, { scene }: Attempt): Located | undefined {
    const value = (part: Expr): Value | undefined => evaluate(part, place, scene).value;
    const here = (part: Expr | undefined): Located | undefined => part && { expr: part, place };
    if (expr.kind === 'if') {
      const condition = value(expr.condition);
      return condition === undefined ? undefined : here(condition ? expr.then : expr.else);
    }
    if (expr.kind === 'case')
      return here(expr.arms.find(({ guard }) => value(guard) === true)?.value ?? expr.other);
    if (expr.kind === 'boxAction') return here(boxed(expr.action, expr.subscript, expr));
    if (expr.kind === 'angleAction') return here(angled(expr.action, expr.subscript, expr));
    if (expr.kind !== 'builtin') return undefined;
    const [first, second] = expr.args as readonly [Expr, Expr];
    if (expr.name === "'") return { expr: first, place: { ...place, reading: 'next' } };
    if (expr.name !== '=>') return undefined;
    const premise = value(first);
    if (premise === false) return here({ kind: 'value', value: true, span: expr.span });
    return premise === true ? here(second) : undefined;
  }

  /** A formula about one state. Its alternatives are tried only to see which fails last. */
  private predicate(at: Located, attempt: Attempt, then: Then): void {
    const { expr, place } = at;
    if (place.reading === 'next' && (attempt.isVague || attempt.failure !== undefined))
      return then(attempt);
    const { value } = evaluate(expr, place, attempt.scene);
    if (value === true) return then(this.passed(at, attempt));
    if (attempt.failure !== undefined && value === undefined) return then(attempt);
    const options = attempt.failure === undefined ? this.alternatives(at, attempt) : undefined;
    if (options === undefined || options.length === 0) this.fail(at, attempt, then);
    else this.each(options, (option) => this.formula(option, attempt, then));
  }

  private alternatives({ expr, place }: Located, { scene }: Attempt): Located[] | undefined {
    if (expr.kind !== 'quantifier') return disjuncts(expr)?.map((item) => ({ expr: item, place }));
    if (expr.quantifier !== '\\E') return undefined;
    return witnesses(expr, place, scene)?.map((inner) => ({ expr: expr.body, place: inner }));
  }

  private each<Option>(options: readonly Option[], follow: (option: Option) => void): void {
    for (const [i, option] of options.entries())
      if (i === 0 || this.options.budget.left > 0) follow(option);
  }

  private action(at: Located, attempt: Attempt, then: Then): void {
    const { expr, place } = at;
    const options = this.alternatives(at, attempt);
    if (options?.length === 0) return this.fail(at, attempt, then);
    if (options !== undefined) {
      const names = attempt.matched === 0 && expr.kind !== 'quantifier';
      return this.each(options, (branch) =>
        this.formula(branch, names ? { ...attempt, branch } : attempt, then),
      );
    }
    if (expr.kind === 'builtin') return this.builtin(expr, place, attempt, then);
    const all = expr.kind === 'quantifier' ? witnesses(expr, place, attempt.scene) : undefined;
    if (expr.kind !== 'quantifier' || all === undefined || all.length > unrolledMax)
      return then({ ...attempt, isVague: true });
    const items = all.map((inner) => ({ expr: expr.body, place: inner }));
    this.conjunction(expr, items, attempt, then);
  }

  private builtin(
    expr: Extract<Expr, { kind: 'builtin' }>,
    place: Place,
    attempt: Attempt,
    then: Then,
  ): void {
    const at = { expr, place };
    const { scene } = attempt;
    const [left, right] = expr.args.map((arg) => ({ expr: arg, place })) as [Located, Located];
    if (expr.name === '\\cdot') return this.composition(left, right, attempt, then);
    if (expr.name === 'UNCHANGED') return this.guard(at, keeping(left, attempt), then);
    const target = variableAt(left, scene, 'next');
    if (target === undefined || attempt.assigned.has(target)) return this.guard(at, attempt, then);
    const values = this.valuesFor(expr.name, right, scene);
    if (values === undefined) return then({ ...attempt, isVague: true });
    if (values.length === 0) return this.fail(at, attempt, then);
    const assigned = new Set([...attempt.assigned, target]);
    this.each(values, (value) => {
      this.options.budget.left--;
      const after = scene.after.with(target, codeOf(value));
      then({ ...attempt, scene: { ...scene, after }, assigned, passed: attempt.passed + 1 });
    });
  }

  /** What `v' = right` or `v' \in right` may assign. */
  private valuesFor(operator: string, right: Located, scene: Scene): readonly Value[] | undefined {
    if (operator === '\\in') return elementsAt(right, scene);
    const value = operator === '=' ? evaluate(right.expr, right.place, scene).value : undefined;
    const isLazy = typeof value === 'object' && value.tag === Tag.lazySet;
    return value === undefined || isLazy ? undefined : [value];
  }

  /** The second action starts where the first ends, and must agree with earlier assignments. */
  private composition(first: Located, second: Located, outer: Attempt, then: Then): void {
    const { scene, assigned } = outer;
    const start = { ...scene, after: scene.before ?? scene.after };
    this.formula(first, { ...outer, scene: start, assigned: new Set() }, (middle) => {
      if (middle.failure !== undefined || middle.isVague) return then(middle);
      const before = middle.scene.after;
      const after = before.map((code, i) => (assigned.has(i) ? (scene.after[i] as number) : code));
      this.formula(second, { ...middle, scene: { ...scene, before, after }, assigned }, (end) =>
        then({ ...end, scene: { ...scene, after: end.scene.after } }),
      );
    });
  }

  /** A guard that reads the next state. */
  private guard(at: Located, attempt: Attempt, then: Then): void {
    const value = attempt.isVague ? undefined : evaluate(at.expr, at.place, attempt.scene).value;
    if (value === false) this.fail(at, attempt, then);
    else then(value === true ? this.passed(at, attempt) : { ...attempt, isVague: true });
  }

  private passed(guard: Located, attempt: Attempt): Attempt {
    const match = this.options.reads?.(guard) === undefined ? 0 : 1;
    if (attempt.failure !== undefined)
      return { ...attempt, matchedLater: attempt.matchedLater + match };
    return { ...attempt, passed: attempt.passed + 1, matched: attempt.matched + match };
  }

  /** With a log, the later guards still tell how well the action fits the line. */
  private fail(guard: Located, attempt: Attempt, then: Then): void {
    const { reads } = this.options;
    const { scene, position, failure = { ...guard, scene, position } } = attempt;
    const isForOtherLine = reads?.(guard) === 'line';
    const failed = { ...attempt, failure, isForOtherLine };
    if (reads === undefined || isForOtherLine) this.onEnd(failed);
    else then(failed);
  }
}

/** Marks the variables of `UNCHANGED at` as assigned. They already have their old values. */
function keeping(at: Located, attempt: Attempt): Attempt {
  const variable = variableAt(at, attempt.scene, 'current');
  if (variable !== undefined)
    return { ...attempt, assigned: new Set([...attempt.assigned, variable]) };
  const { expr, place } = at;
  if (expr.kind === 'tuple')
    return expr.items.reduce((kept, item) => keeping({ expr: item, place }, kept), attempt);
  const inner = unfolded(at, attempt.scene);
  return inner === undefined ? attempt : keeping(inner, attempt);
}
