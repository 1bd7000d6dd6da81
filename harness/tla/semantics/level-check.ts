/**
 * SANY's level checking (Specifying Systems, 17.2, with the tools' own constraints on parameters):
 * no double prime, no action where a state predicate is required, no temporal formula inside a
 * value. It checks the modules as written, before configuration overrides. levels.ts computes the
 * levels after overrides.
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { Span } from '../syntax/ast.ts';
import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type LetDefinition,
  type Level,
  type Local,
} from './ir.ts';
import { noLocals, unionOf } from './local-sets.ts';
import { parts } from './walk.ts';

/** A WITH substitution, and the maximum level allowed for it. */
export interface Substitution {
  readonly name: string;
  readonly module: string;
  readonly value: Argument;
  readonly max: Level;
  readonly span: Span;
}

export interface LevelInput {
  readonly definitions: readonly Definition[];
  readonly assumptions: readonly { readonly body: Expr; readonly span: Span }[];
  readonly substitutions: readonly Substitution[];
}

/** The level errors of a resolved module, at most one per position. */
export function checkLevels({ definitions, assumptions, substitutions }: LevelInput): Diagnostic[] {
  const checker = new LevelChecker();
  // Substitutions come first, because they limit the arguments of a parametrised instance.
  for (const { name, module, value, max, span } of substitutions) {
    const what = max === 0 ? 'a constant expression' : 'a state-level expression';
    checker.limit(
      checker.argument(value),
      max,
      span,
      `the expression substituted for ${name} of module ${module} must be ${what}`,
    );
  }
  for (const definition of definitions)
    if (definition.native === undefined) checker.summary(definition);
  for (const { body, span } of assumptions) {
    if (checker.measure(body).level > 0)
      checker.report('an assumption must be a constant-level formula', span);
  }
  return checker.diagnostics;
}

/**
 * The level of an expression, its parameters counted as constants, and which of them would raise
 * it.
 */
interface Measure {
  readonly level: Level;
  readonly raises: ReadonlySet<Local>;
  /**
   * Set if it calls an operator whose level is still being computed. SANY assumes nothing about
   * such an operator.
   */
  readonly unfinished: boolean;
}

/** What an operator does with its arguments. */
interface Summary extends Measure {
  readonly parameters: readonly Local[];
}

const constant: Measure = { level: 0, raises: noLocals, unfinished: false };
const unfinished: Measure = { level: 0, raises: noLocals, unfinished: true };

const logical = new Set(['/\\', '\\/', '=>', '<=>', '~']);

class LevelChecker {
  readonly diagnostics: Diagnostic[] = [];
  private readonly reported = new Set<Span>();
  private readonly summaries = new Map<Definition, Summary>();
  private readonly running = new Map<Definition, number>();
  private earliest = Number.POSITIVE_INFINITY;
  private readonly lets = new Map<Local, Summary>();
  /** The maximum level of the argument for each parameter. */
  private readonly limits = new Map<Local, Level>();
  /** For each operator parameter, the levels of the arguments that it is applied to. */
  private readonly demands = new Map<Local, Level[]>();

  report(message: string, span: Span): void {
    if (this.reported.has(span)) return;
    this.reported.add(span);
    this.diagnostics.push({ code: 'TLA310', message, span });
  }

  /** As in levels.ts, only the definition at which a cycle was entered gets a final result. */
  summary(definition: Definition): Summary | undefined {
    const known = this.summaries.get(definition);
    if (known !== undefined) return known;
    const begun = this.running.get(definition);
    if (begun !== undefined) {
      this.earliest = Math.min(this.earliest, begun);
      return undefined;
    }
    const began = this.running.size;
    const outside = this.earliest;
    this.earliest = Number.POSITIVE_INFINITY;
    this.running.set(definition, began);
    const { parameters } = definition;
    const summary: Summary = { ...this.measure(definition.body()), unfinished: false, parameters };
    this.running.delete(definition);
    if (definition.recursive)
      this.refusePrimed(definition.name, parameters.slice(definition.leading), definition.span);
    if (this.earliest >= began) {
      this.summaries.set(definition, summary);
      this.earliest = outside;
    } else this.earliest = Math.min(this.earliest, outside);
    return summary;
  }

  measure(expr: Expr): Measure {
    switch (expr.kind) {
      case 'value':
        return constant;
      case 'local':
        return (
          this.lets.get(expr.local) ?? {
            level: 0,
            raises: new Set([expr.local]),
            unfinished: false,
          }
        );
      case 'variable':
        return { level: 1, raises: noLocals, unfinished: false };
      case 'constant':
        return this.all(expr.args.map((argument) => this.argument(argument)));
      case 'call':
        return this.call(expr);
      case 'callLocal':
        return this.callLocal(expr);
      case 'builtin':
        return this.builtin(expr);
      case 'and':
      case 'or':
        return this.junction(expr.items, expr.span);
      case 'quantifier':
        return this.quantifier(expr);
      case 'boxAction':
      case 'angleAction':
        this.atMost(expr.action, 2, expr.span);
        this.atMost(expr.subscript, 1, expr.span);
        return { ...constant, level: 2 };
      case 'fairness':
        this.atMost(expr.action, 2, expr.span);
        this.atMost(expr.subscript, 1, expr.span);
        return { ...constant, level: 3 };
      case 'temporalQuantifier': {
        const body = this.measure(expr.body);
        return expr.quantifier === '\\AA' || expr.quantifier === '\\EE'
          ? { ...body, level: 3 }
          : body;
      }
      case 'let':
        for (const definition of expr.definitions) this.define(definition);
        return this.measure(expr.body);
      case 'if':
      case 'case':
        return this.all(parts(expr).map((part) => this.measure(part)));
      default:
        return this.all(parts(expr).map((part) => this.atMost(part, 2, expr.span)));
    }
  }

  /** Measures an argument. The level of an operator argument is that of its body. */
  argument(argument: Argument): Measure & { readonly parameters?: readonly Local[] } {
    if (!isOperatorArgument(argument)) return this.measure(argument);
    const summary = this.operator(argument);
    return summary === undefined ? unfinished : { ...summary, raises: fromOutside(summary) };
  }

  private operator(argument: Argument): Summary | undefined {
    switch (argument.kind) {
      case 'operatorDefinition': {
        if (argument.definition.native !== undefined) break;
        const summary = this.summary(argument.definition);
        return (
          summary && { ...summary, parameters: summary.parameters.slice(argument.leading.length) }
        );
      }
      case 'lambda':
        return { ...this.measure(argument.body), parameters: argument.parameters };
      case 'operatorLocal':
        return (
          this.lets.get(argument.local) ?? {
            ...constant,
            raises: new Set([argument.local]),
            parameters: [],
          }
        );
      default:
    }
    return { ...constant, parameters: [] };
  }

  private define({ local, parameters, recursive, body }: LetDefinition): void {
    if (recursive) this.lets.set(local, { ...unfinished, parameters });
    this.lets.set(local, { ...this.measure(body), unfinished: false, parameters });
    if (recursive) this.refusePrimed(local.name, parameters, body.span);
  }

  /**
   * A recursive operator cannot prime its own parameters. Those of an enclosing instance do not
   * count.
   */
  private refusePrimed(name: string, parameters: readonly Local[], span: Span): void {
    const primed = parameters.find((parameter) => (this.limits.get(parameter) ?? 3) < 2);
    if (primed !== undefined)
      this.report(`the recursive operator ${name} cannot prime its parameter ${primed.name}`, span);
  }

  private all(measures: readonly Measure[]): Measure {
    let level: Level = 0;
    let isUnfinished = false;
    for (const measure of measures) {
      if (measure.level > level) level = measure.level;
      isUnfinished ||= measure.unfinished;
    }
    return { level, raises: unionOf(measures, ({ raises }) => raises), unfinished: isUnfinished };
  }

  /** Limits the level of the expression, and of the arguments for the parameters that it uses. */
  private atMost(expr: Expr, max: Level, span: Span): Measure {
    const measure = this.measure(expr);
    this.limit(measure, max, span);
    return measure;
  }

  limit(measure: Measure, max: Level, span: Span, message = tooHigh(max)): void {
    if (measure.level > max || (measure.unfinished && max < 2)) this.report(message, span);
    for (const local of measure.raises) {
      if (max < (this.limits.get(local) ?? 3)) this.limits.set(local, max);
    }
  }

  private call(expr: Expr & { kind: 'call' }): Measure {
    const { native } = expr.definition;
    if (native !== undefined) {
      const args = expr.args.map((argument) => this.argument(argument));
      for (const measure of args) this.limit(measure, 2, expr.span);
      return this.all(args.filter((_, i) => !native.unmentioned?.includes(i)));
    }
    const summary = this.summary(expr.definition);
    if (summary !== undefined) return this.apply(summary, expr.args, expr.span);
    // A recursive call passes the parameters of its instance on as they are.
    const own = expr.args.slice(expr.definition.leading);
    return this.all([...own.map((argument) => this.argument(argument)), unfinished]);
  }

  private callLocal(expr: Expr & { kind: 'callLocal' }): Measure {
    const known = this.lets.get(expr.local);
    if (known !== undefined) return this.apply(known, expr.args, expr.span);
    const args = expr.args.map((argument) => this.argument(argument));
    const demanded = this.demands.get(expr.local) ?? [];
    const highest = args.map(({ level }, i) => Math.max(level, demanded[i] ?? 0) as Level);
    this.demands.set(expr.local, highest);
    return this.all([...args, { ...constant, raises: new Set([expr.local]) }]);
  }

  private apply(summary: Summary, args: readonly Argument[], span: Span): Measure {
    const raised: Measure[] = [{ ...summary, raises: fromOutside(summary) }];
    for (const [i, argument] of args.entries()) {
      const measure = this.argument(argument);
      const parameter = summary.parameters[i];
      if (parameter === undefined) continue;
      this.limit(measure, this.limits.get(parameter) ?? 3, span);
      if (summary.raises.has(parameter)) raised.push(measure);
      this.meet(this.demands.get(parameter) ?? [], measure.parameters ?? [], span);
    }
    return this.all(raised);
  }

  /** An operator argument must accept the levels that it will be applied to. */
  private meet(demanded: readonly Level[], parameters: readonly Local[], span: Span): void {
    for (const [i, parameter] of parameters.entries()) {
      if ((demanded[i] ?? 0) > (this.limits.get(parameter) ?? 3))
        this.report(tooHigh(this.limits.get(parameter) as Level), span);
    }
  }

  private quantifier(expr: Expr & { kind: 'quantifier' }): Measure {
    const body = this.measure(expr.body);
    const sets = expr.bindings.map(({ set }) => {
      const measure = this.atMost(set, 2, set.span);
      // SANY checks this for the set itself, but not for arguments passed to parameters in it.
      if (body.level === 3) this.limit({ ...measure, raises: noLocals }, 1, set.span);
      return measure;
    });
    return this.all([...sets, body]);
  }

  private junction(items: readonly Expr[], span: Span): Measure {
    const measures = items.map((item) => this.measure(item));
    if (measures.some(({ level }) => level === 3) && measures.some(({ level }) => level === 2)) {
      this.report(
        'a temporal formula cannot be combined with an action; is a [A]_v missing its []?',
        span,
      );
    }
    return this.all(measures);
  }

  private builtin(expr: Expr & { kind: 'builtin' }): Measure {
    const { name, args, span } = expr;
    if (logical.has(name)) return this.junction(args, span);
    const [first] = args as readonly [Expr];
    switch (name) {
      case "'":
      case 'UNCHANGED':
        this.atMost(first, 1, span);
        return { ...constant, level: 2 };
      case 'ENABLED':
        this.atMost(first, 2, span);
        return { ...constant, level: 1 };
      case '[]':
      case '<>': {
        const form = name === '[]' ? 'boxAction' : 'angleAction';
        if (this.measure(first).level === 2 && first.kind !== form) {
          this.report(
            `an action after ${name} must have the form ${name === '[]' ? '[A]_v' : '<<A>>_v'}`,
            span,
          );
        }
        return { ...constant, level: 3 };
      }
      case '~>':
      case '-+->':
        for (const argument of args) {
          if (this.measure(argument).level === 2)
            this.report(`${name} joins temporal formulas or state predicates, not actions`, span);
        }
        return { ...constant, level: 3 };
      case '\\cdot':
        for (const argument of args) this.atMost(argument, 2, span);
        return { ...constant, level: 2 };
      default:
        return this.all(args.map((argument) => this.atMost(argument, 2, span)));
    }
  }
}

/** What raises an operator's level besides its own parameters. */
function fromOutside({ raises, parameters }: Summary): ReadonlySet<Local> {
  if (parameters.length === 0) return raises;
  return new Set([...raises].filter((local) => !parameters.includes(local)));
}

function tooHigh(max: Level): string {
  if (max === 0) return 'only a constant-level expression is allowed here';
  if (max === 1) return 'only a state-level expression is allowed here: is something primed twice?';
  return 'a temporal formula is not allowed here';
}
