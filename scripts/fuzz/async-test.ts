/** A file that exports `test`, the options of `lockstep/concurrent`, and one process's search of it. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import type { checkConcurrent, Env, Options, Result } from '../../concurrent/concurrent.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { modelFile } from '../models/located-model.ts';
import { loadOwnModule, requireFrom } from '../models/own-module.ts';
import { root } from '../repository.ts';

export interface TestJob {
  readonly seed: number;
  readonly seconds: number;
  readonly shrink: boolean;
  readonly jobs: number;
}

/** Undefined if the word means a model. */
export async function locateTest(word: string): Promise<Options<unknown> | undefined> {
  const file = modelFile(word);
  if (file === undefined || basename(file).startsWith('model.')) return undefined;
  const { model, test } = await loadOwnModule(file);
  return model === undefined && typeof test === 'object' && test !== null
    ? (test as Options<unknown>)
    : undefined;
}

/** Processes that reset and change the same data would fail each other's runs. */
function withoutServers(env: Env): Env {
  const refuse = (): never => {
    throw new TypeError('the test uses a real server, which processes cannot share: add --jobs 1');
  };
  return {
    ...env,
    database: refuse,
    wrap: (name, target, options) => (options?.real ? refuse() : env.wrap(name, target, options)),
  };
}

/** It uses the `lockstep/concurrent` that the test imports. Throws CommandError for a mistake in the test. */
export async function searchTest(
  word: string,
  { seed, seconds, shrink, jobs }: TestJob,
): Promise<Result> {
  // The standard output belongs to the report, and not to the logs of the code.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  // Nor is our parent the process manager, to which a service may report that it is ready.
  delete process.send;
  const { runs: _, ...test } = (await locateTest(word)) as Options<unknown>;
  // In a checkout, that entry imports the sources of the TLA+ engine.
  if (
    test.spec &&
    !Reflect.get(process.features, 'typescript') &&
    existsSync(join(root, 'bin', 'bundle.js'))
  )
    createRequire(import.meta.url)('tsx/esm');
  try {
    const entry = await requireFrom(modelFile(word) as string, 'lockstep/concurrent');
    return await (entry.checkConcurrent as typeof checkConcurrent)({
      strategy: 'guided',
      ...test,
      create: (env) => test.create(jobs > 1 ? withoutServers(env) : env),
      seed,
      millisMax: seconds * 1000,
      ...(!shrink && { shrink }),
    });
  } catch (error) {
    throw new CommandError(exitCodes.usage, `${word}: ${Object(error).message ?? error}`);
  }
}
