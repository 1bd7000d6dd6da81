/**
 * Renders text and code as markup. All input is untrusted: names, values, comments and programs.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import { namePattern } from '../player/definitions.ts';
import type { Words } from '../player/words.ts';
import { meaningOf, operatorPattern } from './tla-operators.ts';

export function wordsMarkup(words: Words): Markup {
  const parts = words.map((part) => {
    if (typeof part === 'string') return part;
    if ('value' in part) return valueMarkup(part.value);
    return 'strong' in part ? markup`<b>${part.strong}</b>` : markup`<code>${part.code}</code>`;
  });
  return markup`${parts}`;
}

/** The text, in which `mark` has replaced each match. The whole pattern must be one group. */
export function markMatches(
  text: string,
  pattern: RegExp,
  mark: (match: string) => Markup,
): Markup {
  // `split` puts the matches of the group at the odd positions.
  return markup`${text.split(pattern).map((part, index) => (index % 2 === 1 ? mark(part) : part))}`;
}

/** The length from which a value shows only its first lines, until it is clicked. */
const foldedLengthMin = 110;

export function valueMarkup(text: string): Markup {
  // These symbols get an element of their own, because browsers would break a line inside them.
  const content = markMatches(text, /(\|->|<<|>>)/, (symbol) => markup`<b>${symbol}</b>`);
  return text.length < foldedLengthMin
    ? markup`<code class="value">${content}</code>`
    : markup`<code class="value long" tabindex="0">${content}</code>`;
}

/** Lets the browser break a long name, such as `HandleVoteRequest`, where a word begins. */
export function spaced(name: string): Markup {
  const words = name.split(/(?<=[a-z])(?=[A-Z])/);
  return markup`${words.map((word, index) => (index === 0 ? word : markup`<wbr>${word}`))}`;
}

/** Renders the inline Markdown that the READMEs use: `**strong**`, and code in backquotes. */
export function proseMarkup(text: string): Markup {
  return markMatches(text, /(\*\*[^*]+\*\*|`[^`]+`)/, (match) =>
    match.startsWith('**')
      ? markup`<b>${match.slice(2, -2)}</b>`
      : markup`<code>${match.slice(1, -1)}</code>`,
  );
}

/** The CSS class of a token. A `word` is a keyword or an operator, and a `name` an identifier. */
type TokenKind = 'comment' | 'string' | 'word' | 'name';

/** A pattern must have no capturing group. Where two patterns match, the earlier rule wins. */
type TokenRule = readonly [pattern: RegExp, kind: TokenKind];

const tokenRules = {
  tla: [
    [/\\\*.*$/, 'comment'],
    [/"[^"]*"/, 'string'],
    [operatorPattern, 'word'],
    [namePattern, 'name'],
  ],
  ts: [
    [/\/\/.*$/, 'comment'],
    [/'[^']*'|`[^`]*`/, 'string'],
    [
      /\b(?:export|function|const|let|return|if|else|undefined|readonly|type|new|in|of|for|case|switch|default|throw|true|false)\b/,
      'word',
    ],
  ],
} as const satisfies Record<string, readonly TokenRule[]>;

export type Language = keyof typeof tokenRules;

/**
 * One line of code with its colours. Each operator of TLA+ has its meaning as a tooltip, and each
 * of `names` is a button.
 */
export function codeMarkup(
  text: string,
  language: Language,
  names: readonly string[] = [],
): Markup {
  const rules: readonly TokenRule[] = tokenRules[language];
  // Each rule becomes one group, so the group that has matched tells the kind of the token.
  const anyToken = new RegExp(rules.map(([pattern]) => `(${pattern.source})`).join('|'), 'g');
  const parts: (string | Markup)[] = [];
  let renderedUpTo = 0;
  for (const match of text.matchAll(anyToken)) {
    const [token, ...groups] = match;
    const [, kind] = rules.find((_, index) => groups[index] !== undefined)!;
    if (kind === 'name' && !names.includes(token)) continue;
    parts.push(text.slice(renderedUpTo, match.index), tokenMarkup(token, kind, language));
    renderedUpTo = match.index + token.length;
  }
  return markup`${parts}${text.slice(renderedUpTo)}`;
}

function tokenMarkup(token: string, kind: TokenKind, language: Language): Markup {
  if (kind === 'name')
    return markup`<button type="button" data-name="${token}" aria-expanded="false">${token}</button>`;
  const meaning = language === 'tla' && kind === 'word' && meaningOf(token);
  const tooltip = meaning && markup` title="${meaning}"`;
  return markup`<i class="${kind}"${tooltip}>${token}</i>`;
}
