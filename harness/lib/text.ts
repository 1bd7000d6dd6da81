/** Fits text into lines: it keeps a name on one, wraps a text, or cuts off its end. */

/** A field in a path, such as `.term`. A name that would break the line is quoted: `["a\nb"]`. */
export function fieldStep(name: string): string {
  return /\p{Cc}/u.test(name) ? `[${JSON.stringify(name)}]` : `.${name}`;
}

/** At most `lengthMax` characters. A text that was cut ends with three dots. */
export function truncated(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  // The cut must not leave half of a surrogate pair.
  return `${text.slice(0, lengthMax - 3).replace(/\p{Cs}$/u, '')}...`;
}

export interface WrapOptions {
  /** The last line is truncated if the text needs more lines than this. */
  readonly linesMax?: number;
  /** A line ends before this text, instead of at its last space, if it is then half full. */
  readonly breakBefore?: string;
  /** The beginning of every line but the first. It must be much shorter than the width. */
  readonly indent?: string;
}

/**
 * Breaks a text at spaces into lines of at most `width` characters. A word is broken only if it
 * does not fit on a line of its own.
 */
export function wrapText(text: string, width: number, options: WrapOptions = {}): string[] {
  const { linesMax = Infinity, breakBefore = ' ', indent = '' } = options;
  const lines: string[] = [];
  let margin = '';
  let rest = text;
  while (margin.length + rest.length > width && lines.length < linesMax - 1) {
    const end = endOfLine(rest, width - margin.length, breakBefore);
    lines.push(margin + rest.slice(0, end).trimEnd());
    margin = indent;
    rest = rest.slice(end).trimStart();
  }
  return [...lines, truncated(margin + rest, width)];
}

function endOfLine(text: string, width: number, breakBefore: string): number {
  const preferred = text.lastIndexOf(breakBefore, width);
  if (preferred >= width / 2) return preferred;
  const space = text.lastIndexOf(' ', width);
  const next = text.slice(space + 1, space + width + 2);
  const wordFits = next.length <= width || next.includes(' ');
  return wordFits && text.slice(0, Math.max(space, 0)).trim() !== '' ? space : width;
}
