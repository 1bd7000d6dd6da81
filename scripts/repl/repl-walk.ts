/**
 * Steps through a specification for the REPL, from its first initial state. States are passed as
 * ITF, because values belong to one loaded specification and the REPL loads another for each
 * expression.
 */
import {
  changesOf,
  formatFalsehood,
  loadSpec,
  type Spec,
  type SpecificationFiles,
  type State,
  type Successor,
  show,
  toItf,
  useVocabulary,
  type Value,
  whole,
} from '../../harness/tla/api.ts';

/** More steps than these are not listed. */
const listedMax = 30;

export class Walk {
  private readonly spec: Spec;
  private readonly use: () => void;
  /** The states from the initial one to the current one. */
  private readonly path: State[] = [];

  /** Throws DiagnosticError, and EvaluationError where Init has no value. */
  constructor(files: SpecificationFiles) {
    const spec = loadSpec(files);
    this.spec = spec;
    this.use = () => useVocabulary(spec.specification.vocabulary);
    const [initial] = spec.initialStates();
    if (initial !== undefined) this.path.push(initial);
  }

  /** One value for each variable, as ITF; undefined where Init has no state. */
  get state(): readonly unknown[] | undefined {
    this.use();
    return this.path.at(-1)?.map(toItf);
  }

  /** The output of a command; undefined if it is not a walk command. */
  command(word: string, argument: string): readonly string[] | undefined {
    if (!['next', 'enabled', 'why', 'back'].includes(word)) return undefined;
    const state = this.path.at(-1);
    this.use();
    if (state === undefined) return ['there is no initial state: Init is false, or not defined'];
    if (word === 'enabled') return this.enabled(state);
    if (word === 'next') return this.next(state, argument);
    if (word === 'why') return this.why(state, argument);
    if (this.path.length === 1) return ['this is the initial state'];
    this.path.pop();
    return this.describeState();
  }

  /** Describes the current state. */
  describeState(): readonly string[] {
    this.use();
    const names = this.spec.variables;
    const values = this.path.at(-1) ?? [];
    const lines = values.map((value, index) => `  ${whole(names[index] ?? '', value)}`);
    return [`state ${this.path.length}`, ...lines];
  }

  /** Each step once, though Next may take it in several ways. */
  private steps(state: State): readonly Successor[] {
    const found = new Map<string, Successor>();
    for (const step of this.spec.successors(state))
      found.set(`${nameOf(step)} ${step.state.map((value) => show(value)).join()}`, step);
    return [...found.values()];
  }

  private enabled(state: State): readonly string[] {
    const steps = this.steps(state);
    if (steps.length === 0) return ['no step is enabled: this is a deadlock'];
    const listed = steps
      .slice(0, listedMax)
      .map((step, index) => `  ${index + 1}  ${nameOf(step)}`);
    const rest = steps.length - listed.length;
    return rest === 0 ? listed : [...listed, `  and ${rest} more`];
  }

  /** Takes the step with this number or name, or the only enabled step. */
  private next(state: State, argument: string): readonly string[] {
    const steps = this.steps(state);
    const fitting = /^\d+$/.test(argument)
      ? steps.slice(Number(argument) - 1, Number(argument))
      : steps.filter((step) => ['', step.action, nameOf(step)].includes(argument));
    const [step] = fitting;
    if (step === undefined) {
      return steps.length === 0
        ? this.enabled(state)
        : [`there is no step ${argument} here; :enabled lists them`];
    }
    if (fitting.length > 1) return [...this.enabled(state), 'which one? :next 1'];
    this.path.push(step.state);
    const names = this.spec.variables;
    const changes = step.state.flatMap((value, index) =>
      changesOf(names[index] ?? '', state[index] as Value, value),
    );
    return [`state ${this.path.length}: ${nameOf(step)}`, ...changes.map((line) => `  ${line}`)];
  }

  /** The first guard that is false. */
  private why(state: State, argument: string): readonly string[] {
    const action = this.spec.actions.get(argument);
    if (action === undefined || !this.spec.steps.includes(argument))
      return [`there is no action ${argument}; there are ${this.spec.steps.join(', ')}`];
    if (this.steps(state).some((step) => step.action === argument))
      return [`${argument} is enabled`];
    const open = action.parameters.map(() => undefined);
    const falsehood = this.spec.explainInferred(argument, open, state, state);
    return [
      `${argument} is not enabled`,
      ...(falsehood === undefined ? [] : formatFalsehood(falsehood).map((line) => `  ${line}`)),
    ];
  }
}

function nameOf({ action, args }: Successor): string {
  return args.length === 0 ? action : `${action}(${args.map((value) => show(value)).join(', ')})`;
}
