/**
 * The next-state relation of a configuration as a predicate over two states: whole, or only the
 * branches that take one action with given arguments. The branches are much cheaper to evaluate,
 * and imply the whole.
 */
import { compileProgram, type Program } from './compile/program.ts';
import { runEntry } from './compile/run-entry.ts';
import { restrictedPredicate } from './explore/action-restriction.ts';
import { explainFalse } from './explore/explain.ts';
import type { Scene } from './explore/place.ts';
import type { Definition, Expr, Variable } from './semantics/ir.ts';
import type { Falsehood, State } from './spec.ts';
import { codeOf, intern } from './values/intern.ts';
import { show } from './values/print.ts';
import type { Value } from './values/value.ts';

export class NextRelation {
  readonly #next: Expr;
  readonly #variables: readonly Variable[];
  readonly #branches = new Map<Definition, Program | undefined>();
  #whole: Program | undefined;

  constructor(next: Expr, variables: readonly Variable[]) {
    this.#next = next;
    this.#variables = variables;
  }

  /** Is it a step of the relation, or a stuttering step? */
  allows(before: State, after: State): boolean {
    if (before.every((value, i) => value === after[i])) return true;
    this.#whole ??= predicate(this.#next, this.#variables);
    return holds(this.#whole, before, after);
  }

  /**
   * Is it a step that the relation takes as this action? Undefined if no branch of the relation
   * names the action.
   */
  allowsAs(
    action: Definition,
    args: readonly Value[],
    before: State,
    after: State,
  ): boolean | undefined {
    if (!this.#branches.has(action)) this.#branches.set(action, this.#compileBranches(action));
    const program = this.#branches.get(action);
    const given = args.map(intern);
    return program && holds(program, [...before, ...given], [...after, ...given]);
  }

  /**
   * Why `allowsAs` is not true: the guard or bound that is false, or the relation itself if it
   * lacks the action.
   */
  explain(action: Definition, args: readonly Value[], scene: Scene): Falsehood | undefined {
    const next = this.#next;
    const given = action.parameters.map(
      ({ span }, i): Expr => ({ kind: 'value', value: intern(args[i] as Value), span }),
    );
    const branches = restrictedPredicate(next, action, given);
    if (branches === undefined) {
      const { span } = next.kind === 'call' ? next.definition : next;
      const text = next.kind === 'call' ? next.definition.name : scene.textOf(span);
      return { text, span, bindings: [], path: [], inNext: 'missing' };
    }
    const found = explainFalse(branches, scene);
    if (found === undefined) return undefined;
    // The comparison of a parameter with its given value has no text in the specification.
    const index = action.parameters.findIndex(({ span }) => span === found.span);
    if (index < 0) return { ...found, inNext: 'false' };
    const text = `${found.text} = ${show(intern(args[index] as Value))}`;
    return { text, span: found.span, bindings: found.bindings, path: found.path, inNext: 'false' };
  }

  /**
   * The arguments are read from extra variables, which every definition on the way to the action
   * can see.
   */
  #compileBranches(action: Definition): Program | undefined {
    const extra = action.parameters.map(
      ({ name, span }, i): Variable => ({
        kind: 'variable',
        name,
        index: this.#variables.length + i,
        span,
      }),
    );
    const given = extra.map(
      (variable): Expr => ({ kind: 'variable', variable, span: variable.span }),
    );
    const branches = restrictedPredicate(this.#next, action, given);
    return branches && predicate(branches, [...this.#variables, ...extra]);
  }
}

function predicate(expr: Expr, variables: readonly Variable[]): Program {
  return compileProgram(
    [{ kind: 'predicate', expr, reading: 'current', parameters: [] }],
    variables,
  );
}

function holds(program: Program, before: State, after: State): boolean {
  const { current, next } = program;
  for (let i = 0; i < before.length; i++) {
    current[i] = codeOf(before[i] as Value);
    next[i] = codeOf(after[i] as Value);
  }
  program.load(current, 0);
  program.loadNext(next, 0);
  return runEntry(program);
}
