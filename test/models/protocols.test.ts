/**
 * Checks every protocol: a changed one with all of `verify`, and the others with the quick check.
 * The work is done by the worker processes of `verify`, which load harness and models as one
 * bundle.
 */
import { availableParallelism } from 'node:os';
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { afterAll, describe, expect } from 'vitest';
import { strictly } from '../../harness/conformance/mutants/outdated.ts';
import type { CheckingPart, PartResult } from '../../harness/conformance/result/verify-result.ts';
import type { QuickModelResult } from '../../harness/quick-part.ts';
import { protocolOf, textbookOf } from '../../scripts/repository.ts';
import { partPool } from '../../scripts/verify/part-pool.ts';
import { isNightly } from '../effort.ts';
import { selectedProtocols } from '../selected-protocols.ts';
import { verifiedProtocols } from '../verified-protocols.ts';

const pool = partPool(availableParallelism());
afterAll(() => pool.close());

/** A job may wait for the parts of other protocols. */
const timeout = 1_800_000;
const shrinkSeconds = 20;
const ignoreProgress = () => {};

async function quickCheck(protocol: string, seed: number): Promise<void> {
  const job = { protocol, part: 'quick', options: {}, alone: { seed } } as const;
  const result = (await pool.run(job, ignoreProgress)) as QuickModelResult;
  const { check, failure, replayed, refined } = result;
  const problems = [
    ...check.flatMap(({ config, differences = [] }) => differences.map((d) => `${config}: ${d}`)),
    ...(failure === undefined ? [] : [failure.report]),
  ];
  if (problems.length > 0)
    expect.fail([...problems, `npx lockstep verify ${protocol} --seed ${seed}`].join('\n'));
  expect(check.length).toBeGreaterThan(0);
  expect(replayed?.operations).toBeGreaterThan(0);
  // A textbook version needs no scope for refine.
  if (refined === undefined && protocol !== protocolOf(protocol)) return;
  expect(refined?.steps).toBeGreaterThan(0);
  expect(refined?.explained).toBe(refined?.steps);
}

async function verify(protocol: string): Promise<void> {
  // An unchanged checkout needs none of these.
  const { partsOf, isViolation, resultOfParts } = await import('../../harness/verify.ts');
  const { locateModel } = await import('../../scripts/models/located-model.ts');
  const { briefPartLines, protocolLines } = await import('../../scripts/verify/protocol-report.ts');
  const { reproduce, reproducePart } = await import('../../scripts/verify/reproduce.ts');
  const model = await locateModel(protocol);
  const parts = partsOf({}, model) as readonly CheckingPart[];
  const results = new Map<CheckingPart, PartResult>();
  const run = async (part: CheckingPart) => {
    const job = { protocol, part, options: {}, shrinkSeconds };
    const result = (await pool.run(job, ignoreProgress)) as PartResult<CheckingPart>;
    results.set(part, result);
    if (isViolation(result))
      expect.fail(
        [...briefPartLines(part, result), reproducePart(part, protocol, result)].join('\n'),
      );
  };
  try {
    await Promise.all(parts.filter((part) => part !== 'mutants').map(run));
    await run('mutants');
  } finally {
    // The first violation ends the other parts.
    for (const part of parts) pool.cancel(protocol, part);
  }
  const result = resultOfParts(model, results);
  // `verify` only warns of a patch that no longer fits the code.
  const mutants = strictly(result.mutants);
  const again = reproduce({ ...result, mutants });
  if (again !== undefined) expect.fail([...protocolLines(result, false), again].join('\n'));
  const { replay, refine } = result;
  expect(result.verdict).toBe('ok');
  expect(replay.histories - (replay.depth?.varied ?? 0)).toBe(
    model.replay.histories * (replay.rounds ?? 1),
  );
  expect(result.check.length).toBeGreaterThan(0);
  // `verify` only remarks on a changed count, but a commit must record it.
  expect(
    result.check.filter(({ changedCounts }) => changedCounts).map(({ config }) => config),
    `All checks pass. Record the new counts: npx lockstep check ${protocol} --update`,
  ).toEqual([]);
  expect(replay.operations).toBeGreaterThan(0);
  if (protocol === protocolOf(protocol)) expect(refine.steps).toBeGreaterThan(0);
  expect(refine.explained).toBe(refine.steps);
  expect(refine.realised + refine.excused).toBe(refine.edges);
  expect([mutants.killed, mutants.total]).toEqual([model.mutants.length, model.mutants.length]);
}

const unchanged = selectedProtocols.filter((name) => !verifiedProtocols.includes(name));

const names = [...verifiedProtocols, ...unchanged].flatMap((name) => [name, ...textbookOf(name)]);

for (const name of names)
  describe.concurrent(name, () => {
    const isVerified = verifiedProtocols.includes(protocolOf(name));
    if (isVerified) test('every part of verify passes', () => verify(name), timeout);
    // fast-check draws the seed of the histories. The harness shrinks a failing one itself.
    if (!isVerified || isNightly)
      test.prop([fc.noShrink(fc.nat())], { numRuns: 1, seed: 1 })(
        'the invariants hold, and scenarios and random histories conform to the specification',
        (seed) => quickCheck(name, seed),
        timeout,
      );
  });
