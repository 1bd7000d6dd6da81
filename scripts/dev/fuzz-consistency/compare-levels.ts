/**
 * Compares the checker for every transactional and register level with a direct implementation of
 * its definition, on generated histories. The fuzzer uses it, and the tests run a sample. It also
 * checks that each level that holds implies its weaker levels.
 */

import { Budget } from '../../../harness/consistency/budget.ts';
import { formatNdjson } from '../../../harness/consistency/formats/ndjson.ts';
import { formatJepsenTransactions } from '../../../harness/consistency/formats/write-transactions.ts';
import { type LevelName, transactionalLevels } from '../../../harness/consistency/levels.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { causalConsistency } from '../../../harness/consistency/registers/causal.ts';
import { judgeRegisters } from '../../../harness/consistency/registers/judge.ts';
import { registerLevels } from '../../../harness/consistency/registers/register-levels.ts';
import { sessionViews } from '../../../harness/consistency/registers/session-views.ts';
import type { Compiled } from '../../../harness/consistency/transactions/compiled.ts';
import {
  addReads,
  addRealTime,
  addSessions,
  addWrites,
  kinds,
} from '../../../harness/consistency/transactions/dependencies.ts';
import { Edges } from '../../../harness/consistency/transactions/graph.ts';
import { judgeTransactions } from '../../../harness/consistency/transactions/judge.ts';
import { searchVersionOrder } from '../../../harness/consistency/transactions/level-search.ts';
import { shapes } from '../../../harness/consistency/transactions/shapes.ts';
import { obviousRegisters } from '../../../test/harness/consistency/registers/obvious.ts';
import {
  anyRegisters,
  asStore,
  randomRegisters,
} from '../../../test/harness/consistency/registers/random.ts';
import {
  asOperations,
  store,
} from '../../../test/harness/consistency/transactions/as-operations.ts';
import { obviousLevels } from '../../../test/harness/consistency/transactions/obvious.ts';
import { randomHistory } from '../../../test/harness/consistency/transactions/random.ts';
import type { Disagreement, Tally } from './compare.ts';

type Lattice = Readonly<Record<string, { readonly implies: readonly string[] }>>;
type Verdicts = Readonly<Record<string, { readonly verdict: string }>>;

/** History number `seed`, of at most four transactions. Every level is counted. */
export function compareTransactions(seed: number, tally: Tally): Disagreement | undefined {
  const history = randomHistory(seed, 4);
  const { levels, compiled } = judgeTransactions(history);
  const obvious = obviousLevels(history);
  const message =
    difference(levels, obvious, tally) ??
    gap(levels, transactionalLevels) ??
    searched(compiled, obvious);
  return message === undefined
    ? undefined
    : { seed, text: formatJepsenTransactions(history), message };
}

/**
 * Tests the search for a version order directly, because the checker rarely needs it for such small
 * histories.
 */
function searched(
  compiled: Compiled | undefined,
  obvious: Readonly<Record<LevelName, boolean>>,
): string | undefined {
  if (compiled === undefined || compiled.findings.length > 0 || !obvious['read-committed'])
    return undefined;
  const edges = new Edges();
  addReads(compiled, edges);
  addWrites(compiled.known, edges, compiled.open);
  addSessions(compiled, edges);
  const nodes = compiled.committed.length + addRealTime(compiled, edges);
  for (const [name, shape] of Object.entries(shapes)) {
    if ((shape.edges & kinds.rw) === 0) continue;
    const { verdict } = searchVersionOrder(compiled, shape, { nodes, edges }, new Budget({}, 0));
    if (verdict !== (obvious[name as LevelName] ? 'ok' : 'violation'))
      return `the search for ${name} says ${verdict}`;
  }
  return undefined;
}

/**
 * History number `seed`, of at most fourteen transactions. It is strictly serializable exactly if
 * the store is linearizable.
 */
export function compareStrict(seed: number, tally: Tally): Disagreement | undefined {
  const history = randomHistory(seed, 14);
  const { levels } = judgeTransactions(history);
  const { verdict } = checkLinearizable(asOperations(history), store(history.model), {
    afterInfo: 'go on',
  });
  const isJudged = verdict === 'ok' || verdict === 'violation';
  const expected = { 'strict-serializable': verdict === 'ok' };
  const message =
    (isJudged ? difference(levels, expected, tally) : 'the search did not finish') ??
    gap(levels, transactionalLevels);
  return message === undefined
    ? undefined
    : { seed, text: formatJepsenTransactions(history), message };
}

/**
 * History number `seed`: at most five operations on a store of registers, or six in every tenth
 * history. Every second history has arbitrary reads, because well-behaved sessions rarely
 * distinguish the variants of causal consistency.
 */
export function compareRegisters(seed: number, tally: Tally): Disagreement | undefined {
  const history =
    seed % 2 === 1 ? anyRegisters(seed) : randomRegisters(seed, seed % 10 === 0 ? 6 : 5);
  const store = asStore(history);
  const { levels, compiled } = judgeRegisters(store, kv);
  const obvious = obviousRegisters(history);
  const message =
    difference(levels, obvious, tally) ?? gap(levels, registerLevels) ?? causal(compiled, obvious);
  return message === undefined ? undefined : { seed, text: formatNdjson(store), message };
}

/**
 * Tests the causal consistency algorithms directly, because a level's verdict is often inferred
 * from other levels.
 */
function causal(
  compiled: Compiled | undefined,
  obvious: ReturnType<typeof obviousRegisters>,
): string | undefined {
  if (compiled === undefined || compiled.findings.length > 0) return undefined;
  const consistency = causalConsistency(compiled) === 'ok';
  for (const level of ['pram', 'causal-memory'] as const) {
    const holds = sessionViews(compiled, level) === 'ok';
    if (holds !== obvious[level]) return `the algorithm of ${level} says ${holds}`;
  }
  if (consistency === obvious['causal-consistency']) return undefined;
  return `the algorithm of causal consistency says ${consistency}`;
}

/** The first level whose verdict differs from its definition. */
function difference(
  levels: Verdicts,
  obvious: Readonly<Record<string, boolean>>,
  tally: Tally,
): string | undefined {
  for (const [name, holds] of Object.entries(obvious)) {
    const expected = holds ? 'ok' : 'violation';
    tally[expected]++;
    const { verdict } = levels[name]!;
    if (verdict !== expected) return `${name} is ${expected} by definition, and was ${verdict}`;
  }
  return undefined;
}

/**
 * Finds a broken implication: a weaker level that fails while a stronger one holds, or the converse
 * for violations.
 */
export function gap(levels: Verdicts, lattice: Lattice): string | undefined {
  for (const [name, { implies }] of Object.entries(lattice))
    for (const weaker of implies) {
      const above = levels[name]!.verdict;
      const below = levels[weaker]!.verdict;
      if (above !== below && (above === 'ok' || below === 'violation'))
        return `${name} is ${above}, and the weaker ${weaker} is ${below}`;
    }
  return undefined;
}
