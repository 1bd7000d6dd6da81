/**
 * Finds the application's lines behind a statement. By the time a driver writes the statement,
 * those lines have left the stack. So a traced request keeps the stack of every asynchronous
 * operation that it starts.
 */
import { createHook } from 'node:async_hooks';
import { isAbsolute } from 'node:path';
import { locationOf } from '../../control/source-line.ts';
import type { Place } from '../protocol.ts';
import { isOfHelper, wrappingHelper } from './await-helpers.ts';
import { reportInstrumentation } from './blind-spots.ts';
import { exists, pathOf, sourceOf } from './source-maps.ts';
import { current, type Work } from './work.ts';

const framesMax = 60;
/**
 * The lines kept for a statement. The innermost is often a wrapper, so its callers are kept too.
 */
const placesMax = 3;
const foreignFile = /\/node_modules\/|\/race-agent\.cjs$/;

function capture(limit: number): Error {
  const usual = Error.stackTraceLimit;
  Error.stackTraceLimit = limit;
  const error = new Error();
  Error.stackTraceLimit = usual;
  return error;
}

/** Empty if the line names no file. */
export const fileOf = (frame: string): string =>
  pathOf(locationOf(frame)?.file.replace(/\?.*/, '') ?? '');

export function isInApplicationFile(frame: string): boolean {
  const { path = '' } = locationOf(frame) ?? {};
  return isAbsolute(path) && !foreignFile.test(path) && exists(fileOf(frame));
}

/** The lines of a stack. They are read from its text, so that a test runner's source maps apply. */
const allFramesOf = ({ stack }: Error): readonly string[] => String(stack).split('\n');

const applicationFramesOf = (error: Error): readonly string[] =>
  allFramesOf(error).filter(
    (frame, at, frames) => isInApplicationFile(frame) && !isOfHelper(frames, at),
  );

export function sourceOfFrame(frame: string): Place {
  const { line } = locationOf(frame)!;
  return sourceOf({ file: fileOf(frame), line }, Number(/(\d+)\)?$/.exec(frame)![1]));
}

function placeOf(frame: string): Place {
  reportInstrumentation();
  return sourceOfFrame(frame);
}

/**
 * The application's innermost lines in the error's stack. Packages are filtered out again after the
 * source maps have been applied, because a bundle may contain packages too.
 */
export const placesOfError = (error: unknown): readonly Place[] =>
  applicationFramesOf(Object(error))
    .map(placeOf)
    .filter(({ file }) => !foreignFile.test(file))
    .slice(0, placesMax);

/**
 * Whether the application's own code has called a patched function. `agentFrames` is the number of
 * the agent's functions on the stack: 1 if the patched function itself asks.
 */
export function isCalledByApplication(agentFrames: number): boolean {
  // The three other frames are `capture`, this function, and the caller in question.
  return applicationFramesOf(capture(agentFrames + 3)).length > 0;
}

/** A file without a source map in which a bundler has put the database driver. */
let bundle: string | undefined;

/** Must be called when a connection to the database is opened. Returns the file that opens it. */
export function noteDriver(): string {
  const frame = callerFrames().find((one) => {
    const { path = '' } = locationOf(one) ?? {};
    return isAbsolute(path) && !path.endsWith('/race-agent.cjs');
  });
  if (frame === undefined || !isInApplicationFile(frame)) return fileOf(frame ?? '');
  const { file } = sourceOfFrame(frame);
  if (!foreignFile.test(file)) bundle = fileOf(frame);
  return file;
}

/** A rollback of a driver's memory would put it out of step with its server. */
export function requireNoBundle(): void {
  if (bundle === undefined) return;
  throw new Error(
    `${bundle} contains the database driver, so Lockstep cannot tell which memory is the service's. Build it with a source map`,
  );
}

/**
 * The lines of a stack without a test runner's source maps. They are slow to apply, and a package's
 * map may name files that lie outside the package.
 */
function rawFramesOf(error: Error): readonly string[] {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites.map((site) => `at ${site}`);
  try {
    return error.stack as unknown as readonly string[];
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}

const rawFrames = (limit: number): readonly string[] => rawFramesOf(capture(limit));

/** The stack's line for the caller of a patched function. See `isCalledByApplication`. */
export const callerFrame = (agentFrames: number): string => rawFrames(agentFrames + 4).at(-1) ?? '';

/**
 * As `callerFrame`, with the lines of further callers. It leaves most of the work until the lines
 * are needed.
 */
export function saveCallers(agentFrames: number, count: number): () => readonly string[] {
  const error = capture(agentFrames + 2 + count);
  return () => rawFramesOf(error).slice(agentFrames + 2);
}

/** The stack's lines for the callers of the running function, innermost first. */
export const callerFrames = (): readonly string[] => rawFrames(framesMax);

/** Whether the application's code is among the callers of the running function. */
export const isApplicationOnStack = (): boolean =>
  applicationFramesOf(capture(framesMax)).length > 0;

const hook = createHook({ init: () => void current.getStore()?.stacks?.push(capture(framesMax)) });
let tracedCount = 0;

/** Starts to collect the work's stacks. Returns a function that ends the tracing. */
export function trace(work: Work): () => void {
  work.stacks = [];
  if (tracedCount++ === 0) hook.enable();
  return () => {
    if (--tracedCount === 0) hook.disable();
  };
}

/** Whether the frame is in the package from which Babel can take its helpers. */
const isOfBabel = (frame: string): boolean => /@babel.runtime/.test(frame);

const isCompiledWithApplication = (frame: string): boolean =>
  isOfBabel(frame) || isInApplicationFile(frame);

/**
 * Whether a compiler's helper (see await-helpers.ts) has started the operation. Such a stack has
 * only the callers of the async function, and not the line at which that function waits.
 */
function isMadeByHelper(frames: readonly string[]): boolean {
  const innermost = frames.findIndex(isCompiledWithApplication);
  return innermost >= 0 && (isOfBabel(frames[innermost]!) || isOfHelper(frames, innermost));
}

/** The application's lines in the newest stack of a traced work that has any. */
export function lastPlaces({ stacks = [] }: Work): readonly Place[] {
  for (const stack of stacks.toReversed()) {
    const frames = allFramesOf(stack);
    // No stack has this statement's line. The older stacks belong to earlier statements.
    if (isCompiledWithApplication(wrappingHelper(frames) ?? '')) return [];
    const places = isMadeByHelper(frames) ? [] : placesOfError(stack);
    if (places.length > 0) return places;
  }
  return [];
}
