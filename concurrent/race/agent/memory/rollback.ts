/**
 * Undoes what repetitions have changed in the application's memory. A job that they left there
 * could be sent at any later time and in any way, and nothing would tell it from one of the suite.
 */
import type http from 'node:http';
import { unwatchAssignments, watchAssignments } from './breakpoints.ts';
import { unwatchCollections, watchCollections } from './collections.ts';
import { clearTimers } from './timers.ts';
import { undoChanges } from './undo-log.ts';

/** Jest runs the service in a context that has its own `Array`, `Map` and `Set`. */
function globalsOf(server: http.Server): typeof globalThis {
  const [listener] = server.listeners('request');
  const makeFunction = listener?.constructor.constructor ?? Function;
  return makeFunction === Function ? globalThis : makeFunction('return globalThis')();
}

/** Must be called before each repetition. `parser` is the path of acorn. */
export function watchMemory(server: http.Server, parser: string): void {
  const globals = globalsOf(server);
  watchAssignments(globals, parser);
  watchCollections(globals);
}

/** Must be called when a race ends, before the suite and its timers go on. */
export function rollBackMemory(): void {
  clearTimers();
  unwatchAssignments();
  unwatchCollections();
  undoChanges();
}
