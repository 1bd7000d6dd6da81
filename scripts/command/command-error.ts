/**
 * An expected failure of a command: a missing file, no Java, an invalid argument. It is printed as
 * one sentence with a hint, without a stack trace. Any other exception is a bug in Lockstep.
 */

import { InvalidModelError } from '../../harness/invalid-model.ts';
import { InputError, ProjectFileError, type Refusal } from '../../harness/project-file-error.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';

export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly exitCode: ExitCode;
  /** How the user can fix the problem. */
  readonly hint: string | undefined;
  constructor(exitCode: ExitCode, message: string, hint?: string) {
    super(message);
    this.exitCode = exitCode;
    this.hint = hint;
  }
}

const codes: Readonly<Record<Refusal, ExitCode>> = {
  absent: exitCodes.noInput,
  'too large': exitCodes.usage,
  'no text': exitCodes.usage,
};

/**
 * Converts the harness's input errors, file system errors and allocation failures to a
 * CommandError. Undefined for any other error.
 */
export function commandErrorOf(error: unknown): CommandError | undefined {
  if (error instanceof CommandError) return error;
  if (error instanceof InvalidModelError) return new CommandError(exitCodes.usage, error.message);
  if (error instanceof ProjectFileError) {
    const exitCode = error instanceof InputError ? codes[error.why] : exitCodes.noInput;
    return new CommandError(exitCode, error.message, error.hint);
  }
  if (isRefusedBySystem(error)) return new CommandError(exitCodes.system, error.message);
  return lackOfMemory(error);
}

/**
 * Whether the file system refused an operation: a full or read-only disk, no permission, a file in
 * place of a folder.
 */
export function isRefusedBySystem(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && refusals.has(error.code);
}

/** ENOENT is excluded: a missing file may mean that Lockstep computed the wrong path. */
const refusals = new Set<unknown>([
  'EACCES',
  'EPERM',
  'EROFS',
  'ENOSPC',
  'EDQUOT',
  'EIO',
  'EEXIST',
  'ENOTDIR',
  'EISDIR',
  'EMFILE',
  'ENFILE',
]);

/** A CommandError for a failed allocation; undefined for any other error. */
function lackOfMemory(error: unknown): CommandError | undefined {
  if (!(error instanceof RangeError)) return undefined;
  if (/^WebAssembly\b.*memory/i.test(error.message))
    return new CommandError(
      exitCodes.system,
      'the TLA+ parser cannot reserve its address space',
      'WebAssembly reserves about 10 GB of virtual memory and uses little of it. Allow that with `ulimit -v unlimited`.',
    );
  if (!/^Array buffer allocation failed/.test(error.message)) return undefined;
  return new CommandError(
    exitCodes.system,
    'out of memory',
    'Raise the memory limit (ulimit -v, or that of the container), or use smaller bounds.',
  );
}
