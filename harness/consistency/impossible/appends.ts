/**
 * Checks strings that grow by appends: each string read must be a written string followed by
 * appended pieces. How often and in which order the pieces were appended is left to the search.
 */
import type { History, Impossible } from '../history.ts';

export interface Texts<Input, Output> {
  readonly initial: string;
  /** The piece that is appended. */
  appended(input: Input): string | undefined;
  /** The whole string that is written. */
  put(input: Input, output: Output | undefined): string | undefined;
  read(input: Input, output: Output): string | undefined;
}

/**
 * The work limit, in characters compared per character read. A history that needs more is left to
 * the search.
 */
const comparisonsMax = 200;

/** A report quotes this many characters of a string. */
const shownMax = 20;

/** Strings that operations may have written, or may have appended. */
interface Dictionary {
  /** For each string, the earliest invocation of an operation with that string. */
  readonly firstInvokes: ReadonlyMap<string, number>;
  /** The distinct lengths of the strings. Only substrings of these lengths are looked up. */
  readonly lengths: readonly number[];
}

interface Dictionaries {
  readonly wholes: Dictionary;
  readonly pieces: Dictionary;
}

/** Finds a read of a string that cannot be built from the puts and appends that began in time. */
export function unwrittenString<Input, Output>(
  history: History<Input, Output>,
  texts: Texts<Input, Output>,
): Impossible | undefined {
  const pieces = firstInvokesOf(history, ({ input }) => texts.appended(input));
  const wholes = firstInvokesOf(history, ({ input, output }) => texts.put(input, output));
  wholes.set(texts.initial, -Infinity);
  wholes.set('', -Infinity);
  const dictionaries = { wholes: dictionaryOf(wholes), pieces: dictionaryOf(pieces) };
  let previous = '';
  for (const [index, { input, output, outcome, return: returned }] of history.entries()) {
    const read = outcome === 'ok' ? texts.read(input, output as Output) : undefined;
    if (read === undefined || read === previous) continue;
    const isBuildable = buildablePrefixes(read, returned, previous, dictionaries);
    if (isBuildable === 'too much work') return undefined;
    if (isBuildable[read.length] === 0) {
      const longest = isBuildable.lastIndexOf(1);
      const rest = JSON.stringify(read.slice(longest, longest + shownMax));
      return {
        operation: index,
        why: `no operation had written a string starting with ${rest} there`,
      };
    }
    previous = read;
  }
  return undefined;
}

/**
 * For each length, 1 if that prefix of `read` is a whole string followed by pieces, and otherwise
 * 0. Only operations that were invoked by the time `returned` count. The string of the `previous`
 * read has passed already, so it is accepted as a prefix too.
 */
function buildablePrefixes(
  read: string,
  returned: number,
  previous: string,
  { wholes, pieces }: Dictionaries,
): Uint8Array | 'too much work' {
  const isBuildable = new Uint8Array(read.length + 1);
  if (read.startsWith(previous)) isBuildable[previous.length] = 1;
  let comparisonsLeft = comparisonsMax * (read.length + 1);
  for (const length of wholes.lengths) {
    comparisonsLeft -= length;
    if (length <= read.length && wasInvokedBy(wholes, read.slice(0, length), returned))
      isBuildable[length] = 1;
  }
  for (let start = 0; start < read.length; start++) {
    if (isBuildable[start] === 0) continue;
    for (const length of pieces.lengths) {
      comparisonsLeft -= length;
      if (comparisonsLeft < 0) return 'too much work';
      const end = start + length;
      if (wasInvokedBy(pieces, read.slice(start, end), returned)) isBuildable[end] = 1;
    }
  }
  return isBuildable;
}

function dictionaryOf(firstInvokes: ReadonlyMap<string, number>): Dictionary {
  const lengths = new Set([...firstInvokes.keys()].map(({ length }) => length));
  return { firstInvokes, lengths: [...lengths] };
}

function wasInvokedBy({ firstInvokes }: Dictionary, text: string, time: number): boolean {
  return (firstInvokes.get(text) ?? Infinity) <= time;
}

/**
 * Finds acknowledged appends that the read at index `operation` lacks. A put erases earlier
 * appends, so only appends between the end of the last put and the start of the read are required.
 */
export function missingPiece<Input, Output>(
  history: History<Input, Output>,
  texts: Texts<Input, Output>,
  operation: number,
): Impossible | undefined {
  const reader = history[operation]!;
  const read = texts.read(reader.input, (reader.output ?? null) as Output);
  if (read === undefined || reader.outcome !== 'ok') return undefined;
  let lastPutEnd = -Infinity;
  for (const [index, { input, output, outcome, invoke, return: returned }] of history.entries()) {
    if (index === operation || outcome === 'fail' || invoke > reader.return) continue;
    if (texts.put(input, output) !== undefined) lastPutEnd = Math.max(lastPutEnd, returned);
  }
  const pieceOf = (index: number) => texts.appended(history[index]!.input);
  const required = [...history.keys()].filter((index) => {
    const { outcome, invoke, return: returned } = history[index]!;
    const isBetween = invoke > lastPutEnd && returned < reader.invoke;
    return outcome === 'ok' && isBetween && pieceOf(index) !== undefined;
  });
  const missing = required.filter((index) => !read.includes(pieceOf(index)!));
  if (missing.length === 0) return undefined;
  const piece = JSON.stringify(pieceOf(missing[0]!)!.slice(0, shownMax));
  return {
    operation,
    together: [missing[0]!],
    anomaly: 'stale',
    why: `it lacks ${piece}, which had been appended before it began`,
    extent: `It lacks ${missing.length} of ${required.length} acknowledged appends.`,
  };
}

/** For each non-empty string, the earliest invocation of an operation that may have written it. */
function firstInvokesOf<Input, Output>(
  history: History<Input, Output>,
  textOf: (operation: History<Input, Output>[number]) => string | undefined,
): Map<string, number> {
  const times = new Map<string, number>();
  for (const operation of history) {
    const text = operation.outcome === 'fail' ? undefined : textOf(operation);
    if (text !== undefined && text !== '')
      times.set(text, Math.min(times.get(text) ?? Infinity, operation.invoke));
  }
  return times;
}
