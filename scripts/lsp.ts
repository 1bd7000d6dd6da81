/**
 * `lockstep lsp`: a language server on standard input and output. Its protocol library is an
 * optional peer dependency, so that projects which only test with Lockstep do not install it.
 */
import { resolve } from 'node:path';
import { grammarFiles } from '../harness/files.ts';
import { loadGrammar } from '../harness/tla/api.ts';
import { CommandError } from './command/command-error.ts';
import { exitCodes } from './command/exit-codes.ts';
import { serve } from './lsp/server.ts';

/** Returns once the server listens. The editor ends the process. Throws CommandError. */
export async function lsp({
  library = [],
}: {
  readonly library?: readonly string[];
}): Promise<void> {
  const { createConnection, ResponseError } = await import('vscode-languageserver/node').catch(
    (error) => {
      if (!/MODULE_NOT_FOUND$/.test(error.code)) throw error;
      throw new CommandError(
        exitCodes.noInput,
        'the language server needs the package vscode-languageserver',
        'Install it beside Lockstep: npm install --save-dev vscode-languageserver',
      );
    },
  );
  await loadGrammar(grammarFiles);
  const libraries = library.map((folder) => resolve(folder));
  serve(
    createConnection(process.stdin, process.stdout),
    libraries,
    (code, message) => new ResponseError(code, message),
  );
}
