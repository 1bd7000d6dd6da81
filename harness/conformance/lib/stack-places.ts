/**
 * Extracts source locations from a stack trace, for messages only. Stack formats differ between
 * JavaScript engines, so lines that do not parse are skipped.
 */

/** The location of each frame, innermost first: `models/raft/mapping.ts:21:24`. */
export function placesIn({ stack = '' }: Error): readonly string[] {
  const lines = stack.split('\n').map((line) => {
    const [, path, at] = /(?:\(|at |@)([^()\s]+?)(?:\?[^():]*)?(:\d+:\d+)\)?$/.exec(line) ?? [];
    return path === undefined ? undefined : `${path.replace(/^file:\/\//, '')}${at}`;
  });
  return lines.filter((place) => place !== undefined);
}
