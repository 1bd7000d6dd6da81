/** Inline text for the page: plain strings, bold parts and code. */
import { showValue } from '../../harness/simulation/describe.ts';

export type Part =
  | string
  | { readonly strong: string }
  | { readonly code: string }
  /** A value of any length. The page folds a long one, and never cuts it. */
  | { readonly value: string };
export type Words = readonly Part[];

export const strong = (text: string): Part => ({ strong: text });
export const code = (text: string): Part => ({ code: text });
export const value = (text: string): Part => ({ value: text });

export function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** `a, b and c` */
export function listed(parts: readonly Part[]): Words {
  return parts.flatMap((part, index) => {
    if (index === 0) return [part];
    return [index === parts.length - 1 ? ' and ' : ', ', part];
  });
}

/**
 * `{type: put, key: x}` as `put key=x`. A part of several words stands in parentheses, and fields
 * without a value are left out.
 */
export function showAsked(asked: unknown): string {
  if (typeof asked !== 'object') return showValue(asked);
  const part = (each: unknown): string => {
    const text = showAsked(each);
    return typeof each === 'object' && /[ =]/.test(text) ? `(${text})` : text;
  };
  if (Array.isArray(asked)) return asked.map(part).join(', ') || 'none';
  const { type, ...rest } = (asked ?? {}) as { readonly type?: unknown };
  const fields = Object.entries(rest).flatMap(([name, each]) =>
    each === undefined ? [] : each === true ? name : `${name}=${part(each)}`,
  );
  return [...(type === undefined ? [] : [String(type)]), ...fields].join(' ') || 'none';
}

export function plainText(words: Words): string {
  return words.map((part) => (typeof part === 'string' ? part : Object.values(part)[0])).join('');
}

/** A short, hyphenated name for URLs. */
export function slugOf(text: string): string {
  const words = text.toLowerCase().match(/[a-z0-9]+/g) ?? ['x'];
  let slug = words[0] as string;
  for (const word of words.slice(1)) {
    if (slug.length + word.length > 48) break;
    slug += `-${word}`;
  }
  return slug;
}

/** The slugs of these names. A repeated one gets its position as a suffix. */
export function slugsOf(names: readonly string[]): readonly string[] {
  const slugs = names.map(slugOf);
  return slugs.map((slug, index) =>
    slugs.indexOf(slug) === index ? slug : `${slug}-${index + 1}`,
  );
}

export function plural(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}
