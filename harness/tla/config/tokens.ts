/**
 * Tokenises a TLC configuration file. Comments are those of TLA+: `\*` to the end of the line, and
 * nested `(* … *)`. TLC silently treats an invalid token as the end of the file; here it is an
 * error with a position.
 */
import { type Advice, adviceOn, strayByte } from '../syntax/characters.ts';
import { endOfComment, endOfLine } from '../syntax/mask.ts';
import type { Source } from '../syntax/source.ts';

export interface Token {
  readonly kind: 'word' | 'number' | 'string' | 'symbol';
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

interface Tokens {
  readonly tokens: readonly Token[];
  /** The first semicolon that is followed by a token. TLC stops reading there. */
  readonly semicolon: Token | undefined;
}

const space = /\s*/y;
const token =
  /"[^"\\\n]*(?:\\[^\n][^"\\\n]*)*"|-?\d+(?!\w)|\w+(?:!\w+)*|<-|=|\\[A-Za-z]+|[-+*/^~<>#.:@$%&|?!\\']+|./suy;

/** Invalid tokens are added to the source's diagnostics. */
export function tokenize(source: Source): Tokens {
  const { text } = source;
  const tokens: Token[] = [];
  const reported = new Set<string>();
  let semicolon: Token | undefined;
  for (let start = afterBlank(text, 0); start < text.length; ) {
    token.lastIndex = start;
    const found = text.startsWith('(*', start) ? '(*' : (token.exec(text)?.[0] as string);
    let end = start + found.length;
    const mistake = mistakeIn(found);
    if (found === '(*') end = endOfComment(source, start, 'CFG101');
    else if (found === ';') semicolon ??= { kind: 'symbol', text: found, start, end };
    else if (mistake === undefined) tokens.push({ kind: kindOf(found), text: found, start, end });
    else {
      const at = start + Math.max(0, found.search(strayByte));
      if (!reported.has(mistake.message))
        source.report('CFG101', at, at + 1, mistake.message, mistake.hint);
      reported.add(mistake.message);
      if (found === '"') end = endOfLine(text, start);
    }
    start = afterBlank(text, end);
  }
  const isLast = semicolon !== undefined && semicolon.start > (tokens.at(-1)?.start ?? 0);
  return { tokens, semicolon: isLast ? undefined : semicolon };
}

function afterBlank(text: string, from: number): number {
  for (let at = from; ; at = endOfLine(text, space.lastIndex)) {
    space.lastIndex = at;
    space.exec(text);
    if (!text.startsWith('\\*', space.lastIndex)) return space.lastIndex;
  }
}

function mistakeIn(found: string): Advice | undefined {
  const [stray] = strayByte.exec(found) ?? [];
  if (stray !== undefined) return adviceOn(stray);
  if (found === '"')
    return { message: 'this string is not closed on its line', hint: 'it ends with another "' };
  if (found.startsWith('"') || /^[\x21-\x7e]+$/.test(found)) {
    const hint = 'a comment begins with \\*';
    return /^[?`]$/.test(found) ? { message: `${found} is not allowed here`, hint } : undefined;
  }
  return adviceOn(found);
}

function kindOf(text: string): Token['kind'] {
  if (/^-?\d+$/.test(text)) return 'number';
  if (/^\w/.test(text)) return 'word';
  return text.startsWith('"') ? 'string' : 'symbol';
}
