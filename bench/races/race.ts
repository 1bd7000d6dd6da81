/** What the tests of public packages share. */
import type { Options } from '../../concurrent/concurrent.ts';

// biome-ignore lint/suspicious/noExplicitAny: the packages are not installed when the project's types are checked.
export type Untyped = any;

export interface Race {
  readonly name: string;
  /** The server to start. `test` gets its URL. */
  readonly server?: 'postgres' | 'redis';
  /** Matches the report of this race, so that another failure does not count. */
  readonly report: RegExp;
  test(url: string): Promise<Options<Untyped>>;
}

/** Imports one of the packages in this folder's package.json. */
export function load(name: string): Promise<Untyped> {
  return import(name);
}

export function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

/** A listener for the connection errors that injected faults cause. */
export function ignore(): void {}
