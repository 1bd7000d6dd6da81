/**
 * Translates expressions to temporal formulas over atoms. Definitions, LETs and operator arguments
 * are unfolded, quantifiers over constant sets are expanded, and WF and SF are replaced by their
 * definitions (Specifying Systems, 8.4). A subformula without temporal operators becomes an atom.
 * Unsupported formulas are reported, with their position, before the search.
 */

import type { Surrounding } from '../compile/entry.ts';
import { callsTlcGet } from '../compile/purity.ts';
import { angled } from '../compile/steps.ts';
import { DiagnosticError, EvaluationError } from '../diagnostic.ts';
import { enterElement, evaluate, fits, type Place, placeOf, type Scene } from '../explore/place.ts';
import {
  type Argument,
  type Definition,
  type Expr,
  isOperatorArgument,
  type Local,
} from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import { elementsOf } from '../values/sets.ts';
import type { Value } from '../values/value.ts';
import {
  type AtomTable,
  always,
  eventually,
  type Fairness,
  fairnessFormula,
  junction,
  literal,
  type Temporal,
} from './formula.ts';
import { bindingOf, levelAt } from './level-at.ts';

type FairnessExpr = Extract<Expr, { kind: 'fairness' }>;

/** One layer of a formula that is made of other formulas. */
type Layer =
  | {
      readonly kind: 'and' | 'or';
      readonly items: readonly (readonly [Expr, Place])[];
      /** The body of a recursive operator. */
      readonly isRecursion?: true;
    }
  | { readonly kind: 'fair'; readonly expr: FairnessExpr; readonly place: Place };

/** Limits on unfolding recursive operators: the depth, and the total per formula. */
const depthMax = 250;
const unfoldedMax = 10_000;

export class FormulaReader {
  /** The atom `<<A>>_v` of every WF and SF that has been read. */
  readonly fairSteps = new Set<number>();
  private readonly table: AtomTable;
  private readonly scene: Scene;
  /** The same expressions for the same fairness condition, so that its atoms are shared. */
  private readonly conditions = new Map<FairnessExpr, { taken: Expr; enabled: Expr }>();

  private depth = 0;
  private unfolded = 0;

  constructor(table: AtomTable, scene: Scene) {
    this.table = table;
    this.scene = scene;
  }

  /** The formula, or its negation. Throws DiagnosticError if it is unsupported. */
  read(expr: Expr, negated = false): Temporal {
    return this.visit(expr, placeOf(this.scene), negated);
  }

  /**
   * The conjuncts that are WF or SF, and the rest as one formula. With `implied`, so is F in
   * `c => F` if the constant c holds.
   */
  readAssumptions(
    exprs: readonly Expr[],
    implied?: 'implied',
  ): { fairness: Fairness[]; other: Temporal } {
    const fairness: Fairness[] = [];
    const items: Temporal[] = [];
    const visit = (expr: Expr, place: Place): void => {
      const layer = this.layer(expr, place);
      if (layer?.kind === 'fair') fairness.push(this.fairness(layer.expr, layer.place));
      else if (layer?.kind === 'and') for (const [item, at] of layer.items) visit(item, at);
      else if (implied && this.hasTruePremise(expr, place)) visit(expr.args[1] as Expr, place);
      else items.push(this.visit(expr, place, false));
    };
    for (const expr of exprs) visit(expr, placeOf(this.scene));
    return { fairness, other: junction('and', items) };
  }

  private hasTruePremise(expr: Expr, place: Place): expr is Expr & { kind: 'builtin'; name: '=>' } {
    if (expr.kind !== 'builtin' || expr.name !== '=>') return false;
    return this.constantly(expr.args[0] as Expr, place) === true;
  }

  private fairness(expr: FairnessExpr, place: Place): Fairness {
    const { around } = place;
    const { taken, enabled } = this.condition(expr);
    const atoms = {
      enabled: this.table.numberOf({ expr: enabled, around, onStep: false }),
      taken: this.table.numberOf({ expr: taken, around, onStep: true }),
    };
    this.fairSteps.add(atoms.taken);
    return { strength: expr.strength, ...atoms };
  }

  private condition(expr: FairnessExpr): { taken: Expr; enabled: Expr } {
    const known = this.conditions.get(expr);
    if (known !== undefined) return known;
    const taken = angled(expr.action, expr.subscript, expr);
    const { span, owner } = expr;
    const enabled: Expr = { kind: 'builtin', name: 'ENABLED', args: [taken], owner, span };
    this.conditions.set(expr, { taken, enabled });
    return { taken, enabled };
  }

  private layer(expr: Expr, place: Place): Layer | undefined {
    if (levelAt(expr, place.around) < 3) return undefined;
    switch (expr.kind) {
      case 'and':
      case 'or':
        return { kind: expr.kind, items: expr.items.map((item) => [item, place]) };
      case 'builtin':
        if (expr.name !== '/\\' && expr.name !== '\\/') return undefined;
        return {
          kind: expr.name === '/\\' ? 'and' : 'or',
          items: expr.args.map((item) => [item, place]),
        };
      case 'quantifier':
        return {
          kind: expr.quantifier === '\\A' ? 'and' : 'or',
          items: this.instances(expr, place),
        };
      case 'let':
        return inside(expr.body, place, { kind: 'let', definitions: expr.definitions });
      case 'if': {
        const chosen = this.constantly(expr.condition, place);
        if (chosen === undefined) return undefined;
        return { kind: 'and', items: [[chosen ? expr.then : expr.else, place]] };
      }
      case 'case':
        return { kind: 'and', items: [[asIf(expr), place]] };
      case 'call':
        return this.call(expr.definition, expr.args, place);
      case 'constant': {
        const { definition } = expr.constant;
        return definition === undefined ? undefined : this.call(definition, expr.args, place);
      }
      case 'local':
      case 'callLocal':
        return this.bound(expr.local, expr.kind === 'local' ? [] : expr.args, expr, place);
      case 'fairness':
        return { kind: 'fair', expr, place };
      default:
        return undefined;
    }
  }

  private call(called: Definition, args: readonly Argument[], place: Place): Layer | undefined {
    const definition = resolveOverride(called);
    if ('value' in definition || definition.native !== undefined) return undefined;
    const { parameters } = definition;
    if (definition.recursive) return this.recursion(definition, args, place, []);
    return inside(definition.body(), place, { kind: 'arguments', parameters, args });
  }

  /**
   * Constant arguments are evaluated at each call, so that the formula does not grow with the
   * depth.
   */
  private recursion(
    { name, parameters, body, span }: Pick<Definition, 'name' | 'parameters' | 'body' | 'span'>,
    args: readonly Argument[],
    place: Place,
    defining: readonly Surrounding[],
  ): Layer {
    if (this.depth > depthMax || ++this.unfolded > unfoldedMax) {
      const calls = Math.min(this.unfolded, this.depth > depthMax ? depthMax : unfoldedMax);
      const message = `${name} cannot be expanded to a temporal formula: after ${calls.toLocaleString('en')} calls it still calls itself; the condition that ends the recursion must be constant`;
      throw new DiagnosticError([{ code: 'TLA405', message, span }]);
    }
    const unfolded = (at: Place): Layer => ({
      kind: 'and',
      items: [[body(), at]],
      isRecursion: true,
    });
    const values = args.map((argument) => this.constant(argument, place));
    const known = parameters.flatMap((local, i): Surrounding[] => {
      const value = values[i];
      return value === undefined ? [] : [{ kind: 'value', local, value }];
    });
    if (known.length === parameters.length)
      return unfolded({ ...place, around: [...defining, ...known] });
    const step: Surrounding = { kind: 'arguments', parameters, args };
    return unfolded({ ...place, around: [...place.around, step, ...known] });
  }

  private constant(argument: Argument, place: Place): Value | undefined {
    if (isOperatorArgument(argument) || levelAt(argument, place.around) > 0) return undefined;
    return callsTlcGet(argument) ? undefined : evaluate(argument, place, this.scene).value;
  }

  /** The truth value of a constant-level condition. */
  private constantly(condition: Expr, place: Place): boolean | undefined {
    const value = this.constant(condition, place);
    return typeof value === 'boolean' ? value : undefined;
  }

  /** What a parameter or a name of a LET stands for. */
  private bound(local: Local, args: readonly Argument[], expr: Expr, place: Place): Layer {
    const found = bindingOf(local, place.around);
    if (found === undefined) throw refusal(`${local.name} is not a formula`, expr);
    const { argument, outside } = found;
    const at = (around: readonly Surrounding[]): Place => ({ ...place, around });
    switch (argument.kind) {
      case 'letDefinition':
        if (argument.recursive) {
          const { parameters, body } = argument;
          const called = { name: local.name, parameters, body: () => body, span: expr.span };
          return this.recursion(called, args, place, outside);
        }
        return inside(argument.body, place, {
          kind: 'arguments',
          parameters: argument.parameters,
          args,
        });
      case 'lambda':
        return inside(argument.body, place, {
          kind: 'arguments',
          parameters: argument.parameters,
          args,
        });
      case 'operatorDefinition': {
        const all = [...argument.leading, ...args];
        const layer = this.call(argument.definition, all, place);
        if (layer !== undefined) return layer;
        break;
      }
      case 'operatorLocal':
        return this.bound(argument.local, args, expr, at(outside));
      case 'operatorBuiltin': {
        const made = args.filter((each): each is Expr => 'span' in each);
        const { name } = argument;
        return {
          kind: 'and',
          items: [[{ kind: 'builtin', name, args: made, span: expr.span }, place]],
        };
      }
      case 'operatorConstant':
        break;
      default:
        return { kind: 'and', items: [[argument, at(outside)]] };
    }
    throw refusal(`${local.name} cannot be expanded`, expr);
  }

  private instances(
    expr: Extract<Expr, { kind: 'quantifier' }>,
    place: Place,
  ): (readonly [Expr, Place])[] {
    let places = [place];
    for (const binding of expr.bindings) {
      places = places.flatMap((at) => {
        if (levelAt(binding.set, at.around) > 0)
          throw refusal(
            'a temporal formula can be quantified over a constant set only',
            binding.set,
          );
        const items = this.elements(binding.set, at);
        if (items.every((item) => fits(binding, item)))
          return items.map((item) => enterElement(binding, item, at));
        throw refusal('the set has an element that does not match the pattern', binding.set);
      });
    }
    return places.map((at) => [expr.body, at]);
  }

  private elements(set: Expr, place: Place): readonly Value[] {
    const { value, error } = evaluate(set, place, this.scene);
    if (value === undefined) throw refusal(error?.message ?? 'the set has no value', set);
    try {
      return elementsOf(value);
    } catch (reason) {
      // The bound is not a set, or is infinite.
      if (reason instanceof EvaluationError) throw refusal(reason.message, set);
      throw reason;
    }
  }

  private visit(expr: Expr, place: Place, negated: boolean): Temporal {
    if (expr.kind === 'case' && expr.arms.length === 0)
      throw refusal('a CASE of temporal formulas needs an OTHER', expr);
    if (levelAt(expr, place.around) < 3) return this.atom(expr, place, negated);
    const layer = this.layer(expr, place);
    if (layer?.kind === 'fair')
      return fairnessFormula(this.fairness(layer.expr, layer.place), negated);
    if (layer !== undefined) {
      const kind = (layer.kind === 'and') === negated ? 'or' : 'and';
      const outside = this.depth;
      if (layer.isRecursion === true) this.depth++;
      const made = this.joined(
        kind,
        layer.items.map(
          ([item, at]) =>
            () =>
              this.visit(item, at, negated),
        ),
      );
      this.depth = outside;
      return made;
    }
    if (expr.kind === 'builtin') return this.operator(expr, place, negated);
    if (expr.kind === 'if') {
      const branch = (part: Expr, otherwise: boolean): Temporal =>
        junction('and', [
          this.visit(expr.condition, place, otherwise),
          this.visit(part, place, negated),
        ]);
      return junction('or', [branch(expr.then, false), branch(expr.else, true)]);
    }
    throw refusal('temporal formulas of this form cannot be checked', expr);
  }

  /** Short-circuits, so that the recursion in `k > 0 /\ F(k - 1)` stops. */
  private joined(kind: 'and' | 'or', items: readonly (() => Temporal)[]): Temporal {
    const decides = kind === 'and' ? 'false' : 'true';
    const made: Temporal[] = [];
    for (const item of items) {
      const next = item();
      if (next.kind === decides) return next;
      made.push(next);
    }
    return junction(kind, made);
  }

  private operator(
    expr: Extract<Expr, { kind: 'builtin' }>,
    place: Place,
    negated: boolean,
  ): Temporal {
    const [a, b] = expr.args as readonly [Expr, Expr];
    const positive = (part: Expr): Temporal => this.visit(part, place, negated);
    const opposite = (part: Expr): Temporal => this.visit(part, place, !negated);
    switch (expr.name) {
      case '~':
        return opposite(a);
      case '=>':
        return this.joined(negated ? 'and' : 'or', [() => opposite(a), () => positive(b)]);
      case '<=>': {
        const both = junction('and', [this.visit(a, place, false), positive(b)]);
        const neither = junction('and', [this.visit(a, place, true), opposite(b)]);
        return junction('or', [both, neither]);
      }
      case '[]':
        return negated ? eventually(positive(a)) : always(positive(a));
      case '<>':
        return negated ? always(positive(a)) : eventually(positive(a));
      case '~>': {
        // F ~> G is [](F => <>G).
        const last = negated ? always(positive(b)) : eventually(positive(b));
        const implied = junction(negated ? 'and' : 'or', [opposite(a), last]);
        return negated ? eventually(implied) : always(implied);
      }
      default:
        throw refusal(`${expr.name} cannot be checked in a temporal formula`, expr);
    }
  }

  private atom(expr: Expr, place: Place, negated: boolean): Temporal {
    const level = levelAt(expr, place.around);
    if (level === 0 && !callsTlcGet(expr)) {
      const { value } = evaluate(expr, place, this.scene);
      if (typeof value === 'boolean') return { kind: value === negated ? 'false' : 'true' };
    }
    const { around } = place;
    return literal(this.table.numberOf({ expr, around, onStep: level >= 2 }), negated);
  }
}

function inside(body: Expr, place: Place, step: Surrounding): Layer {
  const isPlain = step.kind === 'arguments' && step.parameters.length === 0;
  const around = isPlain ? place.around : [...place.around, step];
  return { kind: 'and', items: [[body, { ...place, around }]] };
}

/** CASE as nested IFs. It is undefined if no guard holds. */
function asIf({ arms, other, span }: Extract<Expr, { kind: 'case' }>): Expr {
  const none: Expr = { kind: 'case', arms: [], other: undefined, span };
  return arms.reduceRight<Expr>(
    // biome-ignore lint/suspicious/noThenProperty: the branch of an IF; an expression is never awaited.
    (rest, { guard, value }) => ({ kind: 'if', condition: guard, then: value, else: rest, span }),
    other ?? none,
  );
}

function refusal(message: string, expr: Expr): DiagnosticError {
  return new DiagnosticError([{ code: 'TLA405', message, span: expr.span }]);
}
