/** Changes to texts, as ranges and as lines. */
import type { ChangedFunction, Patch, TaggedFunction } from './data.ts';

/** The lengths of the common prefix, and of the common suffix of the rest. */
export function commonEnds<T>(
  before: ArrayLike<T>,
  after: ArrayLike<T>,
): readonly [number, number] {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (
    tail < shorter - head &&
    before[before.length - 1 - tail] === after[after.length - 1 - tail]
  )
    tail++;
  return [head, tail];
}

export function patchBetween(file: string, before: string, after: string): Patch {
  const [from, tail] = commonEnds(before, after);
  return { file, from, to: before.length - tail, text: after.slice(from, after.length - tail) };
}

/** The new texts of the patched files. Each file has at most one patch. */
export function patched(
  texts: ReadonlyMap<string, string>,
  patches: readonly Patch[],
): Map<string, string> {
  return new Map(
    patches.map(({ file, from, to, text }) => {
      const whole = texts.get(file) ?? '';
      return [file, whole.slice(0, from) + text + whole.slice(to)];
    }),
  );
}

const contextLines = 3;

/**
 * The tagged function that contains the change of a file, or else the changed lines with their
 * context.
 */
export function changedFunctionOf(
  file: string,
  [was, is]: readonly [string, string],
  functions: readonly TaggedFunction[],
): ChangedFunction {
  const before = was.split('\n');
  const after = is.split('\n');
  const [head, tail] = commonEnds(before, after);
  const end = before.length - tail;
  const own = functions.find(
    (each) => each.file === file && each.line - 1 <= head && end < each.line + each.lines.length,
  );
  const from = own ? own.line - 1 : Math.max(0, head - contextLines);
  const to = own ? from + own.lines.length : Math.min(before.length, end + contextLines);
  return {
    name: own?.name ?? '',
    file,
    line: from + 1,
    before: before.slice(from, to),
    after: after.slice(from, to + after.length - before.length),
  };
}
