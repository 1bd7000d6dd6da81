/**
 * File access for built-in operators. The host decides which files exist and which may be written.
 */
import { EvaluationError } from '../diagnostic.ts';
import { host, type WriteMode } from './host.ts';

/**
 * The operating system failed the request. `Serialize` and `Deserialize` return this as a value;
 * other operators fail.
 */
export class FileError extends EvaluationError {}

/** The user has not allowed the access. TLC has no such error. */
export class AccessError extends EvaluationError {}

/** Creates the file, or replaces its contents. */
export const replacing: WriteMode = { create: 'ifMissing', existing: 'truncate' };

/** Undefined if the file does not exist. */
export function readIfPresent(path: string, operator: string): string | undefined {
  const { readFile } = host();
  if (readFile === undefined)
    throw new EvaluationError(`${operator}: there is no file ${path} to read here`);
  return readFile(path);
}

export function readText(path: string, operator: string): string {
  const text = readIfPresent(path, operator);
  if (text === undefined) throw new FileError(`${operator}: there is no file ${path} to read here`);
  return text;
}

export function writeText(path: string, text: string, operator: string, mode: WriteMode): true {
  const { writeFile } = host();
  if (writeFile === undefined) {
    throw new AccessError(
      `${operator} would write ${path}: a specification writes files only with lockstep check --allow-write`,
    );
  }
  writeFile(path, text, mode);
  return true;
}
