/**
 * For an older target, a compiler turns an async function into a generator, and puts helpers that
 * drive the generator into the application's own file. The lines of those helpers are not in the
 * source, so a report must not name them. Each function here takes the frames of a stack trace,
 * innermost first.
 */

/** The helpers of TypeScript and esbuild, and then those of Babel and SWC. */
const helperNames = [
  'fulfilled|rejected|step|adopt|__awaiter|__async',
  'asyncGeneratorStep|_next|_throw|tryCatch|Generator\\.\\S+',
].join('|');
const namedHelper = new RegExp(`at (Object\\.)?(${helperNames})( \\[as \\w+\\])? \\(`);
const anonymous = /at (\S+\.<anonymous> \(|(?!.* \())/;
const firstStep = /at _next /;
const promiseConstructor = /at new Promise \(/;

export function isOfHelper(frames: readonly string[], at: number): boolean {
  const matches = (offset: number, pattern: RegExp): boolean =>
    pattern.test(frames[at + offset] ?? '');
  // The executor of the function's promise has no name, and Babel's maker of that promise has
  // either no name or that of the application's function.
  const isExecutor =
    matches(1, promiseConstructor) && (matches(2, /__awaiter|__async/) || matches(-1, firstStep));
  const isMaker =
    matches(-1, promiseConstructor) && (matches(0, anonymous) || matches(-3, firstStep));
  return isExecutor || isMaker || matches(0, namedHelper);
}

/**
 * If a helper is wrapping an awaited value in a promise, this is the frame of that helper. Such a
 * value may be a query of Knex or Mongoose, which is sent only then. The generator is suspended by
 * that time, so no stack has the line of the query.
 */
export function wrappingHelper(frames: readonly string[]): string | undefined {
  return frames.find((frame, at) => {
    const callee = frames[at - 1] ?? '';
    if (/at adopt \(/.test(frame)) return promiseConstructor.test(callee);
    return /at (asyncGeneratorStep|step) \(/.test(frame) && /[. ]resolve\]? \(/.test(callee);
  });
}
