/**
 * The code at the end of a path: it passes a complete next state to the sink, and records it if
 * steps are memoized.
 */
import { IncompleteError, UnassignedError } from '../diagnostic.ts';
import type { Definition } from '../semantics/ir.ts';
import type { Assembly } from './assembly.ts';
import type { Assignment, Context, Label, Path } from './context.ts';

/** Beyond this many unchanged variables, one call copies the whole state. */
const copiesMax = 4;

export class Emission {
  readonly labels: Definition[] = [];
  private readonly emitters = new Map<string, string>();
  private readonly assembly: Assembly;

  constructor(assembly: Assembly) {
    this.assembly = assembly;
  }

  /**
   * Emits the end of a path, or an error if a variable is unassigned. A memoized step is also
   * written to `record` for replay.
   */
  emit(context: Context, path: Path, initial: boolean, isMemoized = false): void {
    const missing = this.assembly.variables.filter(
      (variable) => path.assigned[variable.index] === 'no',
    );
    if (missing.length > 0) {
      const names = missing.map((variable) => variable.name);
      context.out.push(
        `incomplete(${this.assembly.constant(names)}, ${this.labelIndex(path.label)}, ${initial});`,
      );
      return;
    }
    if (this.assembly.withArguments)
      context.out.push(`A = [${path.label?.args.join(', ') ?? ''}];`);
    const args = `${this.labelIndex(path.label)}${isMemoized ? ', record' : ''}`;
    context.out.push(`${this.emitter(path.assigned, isMemoized)}(${args});`);
  }

  private labelIndex(label: Label | undefined): number {
    if (label === undefined) return -1;
    const known = this.labels.indexOf(label.definition);
    return known >= 0 ? known : this.labels.push(label.definition) - 1;
  }

  /** Codes of unchanged variables are copied; the others come from their registers. */
  private emitter(assigned: readonly Assignment[], isMemoized: boolean): string {
    const key = `${assigned.join()} ${isMemoized}`;
    const known = this.emitters.get(key);
    if (known !== undefined) return known;
    const name = this.assembly.fresh('emit');
    this.emitters.set(key, name);
    const written = [...assigned.keys()].filter((i) => assigned[i] !== 'unchanged');
    const copied = [...assigned.keys()].filter((i) => assigned[i] === 'unchanged');
    const row = ['label', written.length, ...written.map((i) => `${i}, T[${i}]`)].join(', ');
    this.assembly.functions.push(
      `function ${name}(label${isMemoized ? ', record' : ''}) {`,
      ...(copied.length > copiesMax ? ['copyState();'] : copied.map((i) => `T[${i}] = S[${i}];`)),
      ...written.map((i) => `T[${i}] = stateCode(p${i});`),
      isMemoized ? `if (record !== undefined) record.push(${row});` : '',
      'stale = false;',
      'Q.sink(label);',
      '}',
    );
    return name;
  }

  readonly incomplete = (names: readonly string[], label: number, initial: boolean): never => {
    const named = this.labels[label];
    const action = named === undefined ? '' : ` of action ${named.name}`;
    const state = initial ? 'The initial state' : `The successor state${action}`;
    throw new IncompleteError(
      `${state} is not completely specified: ${names.join(', ')} ${names.length === 1 ? 'has' : 'have'} no value`,
      named?.span,
    );
  };

  /** A placeholder for an unassigned variable. Any access to it throws. */
  readonly missing = (index: number): object =>
    new Proxy({}, { get: () => this.unassigned(index, 1) });

  /** `loads` counts the loads of a current state. It is 0 in the initial predicate. */
  readonly unassigned = (index: number, loads: number): never => {
    const name = this.assembly.nameOf(index);
    throw new UnassignedError(
      loads === 0
        ? `The initial predicate reads ${name} before it has a value: its first occurrence must be ${name} = ... or ${name} \\in ...`
        : `The action reads ${name}' before it has a value: ${name}' = ... or ${name}' \\in ... must come first`,
    );
  };
}
