/**
 * Runs a breadth-first search or a simulation on several workers, with the same result as on one.
 */

import type { Identification } from '../disk/spilled-states.ts';
import {
  BreadthFirstSearch,
  type SearchOptions,
  type SearchPlan,
  type SearchResources,
} from '../explore/breadth-first.ts';
import type { SearchResult } from '../explore/search-result.ts';
import { type Simulated, Simulation, type SimulationSettings } from '../explore/simulation.ts';
import { StateTable } from '../explore/state-table.ts';
import { completed, type Stepwise } from '../explore/stepwise.ts';
import { mayCallTlcGet } from '../run-host.ts';
import type { Specification } from '../specification.ts';
import type { Evaluator } from './batch.ts';
import { BehaviourJob, behaviourEvaluator } from './behaviours.ts';
import { Expansion, ExpansionJob } from './expansion.ts';
import { WorkerPool } from './pool.ts';
import { type Job, Scheduler } from './scheduler.ts';
import { SharedStates } from './shared-states.ts';
import type { Threads, WorkerStatistics } from './threads.ts';
import { growingMemory } from './value-store.ts';

interface Request {
  readonly mode?: string;
  readonly coverage?: boolean;
  readonly onCoverage?: unknown;
  readonly onBehaviour?: unknown;
}

/** Why the search cannot use further workers, if that is known before it starts. */
export function whySequential(spec: Specification, request: Request): string | undefined {
  if (request.mode === 'depthFirst') return 'a depth-first search is sequential';
  if (request.coverage === true || request.onCoverage) return 'coverage counts every evaluation';
  if (spec.possible.length > 0) return '_POSSIBLE observes every state';
  if (request.mode === 'simulate' && spec.liveness.length > 0)
    return 'temporal properties are checked on the simulated behaviours';
  if (request.mode === 'simulate')
    return request.onBehaviour === undefined ? undefined : 'every behaviour is written';
  if (spec.liveness.length === 0) return undefined;
  if (spec.symmetry !== undefined || spec.view !== undefined)
    return 'temporal properties are combined with SYMMETRY or VIEW';
  return mayCallTlcGet(spec) ? 'temporal properties are combined with TLCGet' : undefined;
}

export function fallbackRemark(reason: string): string {
  return `the search fell back to one worker, because ${reason}`;
}

export class ParallelSearch {
  statistics: WorkerStatistics | undefined;
  /** Set if workers left or were stopped. */
  remark: string | undefined;
  private readonly threads: Threads;
  private states: SharedStates | undefined;
  private pool: WorkerPool | undefined;
  private delegated = 0;

  constructor(threads: Threads) {
    this.threads = threads;
  }

  /**
   * The table that `search` starts with. Until the workers start it is an ordinary one, which is
   * faster, except under VIEW or SYMMETRY, where moving the states would compute every key again.
   * Throws EvaluationError if SYMMETRY is not a set of permutations.
   */
  tableFor(spec: Specification): StateTable {
    const states = new SharedStates(spec, growingMemory(), true);
    this.states = states;
    return states.isReduced ? states : new StateTable(states.width);
  }

  readonly search = (
    plan: SearchPlan,
    resources: SearchResources,
    options: SearchOptions,
  ): Stepwise<SearchResult> => {
    const search = new BreadthFirstSearch(plan, resources, options);
    return search.run(() => this.expandAll(search, plan, resources, options.statesMax));
  };

  /** Ends the workers, which hold on to the table. The search goes on with new ones. */
  readonly identifyOnDisk = (): Identification => {
    const states = this.states as SharedStates;
    this.pool?.dismiss();
    return {
      fingerprints: states.useFingerprints('writer'),
      keyOf: (codes) => states.keyOf(codes),
      isReduced: states.isReduced,
    };
  };

  readonly simulate = (
    plan: SearchPlan,
    resources: SearchResources,
    settings: SimulationSettings,
  ): Simulated => {
    const { table, clock } = resources;
    const { seed, depth } = settings;
    const simulation = new Simulation(plan, resources, settings);
    const { watchBehaviour: _, ...unwatched } = settings;
    const scratch = new Simulation(plan, { table, clock }, unwatched, simulation.initial);
    const pool = new WorkerPool(this.threads, { mode: 'simulate', seed, depth });
    const job = new BehaviourJob(simulation);
    return simulation.run(() =>
      completed(this.schedule(job, behaviourEvaluator(scratch), pool, clock)),
    );
  };

  private *expandAll(
    search: BreadthFirstSearch,
    plan: SearchPlan,
    { steps, clock }: SearchResources,
    statesMax: number | undefined,
  ): Stepwise<void> {
    const states = this.states as SharedStates;
    const withSteps = steps !== undefined;
    const evaluator = new Expansion(plan, states, withSteps, () => states.size);
    do {
      const { memory, isOnDisk } = states;
      const job = new ExpansionJob(search, states, steps, statesMax);
      const task = { mode: 'breadthFirst', memory, withSteps, isOnDisk } as const;
      this.pool = new WorkerPool(this.threads, task, states);
      yield* this.schedule(job, evaluator, this.pool, clock);
    } while (!search.isDone());
  }

  private *schedule(
    job: Job,
    evaluator: Evaluator,
    pool: WorkerPool,
    clock: () => number,
  ): Stepwise<void> {
    const scheduler = new Scheduler(job, evaluator, pool, clock);
    try {
      yield* scheduler.run();
    } finally {
      const { delegated, parallelMilliseconds, fallback } = scheduler;
      this.delegated += delegated;
      this.statistics = {
        workers: this.threads.workers,
        delegated: this.delegated / Math.max(1, job.position),
        parallelSeconds: (this.statistics?.parallelSeconds ?? 0) + parallelMilliseconds / 1000,
      };
      if (fallback !== undefined) this.remark = fallbackRemark(fallback);
      else if (pool.failure !== undefined)
        this.remark = `a worker left the search, because ${pool.failure}`;
    }
  }
}
