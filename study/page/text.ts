/**
 * Renders text and code as markup. All input is untrusted: names, values, comments and programs.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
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

/** A value with more characters shows its first lines until it is clicked. */
const foldedFrom = 110;

export function valueMarkup(text: string): Markup {
  // Browsers would break a line inside these symbols.
  const parts = text
    .split(/(\|->|<<|>>)/)
    .map((part, index) => (index % 2 === 1 ? markup`<b>${part}</b>` : part));
  return text.length < foldedFrom
    ? markup`<code class="value">${parts}</code>`
    : markup`<code class="value long" tabindex="0">${parts}</code>`;
}

/** Lets the browser break a long name, such as `HandleVoteRequest`, where a word begins. */
export function spaced(name: string): Markup {
  const words = name.split(/(?<=[a-z])(?=[A-Z])/);
  return markup`${words.map((word, index) => (index === 0 ? word : markup`<wbr>${word}`))}`;
}

/** `**strong**` and backquotes, as the READMEs have them. */
export function proseMarkup(text: string): Markup {
  const parts = text.split(/(\*\*[^*]+\*\*|`[^`]+`)/).map((part, index) => {
    // `split` puts the text that the pattern matched at the odd positions.
    if (index % 2 === 0) return part;
    return part.startsWith('**')
      ? markup`<b>${part.slice(2, -2)}</b>`
      : markup`<code>${part.slice(1, -1)}</code>`;
  });
  return markup`${parts}`;
}

type Token = readonly [pattern: RegExp, name: string];

const tokens = {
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
} as const satisfies Record<string, readonly Token[]>;

export type Language = keyof typeof tokens;

/**
 * One line with its colours. Each operator of TLA+ has its meaning as a tooltip, and each of
 * `names` is a button.
 */
export function codeMarkup(
  text: string,
  language: Language,
  names: readonly string[] = [],
): Markup {
  const kinds: readonly Token[] = tokens[language];
  const whole = new RegExp(kinds.map(([pattern]) => `(${pattern.source})`).join('|'), 'g');
  const parts: (string | Markup)[] = [];
  let last = 0;
  for (const match of text.matchAll(whole)) {
    const kind = kinds.findIndex((_, index) => match[index + 1] !== undefined);
    const name = kinds[kind]?.[1] ?? '';
    if (name === 'name' && !names.includes(match[0])) continue;
    const meaning = language === 'tla' && name === 'word' && meaningOf(match[0]);
    parts.push(
      text.slice(last, match.index),
      name === 'name'
        ? markup`<button type="button" data-name="${match[0]}" aria-expanded="false">${match[0]}</button>`
        : markup`<i class="${name}"${meaning && markup` title="${meaning}"`}>${match[0]}</i>`,
    );
    last = match.index + match[0].length;
  }
  return markup`${[...parts, text.slice(last)]}`;
}
