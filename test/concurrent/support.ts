/** What the tests of `lockstep/concurrent` share. */
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import {
  checkConcurrent,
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

export const key = fc.constantFrom('x', 'y');
export const asStore = { calls: { get: { key }, put: { key, value: unique } }, object: kv };

export function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

/** The verdict and the report as one text, so that a failing test shows both. */
export function summary({ verdict, story }: Result): string {
  return story === undefined ? `[${verdict}]` : `[${verdict}] ${story}`;
}
