/**
 * Finds the application's lines behind a statement. When a driver writes it, they have left the
 * stack, so a traced request keeps the stack of every asynchronous operation that it starts.
 */
import { createHook } from 'node:async_hooks';
import { isAbsolute } from 'node:path';
import { locationOf } from '../../control/source-line.ts';
import type { Place } from '../protocol.ts';
import { isOfHelper, wrappingHelper } from './await-helpers.ts';
import { exists, pathOf, sourceOf } from './source-maps.ts';
import { current, type Work } from './work.ts';

const framesMax = 60;
/** The innermost line is often a wrapper of the driver, so its callers are kept too. */
const placesMax = 3;
const foreignFile = /\/node_modules\/|\/race-agent\.cjs$/;

function capture(limit: number): Error {
  const usual = Error.stackTraceLimit;
  Error.stackTraceLimit = limit;
  const error = new Error();
  Error.stackTraceLimit = usual;
  return error;
}

const fileOf = (frame: string): string => pathOf(locationOf(frame)!.file.replace(/\?.*/, ''));

function isInApplicationFile(frame: string): boolean {
  const { path = '' } = locationOf(frame) ?? {};
  return isAbsolute(path) && !foreignFile.test(path) && exists(fileOf(frame));
}

/** It reads the text of the stack, so the source maps of a test runner apply. */
const allFramesOf = ({ stack }: Error): readonly string[] => String(stack).split('\n');

const framesOf = (error: Error): readonly string[] =>
  allFramesOf(error).filter(
    (frame, at, frames) => isInApplicationFile(frame) && !isOfHelper(frames, at),
  );

function placeOf(frame: string): Place {
  const { line } = locationOf(frame)!;
  return sourceOf({ file: fileOf(frame), line }, Number(/(\d+)\)?$/.exec(frame)![1]));
}

/** A bundle may contain packages too. */
export const placesOfError = (error: unknown): readonly Place[] =>
  framesOf(Object(error))
    .map(placeOf)
    .filter(({ file }) => !foreignFile.test(file))
    .slice(0, placesMax);

/**
 * Whether the application's own code has called a patched function. `agentFrames` is the number of
 * the agent's functions on the stack: 1 if the patched function itself asks.
 */
export function isCalledByApplication(agentFrames: number): boolean {
  // The three other frames are `capture`, this function, and the caller in question.
  return framesOf(capture(agentFrames + 3)).length > 0;
}

const hook = createHook({ init: () => void current.getStore()?.stacks?.push(capture(framesMax)) });
let traced = 0;

/** Returns a function that ends the tracing. */
export function trace(work: Work): () => void {
  work.stacks = [];
  if (traced++ === 0) hook.enable();
  return () => {
    if (--traced === 0) hook.disable();
  };
}

/** Babel can also take its helpers from a package. */
const isOfBabel = (frame: string): boolean => /@babel.runtime/.test(frame);

const isCompiledWithApplication = (frame: string): boolean =>
  isOfBabel(frame) || isInApplicationFile(frame);

/** Such a stack has only the callers of the async function, and not the line at which it waits. */
function isMadeByHelper(frames: readonly string[]): boolean {
  const innermost = frames.findIndex(isCompiledWithApplication);
  return innermost >= 0 && (isOfBabel(frames[innermost]!) || isOfHelper(frames, innermost));
}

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
