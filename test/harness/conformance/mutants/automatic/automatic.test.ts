import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { Model } from '../../../../../harness/conformance/model/model.ts';
import { stepProperty } from '../../../../../harness/conformance/model/step-property.ts';
import {
  type AutomaticOptions,
  mutateAutomatically,
} from '../../../../../harness/conformance/mutants/automatic/automatic.ts';
import {
  createStepMeter,
  metered,
} from '../../../../../harness/conformance/mutants/automatic/step-limit.ts';
import type { ModuleHost } from '../../../../../harness/conformance/mutants/module-graph.ts';
import type { AutomaticMutant } from '../../../../../harness/conformance/result/mutants-result.ts';
import { cases, isWhole } from '../../../../effort.ts';
import { model } from '../../tally-mutants.ts';
import { model as soaked } from '../../tally-soaked.ts';
import { tallySpec } from '../../tally-spec.ts';
import { lease } from '../../timed/fixtures.ts';

const file = 'test/harness/conformance/tally.ts';
const onDisk = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);
const host: ModuleHost = {
  read: onDisk,
  import: (specifier) =>
    import(existsSync(specifier) ? pathToFileURL(resolve(specifier)).href : specifier),
};
const options: AutomaticOptions = {
  host,
  modelFile: 'test/harness/conformance/tally-mutants.ts',
  files: [file],
  replaySpec: tallySpec('replay'),
  refineSpec: tallySpec('refine'),
};

const run = (change: Partial<AutomaticOptions> = {}, equivalents: Model['equivalents'] = {}) =>
  mutateAutomatically({ ...model, equivalents }, { ...options, ...change });
const fates = (result: Awaited<ReturnType<typeof run>>) =>
  result.mutants.map(({ key, status, killedBy }) => [key, status, killedBy]);

/** The host with another text in place of the tally's. */
const planted = (find: string, replace: string): ModuleHost => ({
  ...host,
  read(path) {
    const text = onDisk(path);
    if (path !== file || text === undefined) return text;
    if (!text.includes(find)) throw new Error(`${find} is not in ${path}`);
    return text.replace(find, replace);
  },
});

function checkpointOf(...mutants: AutomaticMutant[]) {
  const stored = new Map(mutants.map((mutant) => [mutant.key, mutant]));
  const added: AutomaticMutant[] = [];
  const add = (mutant: AutomaticMutant) => added.push(mutant);
  return { get: (key: string) => stored.get(key), add, added };
}

describe('automatic mutants', () => {
  it('resume from a checkpoint, with the result of an uninterrupted run', async () => {
    const asked = { only: 'finish:', effort: 'sample' } as const;
    const first = checkpointOf();
    const whole = await run({ ...asked, checkpoint: first });
    expect(first.added).toEqual(whole.mutants);
    expect(whole).not.toHaveProperty('cached');
    const [done, ...rest] = first.added as [AutomaticMutant, ...AutomaticMutant[]];
    const checkpoint = checkpointOf({ ...done, seconds: 3_600 });
    const resumed = await run({ ...asked, checkpoint });
    expect(rest.length).toBeGreaterThan(0);
    expect(checkpoint.added.map(({ key }) => key)).toEqual(rest.map(({ key }) => key));
    expect(fates(resumed)).toEqual(fates(whole));
    expect(resumed).toMatchObject({ verdict: whole.verdict, cached: 1 });
    expect(resumed.seconds).toBeGreaterThan(3_600);
  });

  it('are killed, each by the expected check', async () => {
    const swapped = await run({ only: 'handle: log, answer => answer, log' });
    expect(fates(swapped)).toEqual([
      ['tally.ts handle: log, answer => answer, log', 'killed', 'refine: step Finish'],
    ]);
    expect(swapped).toMatchObject({ verdict: 'ok', misjudged: [] });
  });

  it('are checked with the mapping of the refine scope, if it has its own', async () => {
    const protocol = { ...model.replay.protocol, name: 'replayed' };
    const forReplay: Model['mapping'] = {
      ...model.mapping,
      abstraction(world) {
        if (world.protocol.name !== protocol.name) throw new TypeError('not the replay scope');
        return model.mapping.abstraction(world);
      },
    };
    const result = await mutateAutomatically(
      {
        ...model,
        mapping: forReplay,
        replay: { ...model.replay, protocol },
        refine: { ...model.refine, mapping: model.mapping },
      },
      { ...options, only: 'handle: log, answer => answer, log' },
    );
    expect(result.mutants.map(({ killedBy }) => killedBy)).toEqual(['refine: step Finish']);
  });

  it('do not miss the equivalents of the side that is left out', async () => {
    const listed = { 'tally.ts gone: 1 => 2': 'why', 'Tally.tla Gone: 1 => 2': 'why' };
    const { misjudged } = await run({ side: 'code', only: 'handle: log, answer =>' }, listed);
    expect(misjudged).toEqual([
      'listed as equivalent, but there is no such mutant: tally.ts gone: 1 => 2',
    ]);
  });

  it('report a history that the unmutated code fails too as a violation, also when resumed', async () => {
    const never = stepProperty(
      'no message is delivered',
      () => true,
      ({ event }) => event.type !== 'deliver',
    );
    const wrong = { ...model, stepProperties: [never] };
    const first = checkpointOf();
    const asked = { ...options, only: 'finish:', effort: 'sample' } as const;
    const violation = { verdict: 'violation', failure: { name: never.name } };
    expect(await mutateAutomatically(wrong, { ...asked, checkpoint: first })).toMatchObject(
      violation,
    );
    const checkpoint = checkpointOf(...first.added);
    expect(await mutateAutomatically(wrong, { ...asked, checkpoint })).toMatchObject(violation);
  });

  it('meet the soak before they count as survivors', async () => {
    const asked = { ...options, only: 'request: 5 =>', effort: 'sample' } as const;
    const killers = async (of: Model, modelFile: string) =>
      (await mutateAutomatically(of, { ...asked, modelFile })).mutants.flatMap(
        ({ killedBy }) => killedBy ?? [],
      );
    expect(await killers(model, options.modelFile)).toEqual([]);
    expect(await killers(soaked, 'test/harness/conformance/tally-soaked.ts')).toEqual([
      'soak: a request is answered or repeated within 5 ticks',
    ]);
  });

  describe('in a scenario that calls the code itself', () => {
    const find = "from '../../../impl/protocol.ts';";
    const code = planted(
      find,
      `${find}
      export const isValid = (size: number) => size > 77;
      export function countTo(end: number): number {
        let count = 0;
        while (count < end) count += 1;
        return count;
      }`,
    );
    const modelFile = 'test/harness/conformance/validated.ts';
    const statusesWith = async (isWrong: string, only: string) => {
      const text = `
        import { scenario } from '../../../harness/model-api.ts';
        import { countTo, isValid } from './tally.ts';
        import { model as base } from './tally-mutants.ts';
        const sizes = scenario('sizes').from('a test').check(() => (${isWrong} ? 'wrong' : undefined));
        export const model = { ...base, scenarios: [sizes] };`;
      const host = {
        ...code,
        read: (path: string) => (path === modelFile ? text : code.read(path)),
      };
      const { mutants } = await run({ host, modelFile, only, effort: 'sample' });
      return mutants.map(({ status, killedBy }) => killedBy ?? status);
    };

    it('are killed, unless the scenario fails anyway', async () => {
      expect(await statusesWith('isValid(77)', 'isValid: 77 => 76')).toEqual(['scenario sizes']);
      expect(await statusesWith('isValid(78)', 'isValid: 77 => 76')).toEqual(['survived']);
    });

    it('time out if they loop forever', async () => {
      expect(await statusesWith('countTo(3) < 3', 'countTo: += => -=')).toEqual(['timed out']);
    });

    it('do not time out in a loop that is long in the unmutated code too', async () => {
      expect(await statusesWith('countTo(3e7) < 3', 'countTo: 0 => 1')).toEqual(['survived']);
    });
  });

  it('may read the clock if their protocol does', () => {
    expect(metered(lease(20), createStepMeter()).readsClock).toBe(true);
  });

  it.runIf(isWhole)('are the same in every run, and a budget takes the first of them', async () => {
    const all = 12;
    const some = 5;
    const first = await run({ budget: all, effort: 'sample' });
    const again = await run({ budget: all, effort: 'sample' });
    const fewer = await run({ budget: some, effort: 'sample' });
    expect(fates(first)).toEqual(fates(again));
    expect(fates(first).slice(0, some)).toEqual(fates(fewer));
    expect(first.mutants.length).toBe(all);
    const other = await run({ budget: all, effort: 'sample', seed: 7 });
    expect(fates(other)).not.toEqual(fates(first));
  });

  it('are tried until enough of them have compiled', async () => {
    const living = cases(12, 6);
    const { mutants } = await run({ living, effort: 'sample' });
    const lived = mutants.map(({ status }) => status !== 'stillborn');
    expect([lived.filter(Boolean).length, lived.at(-1)]).toEqual([living, true]);
    expect(lived).toContain(false);
  });

  it('that do not compile are stillborn', async () => {
    const typed = await run({ only: 'handle: source, last => last, source' });
    expect(typed.mutants.map(({ status }) => status)).toEqual(['stillborn']);
    expect(typed.mutants[0]?.reason).toContain('is not assignable');
    expect(typed.verdict).toBe('vacuous');
  });

  it('of a file that imports a package compile as far as the file itself does', async () => {
    const host = planted(
      "from '../../../impl/protocol.ts';",
      "from '../../../impl/protocol.ts';\nimport type { Nothing } from 'lockstep';\nexport type Some = Nothing;",
    );
    const result = await run({ host, only: 'handle: log, answer => answer, log' });
    expect(result.mutants.map(({ status }) => status)).toEqual(['killed']);
    const typed = await run({ host, only: 'handle: source, last => last, source' });
    expect(typed.mutants.map(({ status }) => status)).toEqual(['stillborn']);
  });

  it('that do not terminate time out', async () => {
    const find = 'const last = state.last.get(source);';
    const replace = `let left = 3;\n  while (left > 0) left -= 1;\n  ${find}`;
    const { mutants } = await run({ host: planted(find, replace), only: 'handle: -= => +=' });
    expect(mutants.map(({ status }) => status)).toEqual(['timed out']);
  });

  it('do not time out in a long loop that the unmutated code has too', async () => {
    const find = 'const last = state.last.get(source);';
    const loop = 'for (let byte = 0; byte < 30_000; byte++) if (byte > 1e6) return undefined;';
    const host = planted(find, `${loop}\n  ${find}`);
    const result = await run({ host, only: 'byte > 1e6 => false', effort: 'sample' });
    expect(result.mutants.map(({ status }) => status)).toEqual(['survived']);
  });

  it('that no check detects survive', async () => {
    const find = 'if (client.busy) return undefined;';
    const replace = `if (client.busy) return undefined;\n  if (client.id > 1_000) return undefined;`;
    const result = await run({ host: planted(find, replace), only: 'client.id > 1_000 => false' });
    expect(result).toMatchObject({ verdict: 'vacuous' });
    expect(result.mutants.map(({ status }) => status)).toEqual(['survived']);
    const key = result.mutants[0]?.key ?? '';
    const listed = await run({ host: planted(find, replace), only: key }, { [key]: 'a reason' });
    expect(listed).toMatchObject({ verdict: 'ok', misjudged: [] });
    expect(listed.mutants[0]).toMatchObject({ status: 'equivalent', reason: 'a reason' });
  });

  it('that only change how long a timer takes are equivalent', async () => {
    const result = await run({ only: 'request: 5 => 6' });
    expect(result.mutants.map(({ status }) => status)).toEqual(['equivalent']);
  });

  it('that are listed as equivalent count as such, unless a check kills them', async () => {
    const killed = 'tally.ts handle: log, answer => answer, log';
    const unknown = 'tally.ts nobody: a => b';
    const reason = 'a reason';
    const result = await run({ budget: 0 }, { [killed]: reason, [unknown]: reason });
    expect(result.misjudged).toEqual([
      `listed as equivalent, but there is no such mutant: ${unknown}`,
    ]);
    const tried = await run({ only: killed }, { [killed]: reason });
    expect(tried.misjudged).toEqual([`listed as equivalent, but refine: step Finish: ${killed}`]);
  });
});
