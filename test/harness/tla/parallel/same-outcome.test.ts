import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fileResolver, grammarFiles } from '../../../../harness/files.ts';
import type { CheckOptions } from '../../../../harness/tla/check.ts';
import { DiagnosticError } from '../../../../harness/tla/diagnostic.ts';
import {
  loadSpecification,
  type SpecificationFiles,
} from '../../../../harness/tla/specification.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { corpusRuns } from '../../../../scripts/dev/corpus/runs.ts';
import { tapes } from '../../../../scripts/dev/fuzz/choices.ts';
import { inMemory } from '../../../../scripts/dev/fuzz/engine.ts';
import { moduleOf } from '../../../../scripts/dev/fuzz/modules.ts';
import { filesOf } from '../../../../scripts/dev/fuzz/temporal/as-text.ts';
import { systemOf } from '../../../../scripts/dev/fuzz/temporal/systems.ts';
import { observe } from '../../../../scripts/dev/fuzz/workers.ts';
import { specFiles } from '../../../../scripts/engine/spec-files.ts';
import { cases, isWhole } from '../../../effort.ts';

await loadGrammar(grammarFiles);

/** Asserts that three workers give the result of one, and returns their outcome. */
function compared(files: SpecificationFiles, options: CheckOptions = {}, batchSize = 3) {
  const several = observe(files, options, batchSize);
  expect(several.result).toEqual(observe(files, options).result);
  expect(several.outcome.remarks?.join() ?? '').not.toMatch(/it failed|no other thread/);
  return several.outcome;
}

/** A walk on a 12 by 12 grid, with a third variable that `step` sets. */
function grid(step: string, more = '', config = '', init = 'z = 0') {
  return inMemory({
    module: 'Grid',
    spec: `---- MODULE Grid ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT M
VARIABLES x, y, z
vars == <<x, y, z>>
${more}
Init == x = 0 /\\ y = 0 /\\ ${init}
Right == x' = (x + 1) % 12 /\\ y' = y /\\ ${step}
Up == y' = (y + 1) % 12 /\\ x' = x /\\ ${step}
Spec == Init /\\ [][Right \\/ Up]_vars /\\ WF_vars(Right)
====`,
    config: `SPECIFICATION Spec CONSTANT M = {m1, m2, m3} ${config}`,
  });
}

const keep = 'UNCHANGED z';
const far = 'Near == x + y < 17';

describe('the workers share the search, and find what one worker finds', () => {
  test.each<[string, SpecificationFiles, CheckOptions, number]>([
    ['no violation', grid(keep, 'Inv == x < 12', 'INVARIANT Inv'), {}, 0],
    ['an invariant', grid(keep, far, 'INVARIANT Near'), {}, 12],
    [
      'an invariant outside the constraint',
      grid(keep, far, 'INVARIANT Near CONSTRAINT Near'),
      {},
      12,
    ],
    [
      'an action constraint',
      grid(keep, "Grows == x' + y' > x + y", 'ACTION_CONSTRAINT Grows'),
      {},
      0,
    ],
    ['a step to an old state', grid(keep, "P == [][y < 9 \\/ x' >= x]_vars", 'PROPERTY P'), {}, 13],
    ['a deadlock', grid(`x + y < 15 /\\ ${keep}`), {}, 11],
    ['an evaluation error', grid("z' = 0 * (1 \\div (17 - x - y))"), {}, 255],
    ['an Assert', grid(`Assert(x + y < 17, "far") /\\ ${keep}`), {}, 14],
    [
      'every violation',
      grid(keep, 'Inv == x # 9 \\/ y < 8', 'INVARIANT Inv'),
      { keepGoing: true },
      12,
    ],
    ['the limit on depth', grid(keep), { depthMax: 14 }, 2],
    ['a liveness property that holds', grid(keep, 'P == []<>(x = 11)', 'PROPERTY P'), {}, 0],
    ['a lasso', grid(keep, 'P == y = 9 ~> y = 10', 'PROPERTY P'), {}, 13],
    ['a bound on the level', grid(keep, 'C == TLCGet("level") < 15', 'CONSTRAINT C'), {}, 0],
    ['a VIEW', grid("z' = z + x", `V == <<x, y>> ${far}`, 'VIEW V INVARIANT Near'), {}, 12],
    [
      'a VIEW with the level',
      grid(keep, 'V == <<x, y % 3, TLCGet("level")>>', 'VIEW V'),
      { depthMax: 20 },
      2,
    ],
    [
      'an asymmetric invariant under SYMMETRY',
      grid(
        "\\E m \\in M : z' = [z EXCEPT ![m] = (@ + 1) % 3]",
        'S == Permutations(M) Inv == x + y < 14 \\/ z[CHOOSE m \\in M : TRUE] < 2',
        'SYMMETRY S INVARIANT Inv',
        'z = [m \\in M |-> 0]',
      ),
      {},
      12,
    ],
    [
      'values of every kind',
      grid(
        `z' = [a |-> {<<x, "s">>, <<y, "t">>}, b |-> [m \\in M |-> x > y], c |-> -(x * 65536) * 655361, d |-> (y + 2) :> {}]`,
        far,
        'INVARIANT Near',
      ),
      {},
      12,
    ],
    ['rare prints', grid(`IF x = 7 THEN PrintT(y) /\\ ${keep} ELSE ${keep}`), {}, 0],
    [
      'strings whose order decides a CHOOSE',
      grid(
        `z' = IF x + y \\in {9, 13} THEN CHOOSE s \\in {ToString(x), ToString(20 - y)} : TRUE ELSE z`,
        far,
        'INVARIANT Near',
        'z = ""',
      ),
      {},
      12,
    ],
    [
      'TLCSet("exit")',
      grid(`IF x + y = 15 THEN TLCSet("exit", TRUE) /\\ ${keep} ELSE ${keep}`),
      {},
      0,
    ],
    ['a simulation', grid(keep), { mode: 'simulate', simulation: { traces: 90, depth: 9 } }, 2],
    [
      'a simulation with a rare violation',
      grid(keep, 'Inv == x < 8', 'INVARIANT Inv'),
      { mode: 'simulate', seed: 3, simulation: { traces: 5000, depth: 9 } },
      12,
    ],
  ])('%s', (_, files, options, exitCode) => {
    const outcome = compared(files, options);
    expect(outcome.exitCode).toBe(exitCode);
    expect(outcome.parallel?.delegated).toBeGreaterThan(0.2);
    expect(outcome.remarks?.join() ?? '').not.toContain('worker');
  });

  test.each([99, 100, 101, 102])('the limit of %d states', (statesMax) => {
    expect(compared(grid(keep), { statesMax }, 5).exitCode).toBe(2);
  });

  test.each([
    ['all permutations', 'Permutations(M)'],
    ['rotations', '{p \\in Permutations(M) : \\A m \\in M : p[m] # m}'],
  ])('all threads choose the same image of a state under %s', (_, group) => {
    const step = "\\E m, n \\in M : x + y < 6 /\\ z' = <<[z[1] EXCEPT ![m] = n], x>>";
    const files = grid(
      step,
      `S == ${group}`,
      'SYMMETRY S CHECK_DEADLOCK FALSE',
      'z = <<[m \\in M |-> m], 0>>',
    );
    expect(compared(files).parallel?.delegated).toBeGreaterThan(0.2);
  });

  test('a search that outgrows its first tables', () => {
    const files = grid("\\E i \\in 1..3 : z' = <<(z[1] * 3 + i) % 257, {x}>>", '', '', 'z = <<0>>');
    const outcome = compared(files, {}, 200);
    expect(outcome.distinct).toBeGreaterThan(50_000);
    expect(outcome.parallel?.delegated).toBeGreaterThan(0.2);
  });
});

describe('the search falls back to one worker, and says why', () => {
  test.each<[RegExp, SpecificationFiles, CheckOptions?]>([
    [/prints/, grid(`PrintT(<<x, y>>) /\\ ${keep}`)],
    [/random values/, grid("z' = RandomElement(1..2)")],
    [/TLCGet and TLCSet/, grid(`TLCGet("distinct") < 130 /\\ ${keep}`)],
    [/creates strings/, grid("z' = ToString(<<x, y, x'>>)")],
    [/VIEW contains an infinite value/, grid(keep, 'V == <<x, y, Nat>>', 'VIEW V')],
    [
      /a union whose order/,
      grid(
        "\\E s \\in U : z' = Cardinality(s) \\div 9",
        'U == (SUBSET {1, 2}) \\cup (SUBSET {2, 3}) Inv == Cardinality(IF x < 0 THEN {} ELSE U) = 6',
        'INVARIANT Inv',
        'z \\in 1..20',
      ),
    ],
    [/depth-first/, grid(keep), { mode: 'depthFirst', depthMax: 5 }],
    [/coverage/, grid(keep), { coverage: true }],
    [/_POSSIBLE/, grid(keep, 'Corner == x + y = 22', '_POSSIBLE Corner')],
    [/SYMMETRY or VIEW/, grid(keep, 'V == x P == <>(x = 3)', 'VIEW V PROPERTY P')],
    [/combined with TLCGet/, grid(keep, 'P == <>(TLCGet("level") = 3)', 'PROPERTY P')],
  ])('%s', (reason, files, options = {}) => {
    const remark = compared(files, options, 1).remarks?.find((each) => each.includes('fell back'));
    expect(remark).toMatch(reason);
  });
});

describe('generated and realistic specifications give the same outcome', () => {
  /** The number of cases in which workers did some of the work. */
  function shared(all: readonly SpecificationFiles[], options: CheckOptions = {}): number {
    return all.filter((files, i) => {
      try {
        loadSpecification(files);
      } catch (error) {
        if (error instanceof DiagnosticError) return false;
        throw error;
      }
      const { parallel } = compared(files, { statesMax: 2000, ...options }, 1 + (i % 4));
      return (parallel?.delegated ?? 0) > 0;
    }).length;
  }

  const modules = fc
    .sample(tapes(150), { seed: 5, numRuns: cases(150, 20) })
    .map((tape) => inMemory(moduleOf(tape)));

  test('random modules', () => {
    expect(shared(modules)).toBeGreaterThan(modules.length / 10);
  });

  test.runIf(isWhole)('simulations of random modules', () => {
    const options = { mode: 'simulate', simulation: { traces: 12, depth: 6 } } as const;
    expect(shared(modules.slice(0, 50), options)).toBeGreaterThan(5);
  });

  test('random temporal properties', () => {
    const drawn = fc.sample(tapes(200), { seed: 5, numRuns: cases(100, 10) });
    expect(shared(drawn.map((tape) => inMemory(filesOf(systemOf(tape)))))).toBeGreaterThan(
      drawn.length / 2,
    );
  });

  test.runIf(isWhole)('the corpus', () => {
    const all = corpusRuns().map(({ spec, config }) => ({
      resolver: fileResolver(),
      specPath: spec,
      config: { text: readFileSync(config, 'utf8'), file: config },
    }));
    expect(shared(all, { host: specFiles })).toBeGreaterThan(all.length / 3);
  });
});
