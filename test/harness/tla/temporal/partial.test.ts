/** Temporal properties of models whose search does not finish. */
import { expect, test } from 'vitest';
import type { CheckOptions } from '../../../../harness/tla/check.ts';
import { inMemory } from '../../../../scripts/dev/fuzz/engine.ts';
import { observe } from '../../../../scripts/dev/fuzz/workers.ts';
import { run } from '../run.ts';

/** Each job may be retried for ever from job `from` on, unless Finish is strongly fair. */
const jobs = (from: number, fairness = 'WF', step = '1'): string => String.raw`
EXTENDS Naturals, TLC
VARIABLES job, phase
vars == <<job, phase>>
Start == phase # "busy" /\ phase' = "busy" /\ job' = job
Fail == phase = "busy" /\ job >= ${from} /\ phase' = "failed" /\ job' = job
Finish == phase = "busy" /\ phase' = "idle" /\ job' = job + ${step}
Next == Start \/ Fail \/ Finish
Spec == job = 0 /\ phase = "idle" /\ [][Next]_vars /\ WF_vars(Start) /\ ${fairness}_phase(phase = "busy" /\ phase' = "idle")
Ends == []<>(phase = "idle")
Few == job < 7000`;
const config = 'SPECIFICATION Spec PROPERTY Ends';
const simulation: CheckOptions = { mode: 'simulate', simulation: { traces: 20 } };

test.each<CheckOptions>([
  { statesMax: 50 },
  { depthMax: 20 },
  { bytesMax: 2 ** 19 },
  { mode: 'depthFirst' },
  simulation,
])('with %j a lasso is found, and the last states do not count as stuttering', (options) => {
  const { exitCode, limit, overBudget } = run(jobs(3), config, {}, options);
  expect([exitCode, limit, overBudget]).toEqual([13, undefined, undefined]);
  expect(run(jobs(3, 'SF'), config, {}, options).verdict).toBe('unknown');
});

test('the graph is checked when the time is over', () => {
  let now = 0;
  const onProgress = (): void => {
    now += 2000;
  };
  expect(run(jobs(3), config, {}, { secondsMax: 1, clock: () => now, onProgress }).exitCode).toBe(
    13,
  );
});

test('a later checkpoint ends an infinite search', () => {
  const outcome = run(jobs(1500), config, {}, { statesMax: 200_000, explains: false });
  expect(outcome.exitCode).toBe(13);
  expect(outcome.distinct).toBeLessThan(100_000);
});

test('a deferred check has the counts of the complete graph', () => {
  const outcome = run(jobs(0), `${config} CONSTRAINT Few`, {}, { defersLiveness: true });
  expect([outcome.exitCode, outcome.distinct]).toEqual([13, 21_000]);
});

test('several workers stop at the same state as one', () => {
  const body = jobs(0).replace('job = 0', 'job \\in {1000 * i : i \\in 0..700}');
  const files = inMemory({ module: 'Jobs', spec: `---- MODULE Jobs ----${body}\n====`, config });
  const options = { statesMax: 40_000 };
  expect(observe(files, options, 97).result).toEqual(observe(files, options).result);
});

test('a simulation finds a lasso through random steps', () => {
  expect(run(jobs(2000, 'WF', 'RandomElement(1..999)'), config, {}, simulation).exitCode).toBe(13);
});

test('a simulation ignores the state outside the constraint', () => {
  const body = "EXTENDS Naturals VARIABLE x Init == x = 0 Next == x' = x + 1 C == x < 3 P == <>[]C";
  expect(run(body, 'INIT Init NEXT Next CONSTRAINT C PROPERTY P', {}, simulation).verdict).toBe(
    'unknown',
  );
});
