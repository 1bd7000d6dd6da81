/** A minimal tokeniser for PlusCal and TLA+, with positions and without comments. */

export interface Token {
  readonly text: string;
  readonly kind: 'name' | 'number' | 'string' | 'sign';
  /** Where it begins in the text. */
  readonly start: number;
}

export const keywords: ReadonlySet<string> = new Set(
  `algorithm assert await begin call define do either else elsif end fair goto if macro or print
  procedure process return skip then variable variables when while with`.split(/\s+/),
);

const symbols: Readonly<Record<string, string>> = {
  '⟨': '<<',
  '〈': '<<',
  '⟩': '>>',
  '〉': '>>',
  '↦': '|->',
  '⟼': '|->',
  '∀': '\\A',
  '∃': '\\E',
};

/** Replaces the Unicode symbols that decide the structure of an expression. */
export function inAscii(text: string): string {
  return text.replace(/\P{ASCII}/gu, (symbol) => symbols[symbol] ?? symbol);
}

const token =
  /\s+|\\\*[^\n]*|(\w*[A-Za-z_]\w*)|(\d+)|"((?:[^"\\\n]|\\.)*)"|(\(\*|\*\)|\\[A-Za-z]+|\\[/*]|\/\\|<<|>>|:=|::=|==|\|->|\|\||\.\.|=>|<=|>=|=<(?!<)|:>|<:|->|<-|.)/gsy;

const commentEdge = /\(\*|\*\)/g;

/** From `start` to the end of the comment around it, or of the text. */
export function tokensIn(text: string, start = 0): readonly Token[] {
  const tokens: Token[] = [];
  token.lastIndex = start;
  for (;;) {
    const at = token.lastIndex;
    const [found, name, number, string, sign] = token.exec(text) ?? [];
    if (found === undefined || sign === '*)') return tokens;
    if (sign === '(*') token.lastIndex = afterComment(text, token.lastIndex);
    else if (name !== undefined) tokens.push({ text: name, kind: 'name', start: at });
    else if (number !== undefined) tokens.push({ text: number, kind: 'number', start: at });
    else if (string !== undefined) tokens.push({ text: string, kind: 'string', start: at });
    else if (sign !== undefined) tokens.push({ text: sign, kind: 'sign', start: at });
  }
}

/** The offset after the comment that is open at `inside`, or the length of the text. */
export function afterComment(text: string, inside: number): number {
  commentEdge.lastIndex = inside;
  for (let depth = 1; depth > 0; ) {
    const edge = commentEdge.exec(text);
    if (edge === null) return text.length;
    depth += edge[0] === '(*' ? 1 : -1;
  }
  return commentEdge.lastIndex;
}
