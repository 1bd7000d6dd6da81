/**
 * Checks temporal properties on a part of the state graph: during a search, at its limit, and in a
 * simulation. A fair lasso in a part is a behaviour of the specification, because ENABLED is
 * evaluated and not read off the edges. A part without such a lasso proves nothing.
 */

import { seededRandom } from '../lib/random.ts';
import type { Pauses } from './explore/breadth-first.ts';
import { FoundSteps } from './explore/found-steps.ts';
import { OverLimit } from './explore/limits.ts';
import type { SearchResult } from './explore/search-result.ts';
import { StateTable } from './explore/state-table.ts';
import {
  type LivenessFinding,
  type LivenessOptions,
  livenessVerdict,
  type Searched,
} from './liveness-verdict.ts';
import { withHost } from './modules/host.ts';
import type { Specification } from './specification.ts';
import type { LivenessPlan } from './temporal/liveness.ts';

/** By this factor, the last check may exceed the limit on time or memory that ended the search. */
export const limitAllowance = 1.1;

/**
 * A pause examines the first eighth of the expanded states, and each part is three times the
 * previous one. So all parts together are at most 3/16 of the complete graph. States are counted,
 * not seconds, so that a run is reproducible.
 */
const lag = 8;
const growth = 3;
const firstSize = 2048;

/** The number of simulated states that are checked together, at most. */
const batchMax = 1 << 15;

export class PartialLiveness {
  /** A violation, or the reason why no further part is checked. */
  finding: LivenessFinding | undefined;
  private readonly spec: Specification;
  private readonly plan: LivenessPlan;
  private readonly options: LivenessOptions;
  private behaviours: (readonly Int32Array[])[] = [];
  private pending = 0;
  private batchSize = 1;

  constructor(spec: Specification, plan: LivenessPlan, options: LivenessOptions) {
    this.spec = spec;
    this.plan = plan;
    this.options = options;
  }

  /** For a breadth-first search, which a counterexample ends. */
  pauses(recorded: Pick<Searched, 'steps' | 'recording'>): Pauses {
    return {
      from(expanded) {
        let pause = lag * firstSize;
        while (pause < expanded) pause *= growth;
        return pause;
      },
      reach: (found, expanded) => {
        this.check({ ...found, ...recorded, prefix: expanded / lag }, this.options);
        if (this.finding?.loop !== undefined) throw new OverLimit();
      },
    };
  }

  /**
   * The counterexample of a search that ended early. If time or memory is limited, smaller parts
   * come first.
   */
  afterSearch(found: Searched & SearchResult): LivenessFinding | undefined {
    const { secondsMax, bytesMax } = this.options;
    const expanded = found.prefix ?? found.distinct - found.queue;
    const limits = this.extendedLimits(found.bytes);
    let size =
      secondsMax === undefined && bytesMax === undefined
        ? expanded
        : Math.ceil(expanded / growth ** 4);
    for (; size < expanded; size *= growth) this.check({ ...found, prefix: size }, limits);
    this.check({ ...found, prefix: expanded }, limits);
    // An evaluation error is left to a complete search, which may never evaluate that formula in
    // that state.
    return this.finding?.loop === undefined ? undefined : this.finding;
  }

  /** Collects a simulated behaviour. Throws OverLimit to end the simulation at a violation. */
  readonly onBehaviour = (rows: readonly Int32Array[]): void => {
    if (rows.length === 0 || this.finding !== undefined) return;
    this.behaviours.push(rows);
    this.pending += rows.length;
    if (this.pending < this.batchSize) return;
    this.batchSize = Math.min(this.pending * growth, batchMax);
    if (this.checkBehaviours()?.verdict === 'violation') throw new OverLimit();
  };

  /**
   * Checks the behaviours collected since the last call. A lasso may combine the steps of several.
   */
  checkBehaviours(): LivenessFinding | undefined {
    this.check(graphOf(this.behaviours, this.spec.variables.length), this.extendedLimits(0));
    this.behaviours = [];
    this.pending = 0;
    return this.finding;
  }

  private check(part: Searched, options: LivenessOptions): void {
    if (part.prefix === 0) return;
    // The search's own random numbers must not depend on these checks.
    this.finding ??= withHost({ random: seededRandom(0) }, () =>
      livenessVerdict(this.spec, this.plan, part, options),
    );
  }

  private extendedLimits(bytes: number): LivenessOptions {
    const { secondsMax, bytesMax, memory, milliseconds } = this.options;
    const extended = (...amounts: number[]): number => Math.max(...amounts) * limitAllowance;
    return {
      ...this.options,
      ...(secondsMax && { secondsMax: extended(secondsMax, milliseconds() / 1000) }),
      ...(bytesMax && { bytesMax: extended(bytesMax, bytes, memory?.used() ?? 0) }),
    };
  }
}

function graphOf(behaviours: readonly (readonly Int32Array[])[], width: number): Searched {
  const table = new StateTable(width);
  for (const [first] of behaviours) table.add(first as Int32Array);
  const initialStates = table.size;
  const successors = Array.from({ length: initialStates }, (): number[] => []);
  for (const rows of behaviours)
    for (const [i, codes] of rows.entries()) {
      const source = table.row;
      if (table.add(codes)) successors.push([]);
      if (i > 0) successors[source]?.push(table.row);
    }
  const steps = new FoundSteps();
  for (const targets of successors) {
    steps.begin();
    for (const target of targets) steps.add(target);
  }
  return { table, initialStates, steps, prefix: table.size, bytes: table.bytes };
}
