/**
 * Extracts source locations from a stack trace, for messages only. Stack formats differ between
 * JavaScript engines, so lines that do not parse are skipped.
 */

/** A frame of V8, with or without the name of its function. Its path may have spaces. */
const frameOfV8 =
  /^\s+at (?!.*\(eval at )(?:async )?(?:(?=.*\)$).*? \()?(.+?)(?:\?[^():]*)?(:\d+:\d+)\)?$/;
const otherFrame = /(?:\(|at |@)([^()\s]+?)(?:\?[^():]*)?(:\d+:\d+)\)?$/;

/** The location of each frame, innermost first: `models/raft/mapping.ts:21:24`. */
export function placesIn({ stack = '' }: Error): readonly string[] {
  const lines = stack.split('\n').map((line) => {
    const [, file, at] = frameOfV8.exec(line) ?? otherFrame.exec(line) ?? [];
    return file === undefined ? undefined : `${pathOf(file)}${at}`;
  });
  return lines.filter((place) => place !== undefined);
}

/** A stack names a file by its path or by its URL. The result is a path with slashes. */
function pathOf(file: string): string {
  if (!file.startsWith('file://'))
    return /^[a-z]:\\/i.test(file) ? file.replaceAll('\\', '/') : file;
  const path = file.replace(/^file:\/\/(\/(?=[a-z]:\/))?/i, '');
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
