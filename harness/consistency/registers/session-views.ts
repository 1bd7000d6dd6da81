/**
 * PRAM (Lipton and Sandberg 1988) and causal memory (Ahamad et al. 1995) of registers. Both
 * require, for each session, one order of all writes and its own reads in which every read returns
 * the latest write. Under PRAM that order follows the order of each session; under causal memory it
 * follows the causal order.
 *
 * With unique values no search is needed: the order exists unless saturation with the session's
 * reads finds a cycle (Wei et al. 2016 for PRAM; Bouajjani et al. 2017 for causal memory).
 */
import { Budget } from '../budget.ts';
import { sessionsOf } from '../transactions/clocks.ts';
import { type Compiled, initial } from '../transactions/compiled.ts';
import { addReads, addSessions, kinds } from '../transactions/dependencies.ts';
import type { Edges } from '../transactions/graph.ts';
import { forbiddenCycle, saturatedGraph } from '../transactions/known-graph.ts';
import { Saturation } from '../transactions/saturation.ts';
import type { Witness } from '../transactions/witness.ts';

/** A cycle in the view of one session. */
export interface ViewCycle {
  readonly process: string;
  readonly witness: Witness;
}

/** Assumes that every value that was read was written. */
export function sessionViews(
  compiled: Compiled,
  level: 'pram' | 'causal-memory',
  budget: Budget = new Budget({}, 0),
): 'ok' | 'unknown' | ViewCycle {
  const { reads, transactions } = compiled;
  const saturation = new Saturation(compiled);
  for (const readers of readersBySession(compiled)) {
    const start = (edges: Edges) => {
      addSessions(compiled, edges);
      if (level === 'causal-memory') addReads(compiled, edges);
      else
        for (const reader of readers) {
          const from = reads.from[reads.first[reader]!]!;
          if (from !== initial) edges.add(from, reader, kinds.wr);
        }
      return 0;
    };
    const saturated = saturation.run({ start, readers, budget });
    if (saturated.outcome === 'incomplete') return 'unknown';
    if (saturated.outcome === 'complete') continue;
    const cycle = forbiddenCycle(
      compiled,
      saturatedGraph(saturated),
      'strong-session-serializable',
    )!;
    const anomaly = level === 'pram' ? 'session-violation' : 'causality-violation';
    return { process: transactions[readers[0]!]!.process, witness: { ...cycle, anomaly } };
  }
  return 'ok';
}

function readersBySession(compiled: Compiled): number[][] {
  const { reads, committed } = compiled;
  const { session, sessions } = sessionsOf(compiled);
  const readers: number[][] = Array.from({ length: sessions }, () => []);
  for (let t = 0; t < committed.length; t++)
    if (reads.first[t] !== reads.first[t + 1]) readers[session[t]!]!.push(t);
  return readers.filter(({ length }) => length > 0);
}
