/** The fault `outage` takes several wrapped dependencies down at once, and counts as one fault. */
import { expect, test } from 'vitest';
import { type Env, type Fault, register, unique } from '../../concurrent/concurrent.ts';
import { check, expectBugAndFix, summary } from './support.ts';

const names = ['a', 'b', 'c', 'd', 'e'];

/**
 * A register on five replicas. The flawed write returns without a majority, which shows only if
 * three replicas fail in one call.
 */
function replicated(isFixed: boolean, faults: readonly Fault[]) {
  const create = (env: Env) => {
    let latest = 0;
    const replicas = names.map((name) => env.wrap(name, async () => {}, { faults }));
    return {
      read: async () => latest,
      async write(value: number) {
        const answers = await Promise.allSettled(replicas.map((store) => store()));
        const stored = answers.filter(({ status }) => status === 'fulfilled').length;
        if (stored >= 3) latest = value;
        else if (isFixed) throw new Error('no majority');
      },
    };
  };
  const calls = { read: {}, write: { value: unique } };
  return { create, calls, object: register(0), faultsMax: 1 };
}

test('an outage of a majority is found, shrunk and replayed', async () => {
  const report = await expectBugAndFix(
    (isFixed) => replicated(isFixed, ['outage']),
    /FAULT: outage.*is stale/s,
  );
  expect(report.match(/FAULT: outage/g)).toHaveLength(3);
});

test('single faults stay within faultsMax, also beside outages', async () => {
  expect(summary(await check(replicated(false, ['error before effect'])))).toBe('[ok]');
  const create = (env: Env) => {
    let failures = 0;
    const down = env.wrap('down', async () => {}, { faults: ['outage'] });
    const flaky = env.wrap('flaky', async () => {}, { faults: ['error before effect'] });
    let hadOutage = false;
    const act = async () => {
      await down().catch(() => (hadOutage = true));
      await flaky().catch(() => failures++);
      env.assert(failures + Number(hadOutage) <= 1, 'more than one fault');
    };
    return { act };
  };
  const result = await check({ create, calls: { act: {} }, faultsMax: 1, runs: 200 });
  expect(summary(result)).toBe('[ok]');
  expect(result.accounts?.["fault 'outage' of down"]).toBeGreaterThan(20);
});

test('an outage ends, so code that retries for ever does not hang', async () => {
  const create = (env: Env) => {
    const send = env.wrap('db', async () => {}, { faults: ['outage'] });
    const act = (): Promise<void> => send().catch(act);
    return { act };
  };
  expect(summary(await check({ create, calls: { act: {} } }))).toBe('[ok]');
  const scenario = [[{ type: 'act' }]] as const;
  expect(await check({ create, scenario })).toMatchObject({ verdict: 'ok', runs: 26 });
});

test('without faults, a declared outage is vacuous', async () => {
  const result = await check({ ...replicated(true, ['outage']), faultsMax: 0 });
  expect(summary(result)).toMatch(/^\[vacuous] The fault 'outage' of a was never injected/);
});

test('a scenario has every set of requests that one outage can strike', async () => {
  const seen = new Set<string>();
  const create = (env: Env) => {
    const [a, b] = ['a', 'b'].map((name) => env.wrap(name, async () => {}, { faults: ['outage'] }));
    const act = async () => {
      let outcomes = '';
      for (const send of [a!, b!, a!])
        outcomes += await send().then(
          () => '+',
          () => '-',
        );
      seen.add(outcomes);
    };
    return { act };
  };
  const result = await check({ create, scenario: [[{ type: 'act' }]] });
  expect(result).toMatchObject({ verdict: 'ok', isComplete: true, runs: 8 });
  expect(seen.size).toBe(8);
});
