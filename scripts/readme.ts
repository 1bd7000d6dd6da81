/** `npm run readme` regenerates docs/protocols.md and docs/data/ from the models and the last `verify` (out/latest/verify.json). */
import { join } from 'node:path';
import type { VerifyResult } from '../harness/conformance/api.ts';
import { textOf } from '../harness/files.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes, verdictOf } from './command/exit-codes.ts';
import { print, printJson } from './command/output.ts';
import { loadModel } from './models/load-model.ts';
import {
  anomaliesFile,
  bookFile,
  guaranteesFile,
  refinementFile,
  resultsFile,
  type Verified,
} from './readme/data-files.ts';
import { guarantees } from './readme/guarantees.ts';
import { inBookOrder, protocolList, withTable } from './readme/tables.ts';
import { readJson } from './replay/failure-file.ts';
import { outFolder, protocolNames, readText, writeText } from './repository.ts';

export interface ReadmeOptions {
  /** Writes nothing; the exit code says whether the files are up to date. */
  readonly check?: boolean;
  readonly json?: boolean;
}

/** Returns the exit code. Paths are relative to the working folder. */
export async function readme({ check, json }: ReadmeOptions): Promise<number> {
  const protocols = await verifiedProtocols();
  const models = protocols.map(({ model }) => model);
  const [list, book] = ['docs/protocols.md', 'docs/data/book.csv'];
  const pages = Object.entries({
    [list]: withTable(readText(list), 'protocols', protocolList(models, guarantees), list),
    [book]: bookFile(readText(book), models),
    'docs/data/guarantees.csv': guaranteesFile(models),
    'docs/data/results.csv': resultsFile(protocols),
    'docs/data/refinement.csv': refinementFile(protocols),
    'docs/data/anomalies.csv': anomaliesFile(),
  }).map(([file, text]) => ({ file, text, isStale: text !== textOf(file) }));
  const stale = pages.filter(({ isStale }) => isStale);
  if (check !== true) for (const { file, text } of stale) writeText(file, text);
  const stateOf = (isStale: boolean): string =>
    !isStale ? 'up to date' : check === true ? 'out of date' : 'written';
  const files = pages.map(({ file, isStale }) => ({ file, state: stateOf(isStale) }));
  const exitCode = check === true && stale.length > 0 ? exitCodes.disagreement : exitCodes.ok;
  // `file` and `state` predate `files`; `state` now summarises all files.
  const summary = { file: 'README.md', state: stateOf(stale.length > 0), files };
  if (json === true) printJson({ verdict: verdictOf(exitCode), exitCode, ...summary });
  else for (const { file, state } of files) print(`${file} is ${state}`);
  return exitCode;
}

/** Every bundled protocol with its last result, in the book's order. Throws CommandError if a result is missing. */
async function verifiedProtocols(): Promise<readonly Verified[]> {
  const { protocols } = readJson(join(outFolder('latest'), 'verify.json')) as VerifyResult;
  const results = new Map(protocols.map((result) => [result.name, result]));
  const missing = protocolNames().filter((name) => !results.has(name));
  if (missing.length > 0) {
    const message = `the last verify did not include ${missing.join(', ')}`;
    throw new CommandError(exitCodes.noInput, message, 'Run npx lockstep verify first.');
  }
  const models = inBookOrder(await Promise.all(protocolNames().map(loadModel)));
  return models.map((model) => ({ model, result: results.get(model.name)! }));
}
