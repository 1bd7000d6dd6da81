/**
 * `npm run readme` regenerates the list of protocols in docs/protocols.md and docs/guarantees.md from the models, and the tables in
 * docs/results.md from the last `verify` (out/latest/verify.json).
 */
import { join, relative } from 'node:path';
import type { VerifyResult } from '../harness/conformance/verify-result.ts';
import { locateConfig } from '../harness/files.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes, verdictOf } from './command/exit-codes.ts';
import { print, printJson } from './command/output.ts';
import { loadModel } from './models/load-model.ts';
import { guarantees } from './readme/guarantees.ts';
import {
  countsTable,
  guaranteesTable,
  inBookOrder,
  protocolList,
  refinementTable,
  type Verified,
  withTable,
} from './readme/tables.ts';
import { readJson } from './replay/failure-file.ts';
import { outFolder, protocolNames, readText, root, writeText } from './repository.ts';

export interface ReadmeOptions {
  /** Writes nothing; the exit code says whether the files are up to date. */
  readonly check?: boolean;
  readonly json?: boolean;
}

/** Returns the exit code. Paths are relative to the working folder. */
export async function readme({ check, json }: ReadmeOptions): Promise<number> {
  const protocols = await verifiedProtocols();
  const models = protocols.map(({ model }) => model);
  const pages = [
    page('docs/protocols.md', { protocols: protocolList(models, guarantees) }),
    page('docs/guarantees.md', { guarantees: guaranteesTable(models) }),
    page('docs/results.md', {
      counts: countsTable(protocols),
      refinement: refinementTable(protocols, configLink),
    }),
  ];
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

/** The text of a file with new tables, given by the names in their markers. */
function page(file: string, tables: Readonly<Record<string, string>>) {
  const old = readText(file);
  const text = Object.entries(tables).reduce(
    (current, [name, markdown]) => withTable(current, name, markdown, file),
    old,
  );
  return { file, text, isStale: text !== old };
}

function configLink(protocol: string, config: string): string {
  const path = locateConfig(join(root, 'specs', protocol, config));
  return relative(join(root, 'docs'), path).replaceAll('\\', '/');
}
