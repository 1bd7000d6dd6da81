/** Loads a user's object for `judge`: a TLA+ module, or a module that exports one. */
import { dirname, resolve } from 'node:path';
import { tlaObject } from '../../harness/conformance/api.ts';
import type { AnyObject } from '../../harness/consistency/api.ts';
import { configBeside, locateModule, textOf } from '../../harness/files.ts';
import { DiagnosticError, describeDiagnostics } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { loadSpecText } from '../engine/engine.ts';
import { loadOwnModule } from '../models/own-module.ts';
import { readSpecText } from '../repository.ts';

export function objectInFile(file: string): Promise<AnyObject> {
  return file.endsWith('.tla') ? tlaModule(file) : ownObject(file);
}

/**
 * A TLA+ module as harness/conformance/model/tla-object.ts describes it, with the .cfg of its name
 * if there is one.
 */
async function tlaModule(file: string): Promise<AnyObject> {
  const path = locateModule(resolve(file));
  readSpecText(locateModule(file));
  const config = configBeside(path);
  const text =
    config === undefined ? 'INIT Init NEXT Next CONSTANT Nil = Nil' : readSpecText(config);
  try {
    return tlaObject(await loadSpecText(path, { text, file: config ?? '(none)' }, dirname(path)));
  } catch (error) {
    if (error instanceof DiagnosticError) {
      const description = describeDiagnostics(error.diagnostics, textOf);
      throw new CommandError(exitCodes.parse, description);
    }
    if (!(error instanceof TypeError)) throw error;
    throw new CommandError(
      exitCodes.usage,
      `${file} is not an object specification: ${error.message}`,
    );
  }
}

/**
 * Loads a user's module that exports `object` (see harness/consistency/history.ts), or a model that
 * has one.
 */
async function ownObject(file: string): Promise<AnyObject> {
  type Judging = { readonly object?: AnyObject };
  const own = (await loadOwnModule(file)) as Judging & { readonly model?: Judging };
  const object = own.object ?? own.model?.object;
  const isObject =
    typeof object?.name === 'string' &&
    'initial' in object &&
    [object.apply, object.key, object.describe].every((part) => typeof part === 'function');
  if (isObject) return object;
  const message = `${file} exports no \`object\` with name, initial, apply, key and describe`;
  throw new CommandError(exitCodes.usage, message);
}
