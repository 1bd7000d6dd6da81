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
 * The work limit, in characters examined per character read. A history that needs more is left to
 * the search.
 */
const looksMax = 200;

export function unwrittenString<Input, Output>(
  history: History<Input, Output>,
  texts: Texts<Input, Output>,
): Impossible | undefined {
  const pieces = earliest(history, ({ input }) => texts.appended(input));
  const wholes = earliest(history, ({ input, output }) => texts.put(input, output));
  wholes.set(texts.initial, -Infinity);
  wholes.set('', -Infinity);
  const lengthsOf = (of: ReadonlyMap<string, number>) => [
    ...new Set([...of.keys()].map(({ length }) => length)),
  ];
  const lengths = lengthsOf(pieces);
  const wholeLengths = lengthsOf(wholes);
  let explained = '';
  for (const [index, { input, output, outcome, return: returned }] of history.entries()) {
    const read = outcome === 'ok' ? texts.read(input, output as Output) : undefined;
    if (read === undefined || read === explained) continue;
    const isKnown = (of: ReadonlyMap<string, number>, text: string) =>
      (of.get(text) ?? Infinity) <= returned;
    const ends = new Uint8Array(read.length + 1);
    if (read.startsWith(explained)) ends[explained.length] = 1;
    let looks = looksMax * (read.length + 1);
    for (const length of wholeLengths) {
      looks -= length;
      if (length <= read.length && isKnown(wholes, read.slice(0, length))) ends[length] = 1;
    }
    for (let at = 0; at < read.length; at++) {
      if (ends[at] === 0) continue;
      for (const length of lengths) {
        looks -= length;
        if (looks < 0) return undefined;
        if (isKnown(pieces, read.slice(at, at + length))) ends[at + length] = 1;
      }
    }
    if (ends[read.length] === 0) {
      const place = ends.lastIndexOf(1);
      const rest = JSON.stringify(read.slice(place, place + shownMax));
      return {
        operation: index,
        why: `no operation had written a string starting with ${rest} there`,
      };
    }
    explained = read;
  }
  return undefined;
}

const shownMax = 20;

/**
 * Acknowledged appends that one read lacks, though no put can have come between them and the read.
 */
export function missingPiece<Input, Output>(
  history: History<Input, Output>,
  texts: Texts<Input, Output>,
  operation: number,
): Impossible | undefined {
  const reader = history[operation]!;
  const read = texts.read(reader.input, (reader.output ?? null) as Output);
  if (read === undefined || reader.outcome !== 'ok') return undefined;
  let lastPut = -Infinity;
  for (const [index, { input, output, outcome, invoke, return: returned }] of history.entries()) {
    if (index === operation || outcome === 'fail' || invoke > reader.return) continue;
    if (texts.put(input, output) !== undefined) lastPut = Math.max(lastPut, returned);
  }
  const pieceOf = (index: number) => texts.appended(history[index]!.input);
  const due = [...history.keys()].filter((index) => {
    const { outcome, invoke, return: returned } = history[index]!;
    const isBetween = invoke > lastPut && returned < reader.invoke;
    return outcome === 'ok' && isBetween && pieceOf(index) !== undefined;
  });
  const missing = due.filter((index) => !read.includes(pieceOf(index)!));
  if (missing.length === 0) return undefined;
  const piece = JSON.stringify(pieceOf(missing[0]!)!.slice(0, shownMax));
  return {
    operation,
    together: [missing[0]!],
    anomaly: 'stale',
    why: `it lacks ${piece}, which had been appended before it began`,
    extent: `It lacks ${missing.length} of ${due.length} acknowledged appends.`,
  };
}

function earliest<Input, Output>(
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
