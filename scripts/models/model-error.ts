/**
 * What goes wrong while a model is at work, as the user's own affair where it is one: a file that
 * is missing, a text that cannot be read, a mapping that does not fit, a function of the model that
 * throws. What is left is a bug of ours.
 */
import { basename } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import {
  hasSpecification,
  InvalidModelError,
  MappingError,
  PatchError,
  placesIn,
  remarksOnRecords,
} from '../../harness/conformance/api.ts';
import { configsIn, textOf } from '../../harness/files.ts';
import { ProjectFileError } from '../../harness/project-file-error.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { createWorld, ProgramError } from '../../harness/simulation/api.ts';
import {
  DiagnosticError,
  describeDiagnostics,
  EvaluationError,
  exitCodeOfDiagnostics,
} from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { type ExitCode, exitCodes } from '../command/exit-codes.ts';
import type { LocatedModel } from './located-model.ts';
import { shortPlace } from './own-module.ts';
import { restoreSourcePlaces } from './source-places.ts';

/** Does the work; throws CommandError for what is the model's fault. */
export async function blamed<T>(model: LocatedModel, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof EvaluationError) throw await withoutValue(error, model);
    restoreSourcePlaces(error);
    throw blame(error, model);
  }
}

function blame(error: unknown, { project, word }: LocatedModel): unknown {
  if (error instanceof ProjectFileError) {
    const configs = configsIn(project.specs).map((path) => basename(path));
    const hint = `${project.specs} has ${configs.join(', ') || 'no .cfg file'}`;
    return new CommandError(exitCodes.noInput, `${error.message}, which ${word} names`, hint);
  }
  if (error instanceof DiagnosticError) return unreadableSpec(error);
  if (!(error instanceof Error)) return error;
  const place = ownPlace(error, project.root ?? '.');
  if (
    [InvalidModelError, MappingError, PatchError, ProgramError].some(
      (kind) => error instanceof kind,
    )
  ) {
    const cause =
      error.cause instanceof Error ? ownPlace(error.cause, project.root ?? '.') : undefined;
    const where = cause === undefined || error.message.includes(cause) ? '' : ` at ${cause}`;
    return new CommandError(exitCodes.usage, `${error.message}${where}`);
  }
  if (place === undefined) return error;
  return new CommandError(
    exitCodes.usage,
    `${word} threw ${error.name} at ${place}: ${error.message}`,
  );
}

export function unreadableSpec({ diagnostics }: DiagnosticError): CommandError {
  const code = exitCodeOfDiagnostics(diagnostics) as ExitCode;
  return new CommandError(code, describeDiagnostics(diagnostics, textOf));
}

/**
 * The specification has no value somewhere, most often because the mapping gives it what it cannot
 * deal with.
 */
async function withoutValue(error: EvaluationError, model: LocatedModel): Promise<CommandError> {
  const { project, mapping } = model;
  const refine = hasSpecification(model.refine) ? model.refine : model.replay;
  const spec = await loadFor(project, refine.config);
  const [remark] = remarksOnRecords(spec, mapping, createWorld(refine.protocol, refine.options));
  const message = `${spec.module} cannot be evaluated in a state of the code: ${error.message}`;
  return new CommandError(exitCodes.evaluation, message, remark);
}

/**
 * The innermost line of the model's files that led to the error. It may have called a function of
 * ours, which then threw.
 */
function ownPlace(error: Error, root: string): string | undefined {
  const [thrownAt, ...callers] = placesIn(error).map((place) => placeBelow(place, root));
  // In a checkout, the command line, the study site and the tests are below `root` too.
  const path = thrownAt ?? callers.find((caller) => caller && !isCallerOfModels(caller, root));
  return path === undefined ? undefined : shortPlace(path);
}

function isCallerOfModels(path: string, root: string): boolean {
  return /^\/(bin|dist|study|test)\//.test(path.slice(root.length));
}

/**
 * The place as a path with forward slashes, if it is below `root` and not in our own code. A stack
 * has either a path or the path of a file URL, which is percent-encoded and on Windows begins with
 * `/C:/`.
 */
export function placeBelow(place: string, root: string): string | undefined {
  const plain = (path: string): string =>
    path.replaceAll('\\', '/').replace(/^\/(?=[a-z]:\/)/i, '');
  const path = [place, percentDecoded(place)]
    .map(plain)
    .find((each) => each.startsWith(`${plain(root)}/`));
  return path === undefined || /\/(node_modules|harness|scripts)\//.test(path) ? undefined : path;
}
