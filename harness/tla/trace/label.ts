/**
 * Labels a path through the state graph with each step's action and arguments, and with the ALIAS.
 */
import { compileProgram, type Program } from '../compile/program.ts';
import { evaluationFailure } from '../diagnostic.ts';
import { atLevel, host, withHost, withoutWrites } from '../modules/host.ts';
import type { Expr } from '../semantics/ir.ts';
import type { Specification } from '../specification.ts';
import { codeOf, intern, valueOfCode } from '../values/intern.ts';
import { Tag, type Value } from '../values/value.ts';

export interface TraceState {
  /** The action that led here; `Initial predicate` for the first state. */
  readonly action: string;
  readonly args: readonly Value[];
  /** One value for each variable. */
  readonly state: readonly Value[];
  /**
   * What the configuration's ALIAS makes of this state and the next one; the last state is its own
   * next.
   */
  readonly alias?: Value;
}

/** A trace state without a label, for when no explanation is wanted. */
export function unlabelled(row: Int32Array): TraceState {
  return { action: '', args: [], state: [...row].map(valueOfCode) };
}

/** Names each step of a trace, by taking it once more with a program that keeps the arguments. */
export function labelTrace(spec: Specification, rows: readonly Int32Array[]): TraceState[] {
  if (rows.length === 0 || spec.next === undefined) return [];
  const program = labellingProgram(spec, spec.next);
  const aliasOf = aliases(spec);
  return rows.map((row, i): TraceState => {
    const state = [...row].map(valueOfCode);
    const alias = aliasOf?.(row, rows[i + 1] ?? row, i + 1);
    return { ...stepTo(row, i), state, ...(alias === undefined ? {} : { alias }) };
  });
  function stepTo(row: Int32Array, i: number): Label {
    const before = rows[i - 1];
    if (before === undefined) return { action: 'Initial predicate', args: [] };
    if (row.every((code, j) => code === before[j])) return { action: 'Stuttering', args: [] };
    return labelOfStep(program, before, row, i);
  }
}

type Label = Pick<TraceState, 'action' | 'args'>;

export function labellingProgram({ variables }: Specification, next: Expr): Program {
  return compileProgram(
    [{ kind: 'action', expr: next, parameters: [], initial: false, name: undefined }],
    variables,
    { withArguments: true },
  );
}

/** The first action that takes the step, or `Next` if that action has no name. */
export function labelOfStep(
  program: Program,
  before: Int32Array,
  after: Int32Array,
  level: number,
): Label {
  let action = 'Next';
  let args: readonly Value[] = [];
  program.load(before, 0);
  program.sink = (label) => {
    if (!program.next.every((code, j) => code === after[j]) || action !== 'Next') return;
    action = program.labels[label]?.name ?? 'Next';
    args = program.labelArguments().filter((value) => value !== undefined);
  };
  try {
    withoutWrites(() => atLevel(level, program.entries[0] as () => void));
  } catch (error) {
    evaluationFailure(error);
  }
  return { action, args };
}

/**
 * The step from the last state of a lasso back to the first state of its loop. The trace does not
 * name it.
 */
export function closingStep(
  spec: Specification,
  trace: readonly TraceState[],
  loop: number,
): TraceState | undefined {
  const ends = [trace.at(-1), trace[loop]].flatMap((each) => each ?? []);
  const rows = ends.map(({ state }) => Int32Array.from(state, codeOf));
  return withHost({ print: () => undefined }, () => labelTrace(spec, rows))[1];
}

export function aliases(
  spec: Specification,
): ((row: Int32Array, next: Int32Array, level: number) => Value | undefined) | undefined {
  if (spec.alias === undefined) return undefined;
  const outer = host();
  const program = compileProgram(
    [{ kind: 'value', expr: spec.alias.expr, reading: 'current', parameters: [] }],
    spec.variables,
  );
  const { name } = spec.alias;
  let hasFailed = false;
  const fail = (why: string): void => {
    if (!hasFailed) outer.remark?.(`ALIAS ${name} is not shown ${why}`);
    hasFailed = true;
  };
  return (row, next, level) => {
    program.load(row, 0);
    program.loadNext(next, 0);
    // In an ALIAS, the level is the position in the trace, not the depth of the search.
    try {
      const value = intern(
        withHost(outer, () => atLevel(level, program.entries[0] as () => Value)),
      );
      if (typeof value !== 'object' || value.tag !== Tag.record) fail('unless it is a record');
      return value;
    } catch (error) {
      // TLC shows the state itself where the alias has no value.
      fail(`where it has no value: ${evaluationFailure(error).message.replace(/\s*\n/g, ' ')}`);
      return undefined;
    }
  };
}
