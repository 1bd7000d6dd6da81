/**
 * Explores the state graph again for export: states in breadth-first order, and the steps from
 * each. Print output is suppressed, and an evaluation error ends the steps of its state.
 */
import { evaluationFailure } from '../diagnostic.ts';
import { searchBreadthFirst } from '../explore/breadth-first.ts';
import type { Limits } from '../explore/limits.ts';
import { planSearch } from '../explore/plan.ts';
import { tableFor } from '../explore/reduction.ts';
import { host, setHost } from '../modules/host.ts';
import type { Specification } from '../specification.ts';
import { useVocabulary, valueOfCode } from '../values/intern.ts';
import type { Value } from '../values/value.ts';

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
  /** Steps out of the constraints are left out. */
  readonly stepsFrom: (number: number) => readonly Step[];
}

export interface ExploreOptions extends Limits {
  /** Goes on after a violation. */
  readonly keepGoing?: boolean;
}

/** Undefined where the specification has no behaviour. */
export function explored(spec: Specification, options: ExploreOptions): Explored | undefined {
  useVocabulary(spec.vocabulary);
  if (spec.init === undefined || spec.next === undefined) return undefined;
  const plan = planSearch(spec, spec.init, spec.next, { withArguments: true });
  const { program } = plan;
  const table = tableFor(spec);
  const quietly = <T>(work: () => T): T => {
    const outer = host();
    setHost({ ...outer, print: () => undefined });
    try {
      return work();
    } finally {
      setHost(outer);
    }
  };
  const found = quietly(() => searchBreadthFirst(plan, { table, clock: () => 0 }, options));
  return {
    size: table.size,
    initial: found.initialStates === 0 ? table.size : found.initialStates,
    isViolated: found.violation !== undefined,
    stateAt(number) {
      const offset = table.offsetOf(number);
      return [...table.chunkOf(number).slice(offset, offset + table.width)].map(valueOfCode);
    },
    stepsFrom(number) {
      const steps: Step[] = [];
      program.sink = (label) => {
        const to = table.find(program.next);
        if (to < 0) return;
        const args = program.labelArguments().filter((value) => value !== undefined);
        steps.push({ to, action: program.labels[label]?.name ?? 'Next', args: [...args] });
      };
      program.load(table.chunkOf(number), table.offsetOf(number));
      try {
        quietly(program.entries[plan.next] as () => void);
      } catch (error) {
        evaluationFailure(error);
      }
      return steps;
    },
  };
}
