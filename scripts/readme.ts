/**
 * `npm run readme` regenerates the manual's tables from the help, the doc comments and the models,
 * and the excerpts in the lessons from the sources.
 * The two files of results need a `verify` of all protocols (out/latest/verify.json), and are left
 * as they are without one.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Model, VerifyResult } from '../harness/conformance/api.ts';
import { textOf } from '../harness/files.ts';
import { exitCodes } from './command/exit-codes.ts';
import { print, printJson } from './command/output.ts';
import { editFile } from './command/owned-path.ts';
import { loadModel } from './models/load-model.ts';
import { commandList, optionTables } from './readme/command-tables.ts';
import {
  anomaliesFile,
  bookFile,
  guaranteesFile,
  refinementFile,
  resultsFile,
} from './readme/data-files.ts';
import { guarantees } from './readme/guarantees.ts';
import { catalogue, lessonReadmes } from './readme/lessons.ts';
import { reasonSections } from './readme/reason-tables.ts';
import { bookTable, inBookOrder, protocolList, withTable } from './readme/tables.ts';
import { readJson } from './replay/failure-file.ts';
import { outFolder, protocolNames, readText } from './repository.ts';

export interface ReadmeOptions {
  /** Writes nothing; the exit code says whether the files are up to date. */
  readonly check?: boolean;
  readonly json?: boolean;
}

type Texts = Readonly<Record<string, string>>;

/** Returns the exit code. Paths are relative to the working folder. */
export async function readme(program: Command, { check, json }: ReadmeOptions): Promise<number> {
  const models = inBookOrder(await Promise.all(protocolNames().map(loadModel)));
  // Only this command may pay for loading the TypeScript compiler.
  const { fieldTables } = await import('./readme/field-tables.ts');
  const book = bookFile(readText('docs/data/book.csv'), models);
  const pages = Object.entries({
    ...page('README.md', { catalogue: catalogue(models) }),
    ...page('docs/commands.md', { commands: commandList(program) }),
    ...page('docs/options.md', { options: optionTables(program) }),
    ...page('docs/fields.md', { fields: fieldTables() }),
    ...page('docs/reference/reasons.md', { reasons: reasonSections() }),
    ...page('docs/book.md', { book: bookTable(book) }),
    ...page('docs/protocols.md', { protocols: protocolList(models, guarantees) }),
    'docs/data/book.csv': book,
    'docs/data/guarantees.csv': guaranteesFile(models),
    ...resultFiles(models),
    'docs/data/anomalies.csv': anomaliesFile(),
    ...(await lessonReadmes()),
  }).map(([file, text]) => {
    const before = textOf(file);
    return { file, text, before, isStale: text !== before };
  });
  const stale = pages.filter(({ isStale }) => isStale);
  if (check !== true) for (const { file, before = '', text } of stale) editFile(file, before, text);
  const stateOf = (isStale: boolean): string =>
    !isStale ? 'up to date' : check === true ? 'out of date' : 'written';
  const files = pages.map(({ file, isStale }) => ({ file, state: stateOf(isStale) }));
  const exitCode = check === true && stale.length > 0 ? exitCodes.disagreement : exitCodes.ok;
  const verdict = exitCode === exitCodes.ok ? 'ok' : 'violation';
  if (json === true) printJson({ verdict, exitCode, files });
  else if (stale.length === 0) print('all files are up to date');
  else for (const { file } of stale) print(`${file} is ${stateOf(true)}`);
  return exitCode;
}

function page(file: string, tables: Texts): Texts {
  return {
    [file]: Object.entries(tables).reduce(
      (text, [name, table]) => withTable(text, name, table, file),
      readText(file),
    ),
  };
}

function resultFiles(models: readonly Model[]): Texts {
  const file = join(outFolder('latest'), 'verify.json');
  const results = existsSync(file) ? (readJson(file) as VerifyResult).protocols : [];
  const verified = models.flatMap((model) =>
    results.filter(({ name }) => name === model.name).map((result) => ({ model, result })),
  );
  if (verified.length === models.length)
    return {
      'docs/data/results.csv': resultsFile(verified),
      'docs/data/refinement.csv': refinementFile(verified),
    };
  process.stderr.write(
    'results.csv and refinement.csv are skipped: the last verify did not include all protocols\n',
  );
  return {};
}
