/** What the tests of `lockstep/concurrent` share. */

import { fileURLToPath } from 'node:url';
import { inflateRawSync } from 'node:zlib';
import fc from 'fast-check';
import { expect } from 'vitest';
import {
  checkConcurrent,
  type Env,
  kv,
  type Options,
  type Result,
  unique,
} from '../../concurrent/concurrent.ts';

export function specFile(module: string): string {
  return fileURLToPath(new URL(`specs/${module}.tla`, import.meta.url));
}

/** A check with few runs. */
export function check<T>(options: Options<T>): Promise<Result> {
  return checkConcurrent({ ...(options.scenario ? {} : { runs: 60 }), ...options });
}

/** The options of a very short check of a method `work`. */
export const few = { calls: { work: {} }, clients: 2, runs: 4, shrink: false };

export const key = fc.constantFrom('x', 'y');
export const asStore = { calls: { get: { key }, put: { key, value: unique } }, object: kv };

export function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

/** The verdict and the report as one text, so that a failing test shows both. */
export function summary({ verdict, story, reasonCode }: Result): string {
  const needsReason = verdict === 'unknown' || verdict === 'vacuous';
  expect(story?.includes(`\nReason: ${reasonCode}. `) ?? false).toBe(needsReason);
  return story === undefined ? `[${verdict}]` : `[${verdict}] ${story}`;
}

/**
 * Runs `body` as the `create` of a few runs. It has the default schedule, and whatever it throws
 * fails the test.
 */
export async function simulate(
  body: (env: Env) => Promise<unknown>,
  more: Pick<Options<unknown>, 'indeterminate'> = {},
): Promise<string> {
  const create = (env: Env) => body(env).then(() => ({ act: () => env.work() }));
  const { verdict, story } = await check({ create, calls: { act: {} }, runs: 1, ...more });
  return verdict === 'ok' || verdict === 'vacuous' ? '[ok]' : `[${verdict}] ${story}`;
}

/**
 * The bug is found, has a short report and replays, and the fix passes with just these `remarks`.
 * Returns the report.
 */
export async function expectBugAndFix<T>(
  example: (isFixed: boolean) => Options<T>,
  report: RegExp,
  remarks: readonly unknown[] = [],
): Promise<string> {
  const result = await checkConcurrent(example(false));
  expect(summary(result)).toMatch(report);
  expect(result.verdict).toBe('violation');
  expect(result.rows).toBeLessThanOrEqual(25);
  expect((await checkConcurrent({ ...example(false), replay: result.token! })).kind).toBe(
    result.kind,
  );
  const fixed = await checkConcurrent({ ...example(true), runs: result.runs + 20 });
  expect([summary(fixed), fixed.remarks ?? []]).toEqual(['[ok]', remarks]);
  return result.story!;
}

/** The calls and steps of a token, however it was compressed. */
export function contentOf(token = ''): string {
  return inflateRawSync(Buffer.from(token, 'base64url')).toString();
}
