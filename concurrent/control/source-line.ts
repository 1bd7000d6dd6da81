/**
 * Finds the line of the code under test in a stack trace. It reads the text of the trace, so source
 * maps apply.
 */
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';

const framesMax = 40;

/** Marks the files that a host has loaded, to which a test runner's source maps do not apply. */
export const hostSuffix = '?host';
/** For those of them whose lines a compiler has moved: the line of the source. */
export const movedLines = new Map<string, ((line: number) => number) | undefined>();

/** The frames of the current stack, innermost first. */
export function stackFrames(): readonly string[] {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = framesMax;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = limit;
  return stack.split('\n').slice(1);
}

export function locationOf(
  frame: string,
): { file: string; path: string; line: number } | undefined {
  const [, file, at] = /^\s*at (?:async )?(?:.*? \()?(.*):(\d+):\d+\)?$/.exec(frame) ?? [];
  if (!file) return undefined;
  const path = file.replace(/^file:\/\/|\?.*/g, '').replaceAll('\\', '/');
  const moved = file.endsWith(hostSuffix) ? movedLines.get(path) : undefined;
  return { file, path, line: moved?.(Number(at)) ?? Number(at) };
}

/** The file whose code has called Lockstep. */
export function callingFile(): string | undefined {
  return withoutOwn(stackFrames())
    .flatMap((frame) => locationOf(frame) ?? [])
    .map(({ file, path }) => (file.startsWith('file:') ? fileURLToPath(file) : path))
    .find(isAbsolute);
}

/** The folder of this entry, or the file if it is bundled. */
function ownPath(): string {
  const path = locationOf(stackFrames()[0] ?? '')?.path ?? '\0';
  return path.replace(/control\/source-line\.\w+$/, '');
}

let own: string | undefined;

/** Whether a file is Lockstep's, including its harness. */
export function isOwnFile(file: string): boolean {
  own ??= ownPath();
  const path = file.replace(/^file:\/\//, '').replaceAll('\\', '/');
  const root = own.replace(/concurrent(\/|\.cjs)$/, '');
  return path.startsWith(own) || path.startsWith(`${root}harness/`);
}

export function withoutOwn(frames: readonly string[]): readonly string[] {
  own ??= ownPath();
  return frames.filter((frame) => {
    const { path = '' } = locationOf(frame) ?? {};
    return !path.startsWith(own!) && !/\/@sinonjs\/|\/concurrent-setup\.cjs$/.test(path);
  });
}

function placesOf(
  frames: readonly string[],
): readonly { inPackage: string | undefined; text: string }[] {
  return withoutOwn(frames).flatMap((frame) => {
    const { path = '', line } = locationOf(frame) ?? {};
    if (!path.includes('/') || path.startsWith('node:')) return [];
    const inPackage = /.*\/node_modules\/(.*)/.exec(path)?.[1];
    return [{ inPackage, text: `${inPackage ?? path.slice(path.lastIndexOf('/') + 1)}:${line}` }];
  });
}

/** The innermost line of the project that is running, and not only awaiting the running code. */
export function projectLine(frames: readonly string[]): string | undefined {
  const running = frames.filter((frame) => !/^\s*at async |node_modules|[( ]node:/.test(frame));
  return placesOf(running)[0]?.text;
}

/** The project's line that called or awaits `line`, which may be a wrapper around a driver. */
export function callerOf(line: string, frames: readonly string[]): string | undefined {
  const places = placesOf(frames.filter((frame) => !/node_modules|[( ]node:/.test(frame)));
  const at = places.findIndex(({ text }) => text === line);
  return places.slice(at + 1).find(({ text }) => text !== line)?.text;
}

/**
 * The innermost frame that is neither Lockstep's nor Node's: `cache.ts:18`, or
 * `p-limit/index.js:31` in a package. With `withCaller`, a frame in a package is followed by the
 * project's own line that called the package.
 */
export function sourceLine(
  frames: readonly string[] = stackFrames(),
  withCaller = false,
): string | undefined {
  const places = placesOf(frames);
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
