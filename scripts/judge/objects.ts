/** Resolves `--object`: a built-in object by name, or a user's object by its file. */
import { dirname, resolve } from 'node:path';
import { tlaObject } from '../../harness/conformance/api.ts';
import { type AnyObject, type Vocabulary, vocabularies } from '../../harness/consistency/api.ts';
import { configBeside, locateModule, textOf } from '../../harness/files.ts';
import { DiagnosticError, describeDiagnostics } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { loadSpecText } from '../engine/engine.ts';
import { loadOwnModule } from '../models/own-module.ts';
import { readSpecText } from '../repository.ts';
import { initialObjects, parsedInitial } from './initial-objects.ts';

const names = Object.keys(initialObjects).join(', ');

export interface Judged {
  readonly object: AnyObject;
  /** The names of its operations in event histories. Absent for a user's object. */
  readonly vocabulary: Vocabulary | undefined;
}

/** `initial`: the initial state as JSON. Throws CommandError if there is no such object. */
export async function objectNamed(name: string, initial: string | undefined): Promise<Judged> {
  if (Object.hasOwn(initialObjects, name)) {
    const { takes, from } = initialObjects[name]!;
    const object = from(parsedInitial(initial));
    if (object !== undefined) return { object, vocabulary: vocabularies[name] };
    throw new CommandError(exitCodes.usage, `--initial of a ${name} is ${takes}`);
  }
  if (initial !== undefined)
    throw new CommandError(
      exitCodes.usage,
      `--initial is for ${names}; ${name} defines its own initial state`,
    );
  if (name.endsWith('.tla')) return { object: await tlaModule(name), vocabulary: undefined };
  if (/\.[mc]?[jt]s$/.test(name)) return { object: await ownObject(name), vocabulary: undefined };
  const message = `there is no object ${JSON.stringify(name)}`;
  throw new CommandError(
    exitCodes.usage,
    message,
    `Objects: ${names}, unique-ids, echo, or a file that exports one`,
  );
}

export function objectHint(): string {
  return `Objects: ${names}`;
}

/** A TLA+ module as harness/conformance/model/tla-object.ts describes it, with the .cfg of its name if there is one. */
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
