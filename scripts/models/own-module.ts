/**
 * Loads a user's own JavaScript or TypeScript, on every version of Node, from ESM and CommonJS
 * projects alike. What it imports from `lockstep` is this very program, wherever that is installed:
 * two copies of the harness would not know each other's values.
 */
import Module from 'node:module';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InvalidModelError, placesIn } from '../../harness/conformance/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { readText, shortPath } from '../repository.ts';
import { importPackage, refusedFile } from './async-packages.ts';

type Exports = Readonly<Record<string, unknown>>;

/**
 * The exports of a file. Throws CommandError with the file, the place and the cause where it cannot
 * be loaded. With `mayAwait`, the file itself may use top-level `await`.
 */
export async function loadOwnModule(file: string, { mayAwait = false } = {}): Promise<Exports> {
  readText(file);
  try {
    const path = resolve(file);
    return await requireFrom(path, path, mayAwait);
  } catch (error) {
    throw loadError(file, error);
  }
}

/** What to tell the user about an error from loading this file, or from defining its model. */
export function loadError(file: string, error: unknown): CommandError {
  if (!(error instanceof InvalidModelError))
    return new CommandError(exitCodes.usage, `${shortPath(file)} cannot be loaded: ${why(error)}`);
  const message = error.problems.map((problem) => `${shortPath(file)} ${problem}`).join('\n');
  return new CommandError(exitCodes.usage, message, 'lockstep new <name> writes an example.');
}

/** The same for whatever `from` may import: a package, the address of a file, `lockstep`. */
export async function requireFrom(
  from: string,
  specifier: string,
  mayAwait = false,
): Promise<Exports> {
  const { unlessStuck } = await import('./typescript.ts');
  for (;;)
    try {
      return await requireOnce(from, specifier, mayAwait);
    } catch (error) {
      const file = refusedFile(error);
      if (file === undefined) throw error;
      await unlessStuck(importPackage(file), file);
    }
}

async function requireOnce(from: string, specifier: string, mayAwait: boolean): Promise<Exports> {
  const { requireTypeScript } = await import('./typescript.ts');
  const entries = new Map<string, Exports>([
    ['lockstep', await import('../../harness/lockstep.ts')],
    ['lockstep/model', await import('../../harness/model-api.ts')],
  ]);
  const original = Module.prototype.require;
  Module.prototype.require = Object.assign(function (this: NodeJS.Module, id: string) {
    return entries.get(id) ?? original.call(this, id);
  }, original);
  try {
    const entry = entries.get(specifier);
    if (entry !== undefined) return entry;
    const path = specifier.startsWith('file:') ? fileURLToPath(specifier) : specifier;
    return requireTypeScript(path, from, mayAwait) as Exports | Promise<Exports>;
  } finally {
    Module.prototype.require = original;
  }
}

/**
 * The first lines of what Node, the compiler or the module itself says, with the place if it is not
 * in there.
 */
function why(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const message = error.message.replaceAll(process.cwd() + sep, '');
  const compiled = /^Error transforming (.*?): (.*) \((\d+:\d+)\)$/s.exec(message);
  if (compiled !== null) return `${compiled[1]}:${compiled[3]}: ${compiled[2]}`;
  if ('code' in error && error.code === 'MODULE_NOT_FOUND') return notFound(message);
  const place = placesIn(error).find((each) => !/^node:|node_modules/.test(each));
  return `${place === undefined ? '' : `${shortPlace(place)}: `}${message}`;
}

function notFound(message: string): string {
  const [what = '', , from = ''] = message.split('\n');
  const importer = shortPath(from.replace(/^- /, '').replace(/\?.*$/, ''));
  return importer === '' ? what : `${what}, which ${importer} imports`;
}

/** `model.ts:3:14`, as seen from here. */
export function shortPlace(place: string): string {
  const [, path = place, at = ''] = /^(.*?)(:\d+:\d+)$/.exec(place) ?? [];
  return dirname(path) === '.' ? place : `${shortPath(path)}${at}`;
}
