/** Levels on histories of realistic length, and under limits on steps and time. */
import { describe, expect, it } from 'vitest';
import { Budget } from '../../../harness/consistency/budget.ts';
import { conclude, transactionalLevels } from '../../../harness/consistency/levels.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { judgeRegisters } from '../../../harness/consistency/registers/judge.ts';
import { registerLevels } from '../../../harness/consistency/registers/register-levels.ts';
import { compile } from '../../../harness/consistency/transactions/compile.ts';
import { judgeTransactions } from '../../../harness/consistency/transactions/judge.ts';
import {
  forbiddenCycle,
  knownGraph,
} from '../../../harness/consistency/transactions/known-graph.ts';
import { searchVersionOrder } from '../../../harness/consistency/transactions/level-search.ts';
import { shapes } from '../../../harness/consistency/transactions/shapes.ts';
import { timesOf } from '../../../harness/consistency/transactions/times.ts';
import type {
  Access,
  Transaction,
} from '../../../harness/consistency/transactions/transactions.ts';
import { gap } from '../../../scripts/dev/fuzz-consistency/compare-levels.ts';
import { cases } from '../../effort.ts';
import { asStore } from './registers/random.ts';
import { randomFrom } from './transactions/random.ts';
import { type Store, simulatedHistory } from './transactions/simulated.ts';

const registers: Store = {
  transactions: 3000,
  clients: 12,
  keys: 4,
  accessesMax: 1,
  isolation: 'serializable',
  lags: true,
};
const snapshots: Store = {
  transactions: 700,
  clients: 8,
  keys: 12,
  accessesMax: 4,
  isolation: 'snapshot',
  lags: true,
};

const verdictsOf = (levels: Readonly<Record<string, { readonly verdict: string }>>) =>
  Object.values(levels).map(({ verdict }) => verdict);

describe('thousands of operations on lagging replicas', () => {
  const history = simulatedHistory(1, registers);

  it('are sequential, and not linearizable', () => {
    const { levels } = judgeRegisters(asStore(history), kv);
    expect([levels.sequential.verdict, levels.linearizable.verdict]).toEqual(['ok', 'violation']);
  });

  it('are causal, and not sequential, once two sessions miss each other’s write', () => {
    const step = (process: string, invoke: number, access: Access): Transaction => ({
      process,
      invoke,
      return: invoke + 1,
      outcome: 'ok',
      accesses: [access],
    });
    const transactions = [
      ...history.transactions,
      step('p', 1e6, { type: 'write', key: 'a', value: 1 }),
      step('q', 1e6, { type: 'write', key: 'b', value: 1 }),
      step('p', 2e6, { type: 'read', key: 'b', value: null }),
      step('q', 2e6, { type: 'read', key: 'a', value: null }),
    ];
    const { levels } = judgeRegisters(asStore({ ...history, transactions }), kv);
    expect(levels).toMatchObject({
      sequential: { verdict: 'violation' },
      'causal-memory': { verdict: 'ok' },
      'causal-convergence': { verdict: 'ok' },
    });
  });
});

describe('hundreds of transactions under snapshot isolation', () => {
  it.each([
    [false, 'strong-snapshot-isolation'],
    [true, 'strong-session-snapshot-isolation'],
  ] as const)('have no unknown level (replicas lag: %s)', (lags, strongest) => {
    const { levels } = judgeTransactions(simulatedHistory(2, { ...snapshots, lags }));
    expect(verdictsOf(levels)).not.toContain('unknown');
    expect([levels[strongest].verdict, levels.serializable.verdict]).toEqual(['ok', 'violation']);
  });

  it.each(['update-atomic', 'prefix', 'consistent-view', 'snapshot-isolation'] as const)(
    'get a version order from the search that has no cycle forbidden by %s',
    (level) => {
      const history = simulatedHistory(3, snapshots);
      const compiled = compile(history, timesOf(history.transactions));
      const certain = knownGraph(compiled, undefined);
      const found = searchVersionOrder(compiled, shapes[level], certain, new Budget({}, 0));
      if (found.verdict !== 'ok') expect.fail(found.verdict);
      expect(forbiddenCycle(compiled, knownGraph(compiled, found.order), level)).toBeUndefined();
    },
  );
});

describe('no level is unknown below one that holds, or above one that is violated', () => {
  /**
   * Small limits leave some levels unknown. The clock advances by one millisecond whenever it is
   * read.
   */
  function* limits() {
    for (let seed = 0; seed < cases(60, 20); seed++) {
      let now = 0;
      const limit = 2 ** ((seed >> 1) % 7);
      yield {
        seed,
        ...(seed % 2 === 0 ? { stepsMax: limit } : { millisMax: 4 * limit, clock: () => now++ }),
      };
    }
  }

  it.each([
    ['transactions', transactionalLevels],
    ['registers', registerLevels],
  ])('in whatever order the levels of %s are checked', (_, levels) => {
    const lattice: Readonly<Record<string, { readonly implies: readonly string[] }>> = levels;
    const withWeaker = (name: string): string[] => [
      name,
      ...lattice[name]!.implies.flatMap(withWeaker),
    ];
    for (let seed = 0; seed < 100; seed++) {
      const random = randomFrom(seed);
      const unchecked = Object.keys(lattice);
      const holding = withWeaker(unchecked[random(unchecked.length)]!);
      const verdicts = new Map<string, { readonly verdict: string }>();
      const table = { lattice, verdicts, implied: () => ({ verdict: 'violation' }) };
      while (unchecked.length > 0) {
        const name = unchecked.splice(random(unchecked.length), 1)[0]!;
        const truth = holding.includes(name) ? 'ok' : 'violation';
        conclude(table, name, { verdict: random(2) === 0 ? 'unknown' : truth });
      }
      expect(gap(Object.fromEntries(verdicts), lattice), `seed ${seed}`).toBeUndefined();
    }
  });

  it('for transactions', () => {
    let mixed = 0;
    for (const { seed, ...options } of limits()) {
      const history = simulatedHistory(seed, {
        ...snapshots,
        transactions: 150,
        lags: seed % 3 > 0,
      });
      const { levels } = judgeTransactions({ ...history, isUntimed: seed % 5 === 0 }, options);
      expect(gap(levels, transactionalLevels), `seed ${seed}`).toBeUndefined();
      if (new Set(verdictsOf(levels)).size === 3) mixed++;
    }
    expect(mixed).toBeGreaterThan(2);
  });

  it('for registers', () => {
    let mixed = 0;
    for (const { seed, ...options } of limits()) {
      const history = simulatedHistory(seed, { ...registers, transactions: 400 });
      const { levels } = judgeRegisters(asStore(history), kv, options);
      expect(gap(levels, registerLevels), `seed ${seed}`).toBeUndefined();
      if (new Set(verdictsOf(levels)).size === 3) mixed++;
    }
    expect(mixed).toBeGreaterThan(2);
  });
});
