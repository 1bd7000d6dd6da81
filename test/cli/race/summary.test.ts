/** Each line of the summary must be true, and must say what to do. */
import { expect, test } from 'vitest';
import { Agents } from '../../../concurrent/race/agents.ts';
import { outOfTime } from '../../../concurrent/race/coverage.ts';
import { DatabaseProxy } from '../../../concurrent/race/proxy.ts';
import { Racer } from '../../../concurrent/race/racer.ts';
import { SuiteDatabases } from '../../../concurrent/race/suite-databases.ts';
import { reasonLine } from '../../../harness/reasons.ts';
import { summaryLines } from '../../../scripts/race/race-report.ts';
import { reasonOfRace, resultOf } from '../../../scripts/race/race-result.ts';

/** The summary of a run with one request, after `act` has noted what happened in it. */
function summaryAfter(
  act: (racer: Racer) => void,
  exitCode = 0,
  warnings: string[] = [],
  skip: string[] = [],
): string {
  const options = { seconds: 60, only: [], accept: [], acceptTable: [], skip };
  const databases = new SuiteDatabases(undefined, { follows: true, isDisposable: false });
  const racer = new Racer(databases, new DatabaseProxy(), new Agents(), {
    ...options,
    onRace() {},
    onProgress() {},
    onResume() {},
    onWarning: (text) => warnings.push(text),
  });
  racer.coverage.requestCount = 1;
  act(racer);
  const result = resultOf(racer, {
    ending: { exitCode, signal: null, isInterrupted: false },
    named: undefined,
    hasAgent: true,
    options,
    commands: () => ({ repeat: '', accept: '' }),
  });
  const reason = reasonOfRace(result.verdict);
  return [...summaryLines(result), reason && reasonLine(reason)].join('\n');
}

test('a missing driver is named at once, and the tests are not blamed', async () => {
  const text = 'Lockstep needs the package mysql2';
  const warnings: string[] = [];
  const missDriver = (racer: Racer) => {
    racer.coverage.routesWithWriteMethod.add('POST /notes');
    for (const _process of [1, 2]) racer.blindSpot({ hides: 'statements', text });
  };
  const summary = summaryAfter(missDriver, 0, warnings);
  expect(summary).toContain(text);
  expect(summary).not.toMatch(/POST \/notes|your tests ran/);
  await expect.poll(() => warnings).toEqual([text]);
});

test('a route that was raced in no pair leaves the run unknown, until --skip names it', () => {
  const act = ({ coverage }: Racer): void => {
    coverage.recordOutcome('POST /notes', 'ok');
    coverage.recordOutcome('POST /notes + PUT /notes', 'skipped', 'a rate limit answers 429');
    coverage.recordOutcome('POST /users', 'skipped', 'it calls localhost:25');
  };
  expect(summaryAfter(act)).toMatch(/add --skip 'POST \/users'\.\n.*unknown/);
  expect(summaryAfter(act, 0, [], ['POST /users'])).toMatch(/\[.*ok.*\] 0 races/);
  expect(summaryAfter(act, 0, [], ['POST /notes'])).toContain('POST /notes was not skipped');
});

test('more time is not advised for a command that has failed', () => {
  const summary = summaryAfter(({ coverage }) => coverage.recordOutcome('POST /notes', 'ok'), 1);
  expect(summary).toContain('The command failed');
  expect(summary).not.toContain('--seconds');
});

test('the summary explains why a run can be out of time before its end', () => {
  const summary = summaryAfter(({ coverage }) =>
    coverage.recordOutcome('PUT /a', 'skipped', outOfTime),
  );
  expect(summary).toMatch(/--seconds 60.*kept for routes/);
});

test('the summary names the pairs that got only the shallow pass', () => {
  const summary = summaryAfter(({ coverage }) => {
    for (const [name, tried, untried] of [
      ['PUT /short', 2, 0],
      ['PUT /shallow', 3, 9],
      ['PUT /deeper', 8, 4],
      ['PUT /deeper', 3, 5],
    ] as const) {
      coverage.addSchedules(name, { tried, untried });
      coverage.recordOutcome(name, 'ok');
    }
  });
  expect(summary).toMatch(/PUT \/shallow: \d+ runs, only the shallow pass, 9 schedules left out/);
  expect(summary).toMatch(/PUT \/deeper: \d+ runs, 9 schedules left out/);
  expect(summary).toContain('2 pairs got only some schedules');
});

test('a pair with the same cause is to be raced again', () => {
  const summary = summaryAfter(({ coverage }) =>
    coverage.recordOutcome('PUT /b', 'same cause', 'PUT /a'),
  );
  expect(summary).toContain('may have a race of its own');
});
