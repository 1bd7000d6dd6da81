/**
 * The part of a run in which it does what it would go on doing: its cycle, or the second half of a
 * settling that did not finish. It is empty if nothing happens any more.
 */
import type { FairnessCondition } from '../../tla/fair-steps.ts';
import type { State } from '../../tla/spec.ts';
import type { Allowed } from '../mapping/explained.ts';
import type { RunAtRest } from './initiative.ts';

export class LastPart {
  /** The verdicts on those of its steps that take actions. */
  readonly verdicts: readonly Allowed[];
  readonly #satisfied = new Map<FairnessCondition, boolean>();

  constructor({ steps, rest, end }: RunAtRest) {
    const { length } = rest.steps;
    const start = rest.end === 'unfinished' ? Math.floor(length / 2) : (rest.cycle ?? length);
    const indices = [...steps.keys()].slice(steps.length - length + start);
    this.verdicts = indices.map(end.verdictAt).filter((verdict) => verdict.kind === 'actions');
  }

  /** Whether it takes the action of this condition, which then obliges the code to nothing more. */
  satisfies(condition: FairnessCondition): boolean {
    const isTakenAlong = ({ path }: Allowed): boolean =>
      path.slice(1).some((to, at) => condition.isTaken(path[at] as State, to));
    const isSatisfied = this.#satisfied.get(condition) ?? this.verdicts.some(isTakenAlong);
    this.#satisfied.set(condition, isSatisfied);
    return isSatisfied;
  }
}
