/** The batches of a simulation: ranges of behaviours. A result is their tally. */
import type { Simulation } from '../explore/simulation.ts';
import { type Batch, type Evaluator, refuse } from './batch.ts';
import type { Job, Span } from './scheduler.ts';

const Field = { generated: 0, states: 1, longest: 2, taken: 3 } as const;
const countMax = 2 ** 31 - 1;

/** `scratch` is a simulation that is used for nothing else. */
export function behaviourEvaluator(scratch: Simulation): Evaluator {
  const { tally } = scratch;
  return {
    level: (_, isNext) => scratch.level(isNext),
    evaluate({ from, to, result }) {
      Object.assign(tally, { generated: 0, states: 0, longest: 0 });
      tally.taken.fill(0);
      for (let number = from; number < to; number++)
        if (!scratch.behaviour(number)) refuse('violation');
      if (tally.generated > countMax) refuse('size');
      result.set([tally.generated, tally.states, tally.longest, ...tally.taken]);
      return Field.taken + tally.taken.length;
    },
  };
}

/** The main thread's side. */
export class BehaviourJob implements Job {
  readonly known: number;
  private readonly simulation: Simulation;

  constructor(simulation: Simulation) {
    this.simulation = simulation;
    this.known = Math.min(simulation.tracesMax, countMax);
  }

  get position(): number {
    return this.simulation.traces;
  }

  isDone(): boolean {
    return this.simulation.isDone();
  }

  spanFrom(): Span {
    return { end: this.known, level: 0 };
  }

  runUntil(end: number): void {
    this.simulation.tryUntil(end);
  }

  commit({ to, result }: Batch): boolean {
    const { tally } = this.simulation;
    tally.generated += result[Field.generated] as number;
    tally.states += result[Field.states] as number;
    tally.longest = Math.max(tally.longest, result[Field.longest] as number);
    for (const [slot, count] of tally.taken.entries())
      tally.taken[slot] = count + (result[Field.taken + slot] as number);
    this.simulation.traces = to;
    this.simulation.poll(true);
    return true;
  }
}
