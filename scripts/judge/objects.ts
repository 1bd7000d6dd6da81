/** Resolves `--object`: a built-in object by name, or a user's object by its file. */
import { type AnyObject, type Vocabulary, vocabularies } from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { initialObjects, parsedInitial } from './initial-objects.ts';

const names = Object.keys(initialObjects).join(', ');

export interface ChosenObject {
  readonly object: AnyObject;
  /** The names of its operations in event histories. Absent for a user's object. */
  readonly vocabulary: Vocabulary | undefined;
}

/** `initial`: the initial state as JSON. Throws CommandError if there is no such object. */
export async function objectNamed(
  name: string,
  initial: string | undefined,
): Promise<ChosenObject> {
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
  if (/\.(tla|[mc]?[jt]s)$/.test(name)) {
    // The bundle for built-in objects lacks this module and the TLA+ engine (bin/lockstep.js).
    const { objectInFile } = await import('./object-file.ts');
    return { object: await objectInFile(name), vocabulary: undefined };
  }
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
