/**
 * Completes a witness, so that a user can check each of its claims. Where an order between two
 * writers is forced by a reader, the witness gains that reader, and the chain of reads and sessions
 * by which the reader had to see the first writer.
 */
import type { AnomalyName } from './anomalies.ts';
import { type Forced, predecessors } from './clocks.ts';
import { type Compiled, initial } from './compiled.ts';
import type { Step } from './cycles.ts';
import { kinds } from './dependencies.ts';
import { earlierReader } from './reasons.ts';
import type { Witness } from './witness.ts';

/** The chains that make a write visible at some level. */
interface ChainRule {
  readonly startsInSession: boolean;
  readonly endsInSession: boolean;
  readonly readsMin: number;
  readonly readsMax: number;
}

const causal = { startsInSession: true, endsInSession: true, readsMin: 0, readsMax: Infinity };

const chainRules: Readonly<Partial<Record<AnomalyName, ChainRule>>> = {
  'non-monotonic-read': { ...causal, startsInSession: false, readsMin: 1, readsMax: 1 },
  'non-monotonic-write': { ...causal, endsInSession: false, readsMin: 1, readsMax: 1 },
  'write-before-its-cause': {
    ...causal,
    startsInSession: false,
    endsInSession: false,
    readsMin: 1,
  },
  'session-violation': { ...causal, readsMax: 1 },
};

export function withEvidence(compiled: Compiled, witness: Witness): Witness {
  const { anomaly, cycle = [] } = witness;
  const { end, invoke, process } = compiled.times;
  const forced = usedOrders(compiled, witness).map((order): Forced => {
    const { first, reader } = order;
    if (anomaly.endsWith('-realtime') && end[first]! < invoke[reader]!)
      return { ...order, isTimed: true };
    const chain = causalChain(compiled, first, reader, chainRules[anomaly]);
    return chain === undefined ? order : { ...order, chain };
  });
  const transactions = new Set(witness.transactions);
  for (const { first, reader, chain = [] } of forced)
    for (const t of [first, reader, ...chain.map(({ to }) => to)]) transactions.add(t);
  for (const { from, to, kind } of cycle)
    if (kind === kinds.follows || (kind === kinds.session && process[from] !== process[to]))
      transactions.add(earlierReader(compiled, from, to) ?? to);
  const untimed = anomaly.endsWith('-process') && {
    cycle: cycle.map((step) => ({ ...step, isUntimed: true })),
  };
  return {
    ...witness,
    ...untimed,
    transactions: [...transactions],
    ...(witness.forced && { forced }),
  };
}

/** One forced order for each step that rests on one. */
function usedOrders({ reads }: Compiled, { cycle, forced = [] }: Witness): readonly Forced[] {
  const sources = (t: number) => reads.from.subarray(reads.first[t]!, reads.first[t + 1]!);
  const orderOf = ({ from, to, kind }: Step) =>
    forced.find(({ first, second }) => {
      if (second !== to) return false;
      if (kind === kinds.rw) return sources(from).includes(first);
      return first === from && (kind === kinds.ww || kind === kinds.forced);
    });
  return cycle?.flatMap((step) => orderOf(step) ?? []) ?? forced;
}

/**
 * A chain of session and wr steps with the fewest reads. Neighbouring session steps are merged into
 * one.
 */
export function causalChain(
  compiled: Compiled,
  first: number,
  last: number,
  rule: ChainRule = causal,
): Step[] | undefined {
  return new ChainSearch(compiled, first, last).shortestChain(rule);
}

/**
 * A breadth-first search backwards from `last` to `first`. Layer n has the transactions from which
 * a chain with n reads leads to `last`.
 */
class ChainSearch {
  readonly #reads: Compiled['reads'];
  readonly #predecessors: Int32Array;
  readonly #first: number;
  readonly #last: number;
  /** For each transaction that was reached, the first step of its chain to `last`. */
  readonly #nextSteps = new Map<number, Step>();
  #layer: number[];

  constructor(compiled: Compiled, first: number, last: number) {
    this.#reads = compiled.reads;
    this.#predecessors = predecessors(compiled);
    this.#first = first;
    this.#last = last;
    this.#layer = [last];
  }

  shortestChain(rule: ChainRule): Step[] | undefined {
    for (let readCount = 0; this.#layer.length > 0; readCount++) {
      if (readCount > 0 || rule.endsInSession) {
        const sessionStep = this.#followSessions(
          rule.startsInSession && readCount >= rule.readsMin,
        );
        if (sessionStep !== undefined) return this.#chainFrom(sessionStep);
      }
      if (readCount === rule.readsMax) break;
      const readStep = this.#followReads();
      if (readStep !== undefined) return this.#chainFrom(readStep);
    }
    return undefined;
  }

  /**
   * Adds the earlier transactions of the layer's sessions to the layer. Returns the step from
   * `first` if that is one of them, and the chain may start with a session step here.
   */
  #followSessions(mayStart: boolean): Step | undefined {
    const before = this.#predecessors;
    for (const to of [...this.#layer])
      for (let from = before[to]!; from !== -1 && from !== this.#last; from = before[from]!) {
        const step = { from, to, kind: kinds.session };
        if (from === this.#first && mayStart) return step;
        if (this.#nextSteps.has(from)) break;
        this.#nextSteps.set(from, step);
        this.#layer.push(from);
      }
    return undefined;
  }

  /**
   * Replaces the layer with the writers that it read from. Returns the step from `first` if that is
   * one of them.
   */
  #followReads(): Step | undefined {
    const reads = this.#reads;
    const writers: number[] = [];
    for (const to of this.#layer)
      for (const from of reads.from.subarray(reads.first[to]!, reads.first[to + 1]!)) {
        const step = { from, to, kind: kinds.wr };
        if (from === this.#first) return step;
        if (from === initial || from === this.#last || this.#nextSteps.has(from)) continue;
        this.#nextSteps.set(from, step);
        writers.push(from);
      }
    this.#layer = writers;
    return undefined;
  }

  #chainFrom(step: Step): Step[] {
    const chain = [step];
    while (chain.at(-1)!.to !== this.#last) chain.push(this.#nextSteps.get(chain.at(-1)!.to)!);
    return chain;
  }
}
