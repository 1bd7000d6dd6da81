/**
 * Renders a failure report or a counterexample as preformatted HTML. Very long lines are folded.
 * Nothing is removed, and no script is needed.
 */
import { type Markup, markup } from '../../lib/markup.ts';

/** Longer lines are folded. */
const lineMax = 200;

/**
 * The visible start of a folded line. It ends at a space if possible, and never splits a code
 * point.
 */
const beginning = /^.{60,100}(?=\s)|^.{0,100}/su;

export function foldedText(text: string): Markup {
  const pieces: (string | Markup)[] = [''];
  for (const line of text.split('\n')) {
    if (line.length <= lineMax) {
      const last = pieces.at(-1);
      if (typeof last === 'string') pieces[pieces.length - 1] = `${last}${line}\n`;
      else pieces.push(`${line}\n`);
    } else pieces.push(foldedLine(line));
  }
  return markup`<div class="text">${pieces}</div>`;
}

function foldedLine(line: string): Markup {
  const [start = ''] = beginning.exec(line) ?? [];
  const rest = line.slice(start.length);
  const size = `${rest.length.toLocaleString('en-US')} more characters`;
  return markup`<details class="line"><summary>${start}<small> ... ${size}</small></summary>${rest}</details>`;
}
