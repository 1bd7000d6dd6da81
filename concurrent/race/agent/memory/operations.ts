/**
 * The slow operations that repetitions have begun, such as a hash or the reading of a file. The end
 * of a race waits for them, because the code that follows one may go on with a queue of the suite.
 */
import { unnoted } from './undo-log.ts';

/** Whether a resource's type is that of an operation on a file, or of an addon such as `bcrypt`. */
const isTask = (type: string): boolean => /^FSREQ|^FILEHANDLECLOSEREQ|[Ww]ork/.test(type);

/** Each operation, with a function that tells whether it will call back. */
const running = new Map<object, () => boolean>();

/** Must be called when a repetition makes an asynchronous resource. */
export function noteOperation(resource: object, type: string): void {
  // A function of `node:crypto` makes a job even if it is synchronous.
  const isJob = /Job$/.test(resource.constructor?.name);
  if (isJob || isTask(type))
    unnoted(() => running.set(resource, () => !isJob || 'ondone' in resource));
}

/** Must be called before a resource calls back. */
export function noteCallback(resource: object): void {
  if (running.has(resource)) unnoted(() => running.delete(resource));
}

export const isComputing = (): boolean => [...running.values()].some((isAsync) => isAsync());

export function forgetOperations(): void {
  unnoted(() => running.clear());
}
