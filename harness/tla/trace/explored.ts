/**
 * Explores the state graph again for export: states in the order of the search, and the steps from
 * each. Nothing is printed or written, and an evaluation error ends the steps of its state.
 */
import { evaluationFailure } from '../diagnostic.ts';
import { predicatesOf, searchBreadthFirst } from '../explore/breadth-first.ts';
import { searchDepthFirst } from '../explore/depth-first.ts';
import type { Limits } from '../explore/limits.ts';
import { levelsOf } from '../explore/parents.ts';
import { planSearch } from '../explore/plan.ts';
import { tableFor } from '../explore/reduction.ts';
import { atLevel, repeating, withHost, withoutWrites } from '../modules/host.ts';
import { runHost } from '../run-host.ts';
import type { Specification } from '../specification.ts';
import { brokenAssumption } from '../stateless-formulas.ts';
import { useVocabulary, valueOfCode } from '../values/intern.ts';
import type { Value } from '../values/value.ts';
import { type TlcAction, TlcActions } from './tlc-actions.ts';

export interface Step {
  /** The number of the state, from 0. */
  readonly to: number;
  readonly action: string;
  readonly args: readonly Value[];
}

export interface Explored {
  readonly size: number;
  /** The number of initial states, which come first. */
  readonly initial: number;
  readonly isViolated: boolean;
  readonly stateAt: (number: number) => readonly Value[];
  readonly levelAt: (number: number) => number;
  /** Steps out of the constraints are left out. */
  readonly stepsFrom: (number: number) => readonly Step[];
  /** The same steps, as TLC names them. */
  readonly tlcStepsFrom: (number: number) => readonly { to: number; action: TlcAction }[];
}

export interface ExploreOptions extends Limits {
  /** Goes on after a violation. */
  readonly keepGoing?: boolean;
  readonly isDepthFirst?: boolean;
  readonly seed?: number;
}

/** Undefined where the specification has no behaviour. */
export function explored(spec: Specification, options: ExploreOptions): Explored | undefined {
  useVocabulary(spec.vocabulary);
  if (spec.init === undefined || spec.next === undefined) return undefined;
  const plan = planSearch(spec, spec.init, spec.next, { withArguments: true });
  const { program } = plan;
  const table = tableFor(spec);
  const { isDepthFirst = false, seed = 0, depthMax } = options;
  const mode = isDepthFirst ? 'depthFirst' : 'breadthFirst';
  // The search has its own registers and statistics, which the assumptions may initialize.
  const run = runHost({ seed, mode, depthMax, checkDeadlock: spec.checkDeadlock });
  const { watch, isOver } = run;
  const found = withHost(run.host, () =>
    withoutWrites(() => {
      brokenAssumption(spec);
      const search = isDepthFirst ? searchDepthFirst : searchBreadthFirst;
      return search(plan, { table, clock: () => 0, watch, isOver }, options);
    }),
  );
  const levels = levelsOf(found.parents, table.size);
  const levelAt = (number: number): number => levels[number] as number;
  const codesAt = (number: number): Int32Array => {
    const offset = table.offsetOf(number);
    return table.chunkOf(number).slice(offset, offset + table.width);
  };
  const { failing } = predicatesOf(program);
  /** The number of the state in the program's `next`, or -1 if the step is not in the graph. */
  const target = (): number =>
    failing(plan.actionConstraints) === undefined ? table.find(program.next) : -1;
  const from = (number: number, take: () => void): void => {
    program.load(codesAt(number), 0);
    try {
      withHost(run.host, () => repeating(() => atLevel(levelAt(number), take)));
    } catch (error) {
      evaluationFailure(error);
    }
  };
  let actions: TlcActions | undefined;
  return {
    size: table.size,
    initial: found.initialStates === 0 ? table.size : found.initialStates,
    isViolated: found.violation !== undefined,
    stateAt: (number) => Array.from(codesAt(number), valueOfCode),
    levelAt,
    stepsFrom(number) {
      const steps: Step[] = [];
      program.sink = (label) => {
        const args = program.labelArguments().filter((value) => value !== undefined);
        const to = target();
        if (to >= 0) steps.push({ to, action: program.labels[label]?.name ?? 'Next', args });
      };
      from(number, program.entries[plan.next] as () => void);
      return steps;
    },
    tlcStepsFrom(number) {
      const steps: { to: number; action: TlcAction }[] = [];
      from(number, () => {
        actions ??= new TlcActions(spec);
        actions.successors(codesAt(number), levelAt(number), (action, next) => {
          program.loadNext(next, 0);
          const to = target();
          if (to >= 0) steps.push({ to, action });
        });
      });
      return steps;
    },
  };
}
