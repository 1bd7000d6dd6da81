/**
 * The levels of registers against their definitions in specs/lib: Causality, Staleness,
 * Convergence.
 */
import { describe, expect, it } from 'vitest';
import { kv } from '../../../../harness/consistency/objects/kv.ts';
import { causalConsistency } from '../../../../harness/consistency/registers/causal.ts';
import { judgeRegisters } from '../../../../harness/consistency/registers/judge.ts';
import type { RegisterLevel } from '../../../../harness/consistency/registers/register-levels.ts';
import { sessionViews } from '../../../../harness/consistency/registers/session-views.ts';
import type { Compiled } from '../../../../harness/consistency/transactions/compiled.ts';
import type {
  Access,
  Transaction,
  TransactionalHistory,
} from '../../../../harness/consistency/transactions/transactions.ts';
import { cases } from '../../../effort.ts';
import { availableTlc } from '../../../models/available-tlc.ts';
import { type Question, tla, tlaSet, tlcVerdict, valuesOf } from '../definitions.ts';
import { anyRegisters, asStore, randomRegisters } from './random.ts';

const tlc = await availableTlc();
const levels: readonly RegisterLevel[] = [
  'causal-consistency',
  'causal-memory',
  'causal-convergence',
  'sequential',
];

/**
 * Seeds of histories in which something differs that chance seldom brings: what they satisfy was
 * found out by permutations (obvious.ts), and is looked at again here.
 */
const found: Readonly<Record<string, readonly number[]>> = {
  'causal-consistency causal-convergence causal-memory sequential': [0, 4, 5, 8],
  '': [1, 2, 3, 6],
  'causal-consistency causal-convergence causal-memory': [107, 323, 327, 795],
  'causal-consistency': [234, 876, 1434, 2186],
  'causal-consistency causal-memory': [480, 609, 727, 1413],
};
const chosen = Object.entries(found).map(
  ([held, seeds]) => [held, seeds.slice(0, cases(4, 1))] as const,
);

const any = (seeds: readonly number[]) =>
  seeds.map((seed) => ({ seed, history: anyRegisters(seed) }));

/**
 * The definition tries all relations between operations of different sessions, which takes its time
 * for five.
 */
const isShort = ({ history }: { readonly history: TransactionalHistory }) =>
  history.transactions.length < 5;

const one = (
  process: string,
  at: number,
  type: 'read' | 'write',
  value: number | null,
  key = 'x',
) =>
  ({
    process,
    invoke: at,
    return: at + 1,
    outcome: 'ok',
    accesses: [{ type, key, value } as Access],
  }) satisfies Transaction;

/**
 * A session goes back to what it knows to be replaced: by the writer's session, and by what it read
 * itself.
 */
const byHand = [
  [
    one('a', 1, 'write', 1),
    one('a', 3, 'write', 2),
    one('b', 5, 'read', 2),
    one('b', 7, 'read', 1),
  ],
  [
    one('a', 1, 'write', 1),
    one('b', 3, 'read', 1),
    one('b', 5, 'write', 2),
    one('b', 7, 'read', 1),
  ],
].map((transactions, at) => {
  const history: TransactionalHistory = { model: 'rw-register', transactions };
  return { seed: -1 - at, history };
});

/**
 * Session b applies a's write of x after its own, as its reads of z and y show, and still reads its
 * own value.
 */
const convergentButNotPram: TransactionalHistory = {
  model: 'rw-register',
  transactions: [
    one('a', 1, 'write', 1, 'z'),
    one('b', 2, 'write', 2),
    one('a', 3, 'write', 1),
    one('b', 4, 'read', null, 'z'),
    one('a', 5, 'write', 1, 'y'),
    one('b', 6, 'read', 1, 'y'),
    one('b', 8, 'read', 2),
  ],
};

/** Of each kind; those of unknown outcome are left out. */
function histories(count: number) {
  const found = any(Array.from({ length: count / 2 }, (_, seed) => seed));
  for (let seed = 0; found.length < count; seed++) {
    const history = randomRegisters(seed, 5);
    const isKnown = history.transactions.every(({ outcome }) => outcome === 'ok');
    if (isKnown && history.transactions.length > 2) found.push({ seed, history });
  }
  return found;
}

function text({ transactions }: TransactionalHistory): string {
  const records = transactions.map(({ process, invoke, return: end, accesses }) => {
    const { type, key, value } = accesses[0]!;
    return `[session |-> ${tla(process)}, start |-> ${invoke}, end |-> ${end}, type |-> "${type}", key |-> ${tla(key)}, value |-> ${tla(value)}]`;
  });
  return `<<${records.join(', ')}>>`;
}

/** Everything that was read was written, and not before it was asked for by its own session. */
const isThere = ({ findings }: Compiled) => findings.length === 0;

describe('the levels of specs/lib/Causality.tla', () => {
  const more = any(Array.from({ length: cases(60, 10) }, (_, n) => 50 + n)).filter(isShort);
  const all = [...any(chosen.flatMap(([, seeds]) => seeds)), ...byHand, ...more];
  const ours = all.map(({ history }) => {
    const { levels: judged, compiled } = judgeRegisters(asStore(history), kv);
    // These two are often settled by what another level says: here their algorithms are asked.
    const isCausal = causalConsistency(compiled!) === 'ok';
    return levels.filter((name) => {
      if (name === 'causal-consistency') return isCausal && isThere(compiled!);
      if (name === 'causal-memory')
        return isCausal && isThere(compiled!) && sessionViews(compiled!, name) === 'ok';
      return judged[name].verdict === 'ok';
    });
  });
  const question: Question = {
    extended: ['Causality'],
    expressions: all.map(({ history }) => `Levels(${text(history)})`),
  };

  it('are those of the checker', async () => {
    const values = (await valuesOf(question)) as ReadonlySet<string>[];
    for (const [at, { seed, history }] of all.entries())
      expect(new Set(ours[at]), `seed ${seed}: ${text(history)}`).toEqual(values[at]);
    const met = values.map((held) => [...held].sort().join(' '));
    for (const [held, seeds] of chosen)
      for (const seed of seeds)
        expect(met[all.findIndex((one) => one.seed === seed)], `seed ${seed}`).toBe(held);
  });

  it('include the PRAM of the checker', async () => {
    const some = [...all.map(({ history }) => history), convergentButNotPram];
    const expressions = some.map((history) => `PipelinedRAM(${text(history)})`);
    const values = await valuesOf({ extended: ['Causality'], expressions });
    const judged = some.map((history) => judgeRegisters(asStore(history), kv).levels.pram.verdict);
    expect(judged).toEqual(values.map((holds) => (holds ? 'ok' : 'violation')));
    expect([judged.includes('ok'), judged.at(-1)]).toEqual([true, 'violation']);
  });

  it.skipIf(tlc === undefined)('are those of the checker to TLC as well', async () => {
    const short = all.flatMap((one, at) => (isShort(one) ? [at] : [])).slice(0, 16);
    const asked = { ...question, expressions: short.map((at) => question.expressions[at]!) };
    const expected = short.map((at) => tlaSet(ours[at]!));
    expect(await tlcVerdict(asked, expected, tlc!)).toBe('ok');
    const first = { ...question, expressions: asked.expressions.slice(0, 1) };
    expect(await tlcVerdict(first, ['{"none"}'], tlc!)).toBe('violation');
  });
});

describe('the bounds of specs/lib/Staleness.tla', () => {
  const all = histories(cases(140, 40));
  const max = 40;
  const question: Question = {
    extended: ['Causality', 'Staleness'],
    expressions: all.map(({ history }) => {
      const one = text(history);
      return `<<LeastVersions(${one}, ${history.transactions.length}), LeastTime(${one}, ${max})>>`;
    }),
  };

  it('lie between what is certain to the checker and what one order shows', async () => {
    const values = (await valuesOf(question)) as [number, number][];
    const met = new Set<string>();
    for (const [at, { seed, history }] of all.entries()) {
      const [versions, time] = values[at]!;
      const { staleness } = judgeRegisters(asStore(history), kv);
      if (versions === -1 || staleness === undefined) continue;
      const { least, most } = staleness;
      const why = `seed ${seed}: ${text(history)}`;
      expect(least.versions, why).toBeLessThanOrEqual(versions);
      expect(most.versions, why).toBeGreaterThanOrEqual(versions);
      expect(least.time, why).toBeLessThanOrEqual(time);
      expect(most.time, why).toBeGreaterThanOrEqual(time);
      met.add(`${versions}`);
    }
    expect([...met].sort()).toEqual(expect.arrayContaining(['0', '1', '2']));
  });

  it.skipIf(tlc === undefined)('are those of the engine to TLC', async () => {
    const some = { ...question, expressions: question.expressions.slice(0, 40) };
    const values = (await valuesOf(some)) as [number, number][];
    const expected = values.map((pair) => `<<${pair.join(', ')}>>`);
    expect(await tlcVerdict(some, expected, tlc!)).toBe('ok');
    expect(await tlcVerdict(some, expected.with(3, '<<9, 9>>'), tlc!)).toBe('violation');
  });
});

/** Two sessions go on reading differently while the first of two writes has not ended yet. */
const unquiet = [
  { ...one('a', 1, 'write', 1), return: 20 },
  one('b', 2, 'write', 2),
  one('c', 4, 'read', 2),
  one('d', 6, 'read', 1),
  one('c', 8, 'read', 2),
];

/** An acknowledged write, and final reads of the initial value. */
const allLost = [one('a', 1, 'write', 1), one('b', 4, 'read', null), one('c', 6, 'read', null)];
const converged = [one('a', 1, 'write', 1), one('b', 4, 'read', 1), one('c', 6, 'read', 1)];

describe('eventual consistency as in specs/lib/Convergence.tla', () => {
  const written = [converged, allLost, unquiet].map((transactions) => {
    const history: TransactionalHistory = { model: 'rw-register', transactions };
    return { seed: -1, history };
  });
  const all = [...histories(cases(300, 60)), ...written];
  const judged = all.map(({ history }) => judgeRegisters(asStore(history), kv).levels);
  const question: Question = {
    extended: ['Naturals'],
    definitions: `Nil == "Nil"
Says(updates, saw) == {}
INSTANCE Convergence WITH Answer <- Says
Verdict(H) == IF ~Eventual(H) THEN "violation" ELSE IF SaysSomething(H) THEN "ok" ELSE "unknown"`,
    expressions: all.map(({ history }) => `Verdict(${text(history)})`),
  };

  it('is that of the checker, which calls it ok also where what is linearizable says nothing', async () => {
    const values = await valuesOf(question);
    for (const [at, { seed, history }] of all.entries()) {
      const { eventual, linearizable } = judged[at]!;
      const isImplied = values[at] === 'unknown' && linearizable.verdict === 'ok';
      const why = `seed ${seed}: ${text(history)}`;
      expect(eventual.verdict, why).toBe(isImplied ? 'ok' : values[at]);
    }
    expect(new Set(values).size).toBe(3);
    expect(values.slice(-3)).toEqual(['ok', 'violation', 'unknown']);
  });
});
