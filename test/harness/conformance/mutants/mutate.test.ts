import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import {
  type CodePatch,
  type Mutant,
  patch,
} from '../../../../harness/conformance/model/mutant.ts';
import {
  createModuleGraph,
  type ModuleHost,
} from '../../../../harness/conformance/mutants/module-graph.ts';
import { type MutateOptions, mutate } from '../../../../harness/conformance/mutants/mutate.ts';
import { applyPatches, loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import { survivingSides } from '../../../../harness/conformance/report/part-table.ts';
import { model as alwaysFailing } from '../tally-always-failing.ts';
import { model as withFurtherScope } from '../tally-further-scope.ts';
import { model } from '../tally-mutants.ts';
import { model as withScenarios } from '../tally-scenarios.ts';
import { tallySpec } from '../tally-spec.ts';

const host: ModuleHost = {
  read: (file) => (existsSync(file) ? readFileSync(file, 'utf8') : undefined),
  import: (specifier) =>
    import(existsSync(specifier) ? pathToFileURL(resolve(specifier)).href : specifier),
};
const options: MutateOptions = {
  host,
  modelFile: 'test/harness/conformance/tally-mutants.ts',
  replaySpec: tallySpec('replay'),
  refineSpec: tallySpec('refine'),
  check: async () => ({ violated: 'TotalInv' }),
};

const run = (mutants: readonly Mutant[], change: Partial<MutateOptions> = {}) =>
  mutate({ ...model, mutants } as Model, { ...options, ...change });

const file = 'test/harness/conformance/tally.ts';
const mutant = (code: CodePatch): Mutant => ({
  name: 'a mutant',
  source: 'this test',
  code: [code],
});

describe('mutants', () => {
  it('are killed, and the result names the check and the number of histories', async () => {
    const result = await mutate(model, options);
    expect(result).toMatchObject({ verdict: 'ok', killed: 3, total: 3 });
    const table = result.mutants.map(({ name, code, spec }) => [
      name,
      code?.killedBy,
      code?.events,
      spec?.killed,
    ]);
    // Events of the first run that shows it: a kill is not shrunk.
    expect(table).toEqual([
      ['answers a repeated request as if it were new', 'step Handle', 8, true],
      ['answers before the addition is durable', 'step Finish', 3, undefined],
      ['never repeats a request', 'settled', 4, undefined],
    ]);
    for (const { code } of result.mutants) expect(code?.histories).toBeGreaterThan(0);
  });

  it('are killed in the same way twice', async () => {
    const first = model.mutants.slice(0, 1);
    const timeless = async () =>
      (await run(first)).mutants.map(({ code }) => ({ ...code, seconds: 0 }));
    expect(await timeless()).toEqual(await timeless());
  });

  it('that change nothing survive, which is vacuous', async () => {
    const harmless = mutant(patch(file, 'handle', 'id < last.id', 'id <= last.id - 1'));
    const result = await run([harmless], { histories: 40 });
    expect(result).toMatchObject({ verdict: 'vacuous', killed: 0, total: 1 });
    expect(result.mutants[0]?.code).toMatchObject({ killed: false, histories: 4 * 40 });
    expect(result.mutants[0]?.code?.unreached).toBeUndefined();
  });

  it('in code that never runs survive, and the result says why', async () => {
    const read = (path: string) => {
      const text = host.read(path);
      return path === file ? `${text}\nfunction unused(): number {\n  return 1;\n}\n` : text;
    };
    const dead = mutant(patch(file, 'unused', 'return 1', 'return 2'));
    const result = await run([dead], { histories: 1, host: { ...host, read } });
    expect(result.verdict).toBe('vacuous');
    expect(result.mutants.map(survivingSides)).toEqual([expect.stringContaining('never ran')]);
  });

  it('that replay does not find are left to refine', async () => {
    // Replay has a budget of zero histories here.
    const lazy = mutant(patch(file, 'finish', 'message.id !== client.id', 'client.id > 0'));
    const result = await run([lazy], { histories: 0 });
    expect(result.mutants[0]?.code).toMatchObject({
      killed: true,
      killedBy: 'refine: uncovered Finish',
    });
  });

  it('that only a further scope of refine shows are killed there', async () => {
    const modelFile = 'test/harness/conformance/tally-further-scope.ts';
    const lazy = mutant(patch(file, 'finish', 'message.id !== client.id', 'client.id > 0'));
    const asked = async (change: Partial<MutateOptions>) => {
      const given = { ...options, modelFile, histories: 0, ...change };
      return (await mutate({ ...withFurtherScope, mutants: [lazy] }, given)).mutants[0]?.code;
    };
    expect(await asked({})).toMatchObject({ killed: false });
    expect(await asked({ loadScope: async () => tallySpec('refine') })).toMatchObject({
      killed: true,
      killedBy: 'refine: uncovered Finish',
    });
  });

  it('are killed by their hint, and still killed if the hint is wrong', async () => {
    const repeats = model.mutants[0] as Mutant;
    const first = (await run([repeats])).mutants[0]?.code?.histories as number;
    const asked = async (shownBy: Mutant['shownBy'], change: Partial<MutateOptions> = {}) =>
      (await run([{ ...repeats, shownBy } as Mutant], change)).mutants[0]?.code;
    const late = await asked(40);
    expect(late).toMatchObject({ killed: true, histories: 40 });
    expect(await asked('refine')).toMatchObject({ killedBy: 'refine: step Handle', histories: 0 });
    expect(await asked(1_000_000)).toMatchObject({ killed: true, histories: first });
    // Some histories show the bug, and some do not.
    const hints = [2, 3, 4, 5, 6, 7, 8, 9].filter((hint) => hint !== first);
    const ends = new Set<string>();
    for (const hint of hints) {
      const { killed, histories } = (await asked(hint)) ?? {};
      expect(killed).toBe(true);
      ends.add(histories === hint ? 'by the hint' : `by history ${histories}`);
    }
    expect(ends).toEqual(new Set(['by the hint', `by history ${first}`]));
    // The hint does not apply to the histories of another seed.
    const { histories } = (await asked(40, { seed: 7 })) ?? {};
    expect(histories).toBeLessThan(40);
  });

  it('are killed by the scenario that the hint names, or else by the first one that fails', async () => {
    const modelFile = 'test/harness/conformance/tally-scenarios.ts';
    const asked = async (shownBy: Mutant['shownBy']) => {
      const mutants = withScenarios.mutants.map((one) => ({ ...one, shownBy }) as Mutant);
      const result = await mutate({ ...withScenarios, mutants }, { ...options, modelFile });
      return result.mutants[0]?.code?.events;
    };
    const first = (await asked(undefined)) as number;
    expect(await asked('one addition, late')).toBe(first + 2);
    expect(await asked('no such scenario')).toBe(first);
  });

  it('do not count as killed by a scenario that the unmutated code also fails', async () => {
    const modelFile = 'test/harness/conformance/tally-scenarios.ts';
    const unseen = mutant(patch(file, 'handle', 'id < last.id', 'id <= last.id - 1'));
    const mutants = [{ ...unseen, shownBy: 'never content' }];
    const result = await mutate({ ...withScenarios, mutants }, { ...options, modelFile });
    expect(result).toMatchObject({ verdict: 'unknown', killed: 0 });
    expect(result.mutants[0]?.code?.error).toMatch(/^the unmutated code fails .*nobody asked/);
  });

  it('do not count as killed by a check that the unmutated code also fails', async () => {
    const modelFile = 'test/harness/conformance/tally-always-failing.ts';
    const result = await mutate(alwaysFailing, { ...options, modelFile });
    expect(result).toMatchObject({ verdict: 'unknown', killed: 0 });
    expect(result.mutants[0]?.code?.error).toMatch(
      /^the unmutated code fails on the same events: .* nothing is ever good enough/,
    );
  });

  it('do not count as killed by a forbidden step that the unmutated code also takes', async () => {
    const [wrong] = model.mutants as [Mutant];
    const texts = applyPatches(wrong.code ?? [], host.read, await loadCompiler());
    const { model: faulty } = await createModuleGraph(host).load(options.modelFile, texts);
    const result = await mutate({ ...(faulty as Model), mutants: [wrong] }, options);
    expect(result).toMatchObject({ verdict: 'unknown', killed: 0 });
    expect(result.mutants[0]?.code?.error).toMatch(/^the unmutated code fails .*Handle/);
  });

  it('whose patch no longer applies are errors, not kills', async () => {
    const stale = mutant(patch(file, 'handle', 'no such text', 'x'));
    const broken = mutant(patch(file, 'handle', 'id < last.id', 'id <<<'));
    const result = await run([stale, broken]);
    expect(result).toMatchObject({ verdict: 'unknown', killed: 0 });
    expect(result.mutants[0]?.code?.error).toContain('"no such text" occurs 0 times');
    expect(result.mutants[1]?.code?.error).toBeDefined();
    expect(result.mutants.map(({ code }) => code?.outdated)).toEqual([true, undefined]);
  });

  it('that throw at startup are killed', async () => {
    const throws = mutant(
      patch(file, 'clientProgram.start', 'id: 0', 'id: Number(Symbol.iterator)'),
    );
    const result = await run([throws]);
    expect(result.mutants[0]?.code).toMatchObject({
      killed: true,
      killedBy: 'exception ProgramError',
    });
  });

  it('of the spec must be killed by the invariant that they name', async () => {
    const spec = { config: 'MCTallyTwice.cfg', killedBy: 'TotalInv' };
    const check = async () => ({ violated: 'TypeOK' });
    const result = await run([{ name: 'a mutant', source: 'this test', spec }], { check });
    expect(result.verdict).toBe('vacuous');
    expect(result.mutants[0]?.spec).toEqual({
      config: 'MCTallyTwice.cfg',
      expected: 'TotalInv',
      killed: false,
      killedBy: 'TypeOK',
    });
  });

  it('are vacuous if there are none', async () => {
    expect(await run([])).toMatchObject({ verdict: 'vacuous', total: 0 });
  });
});
