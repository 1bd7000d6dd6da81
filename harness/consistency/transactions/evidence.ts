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
  const forced = usedOrders(compiled, witness).map((one): Forced => {
    const { first, reader } = one;
    if (anomaly.endsWith('-realtime') && end[first]! < invoke[reader]!)
      return { ...one, isTimed: true };
    const chain = causalChain(compiled, first, reader, chainRules[anomaly]);
    return chain === undefined ? one : { ...one, chain };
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
  const { reads } = compiled;
  const before = predecessors(compiled);
  const next = new Map<number, Step>();
  const chainFrom = (step: Step) => {
    const chain = [step];
    while (chain.at(-1)!.to !== last) chain.push(next.get(chain.at(-1)!.to)!);
    return chain;
  };
  let layer = [last];
  for (let count = 0; layer.length > 0; count++) {
    for (const to of count > 0 || rule.endsInSession ? [...layer] : [])
      for (let from = before[to]!; from !== -1 && from !== last; from = before[from]!) {
        const step = { from, to, kind: kinds.session };
        if (from === first && rule.startsInSession && count >= rule.readsMin)
          return chainFrom(step);
        if (next.has(from)) break;
        next.set(from, step);
        layer.push(from);
      }
    if (count === rule.readsMax) break;
    const sources: number[] = [];
    for (const to of layer)
      for (const from of reads.from.subarray(reads.first[to]!, reads.first[to + 1]!)) {
        const step = { from, to, kind: kinds.wr };
        if (from === first) return chainFrom(step);
        if (from === initial || from === last || next.has(from)) continue;
        next.set(from, step);
        sources.push(from);
      }
    layer = sources;
  }
  return undefined;
}
