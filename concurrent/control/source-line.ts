/** Finds the line of the code under test in a stack trace. It reads the text of the trace, so source maps apply. */

const framesMax = 40;

/** The frames of the current stack, innermost first. */
export function stackFrames(): readonly string[] {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = framesMax;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = limit;
  return stack.split('\n').slice(1);
}

function locationOf(frame: string): { path: string; line: string } | undefined {
  const [, path, line] = /^\s*at (?:async )?(?:.*? \()?(.*):(\d+):\d+\)?$/.exec(frame) ?? [];
  return path && line
    ? { path: path.replace(/^file:\/\/|\?.*/g, '').replaceAll('\\', '/'), line }
    : undefined;
}

/** The folder of this entry, or the file if it is bundled. */
function ownPath(): string {
  const path = locationOf(stackFrames()[0] ?? '')?.path ?? '\0';
  return path.replace(/control\/source-line\.\w+$/, '');
}

let own: string | undefined;

/**
 * The innermost frame that is neither Lockstep's nor Node's: `cache.ts:18`, or `p-limit/index.js:31` in a package. With
 * `withCaller`, a frame in a package is followed by the project's own line that called the package.
 */
export function sourceLine(
  frames: readonly string[] = stackFrames(),
  withCaller = false,
): string | undefined {
  own ??= ownPath();
  const places = frames.flatMap((frame) => {
    const { path = '', line } = locationOf(frame) ?? {};
    const isForeign =
      !path.includes('/') || path.startsWith('node:') || path.includes('/@sinonjs/');
    if (isForeign || path.startsWith(own as string) || path.endsWith('/concurrent-setup.cjs'))
      return [];
    const inPackage = /.*\/node_modules\/(.*)/.exec(path)?.[1];
    return [{ inPackage, text: `${inPackage ?? path.slice(path.lastIndexOf('/') + 1)}:${line}` }];
  });
  const [first] = places;
  const caller = withCaller ? places.find(({ inPackage }) => inPackage === undefined) : first;
  return caller === undefined || caller === first
    ? first?.text
    : `${first?.text}, called from ${caller.text}`;
}

/** The line at which an error was created. */
export function lineOfError(error: unknown): string | undefined {
  const stack = (error as Partial<Error> | undefined)?.stack;
  return typeof stack === 'string' ? sourceLine(stack.split('\n'), true) : undefined;
}
