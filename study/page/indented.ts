/** A template tag for HTML that is written over several indented lines. */
import { type Markup, markup, type Part } from '../../harness/lib/markup.ts';

/**
 * Like `markup`, but drops each line break that is followed by indentation, together with that
 * indentation. White space between inline elements would show as a gap on the page. So break a line
 * only between tags or values, and write `\n` where the page is to have a line break.
 */
export function indented(texts: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  const unindented = texts.map((text) => text.replace(/\n +/g, ''));
  return markup(unindented, ...parts);
}
