/**
 * Finds the application's lines behind a statement. When a driver writes it, they have left the
 * stack, so a traced request keeps the stack of every asynchronous operation that it starts.
 */
import { createHook } from 'node:async_hooks';
import { isAbsolute } from 'node:path';
import { locationOf } from '../../control/source-line.ts';
import type { Place } from '../protocol.ts';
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

/** For older targets, TypeScript puts a helper for `await` into the application's own files. */
function isOfHelper(frames: readonly string[], at: number): boolean {
  const isExecutor =
    /new Promise/.test(frames[at + 1] ?? '') && /__awaiter/.test(frames[at + 2] ?? '');
  return (
    isExecutor || /at (Object\.)?(fulfilled|rejected|step|adopt|__awaiter) \(/.test(frames[at]!)
  );
}

const fileOf = (frame: string): string => pathOf(locationOf(frame)!.file.replace(/\?.*/, ''));

/** It reads the text of the stack, so the source maps of a test runner apply. */
function framesOf({ stack }: Error): readonly string[] {
  return String(stack)
    .split('\n')
    .filter((frame, at, frames) => {
      const { path = '' } = locationOf(frame) ?? {};
      if (!isAbsolute(path) || foreignFile.test(path) || isOfHelper(frames, at)) return false;
      return exists(fileOf(frame));
    });
}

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

/** Whether the caller of the calling function is the application's own code. */
export const isCalledByApplication = (): boolean => framesOf(capture(4)).length > 0;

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

export function lastPlaces({ stacks = [] }: Work): readonly Place[] {
  return placesOfError(stacks.findLast((stack) => placesOfError(stack).length > 0));
}
