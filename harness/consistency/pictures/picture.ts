/**
 * A history as a self-contained HTML page: a lane per process, a bar per operation or transaction,
 * faults as background bands, and either partial linearizations (one at a time) or the edges of a
 * cycle. The page's script (page-script.ts) only draws this data. History content reaches the page
 * as text, never as markup.
 */
import { escaped } from '../../lib/markup.ts';
import type { Fault } from '../faults.ts';
import { pageScript, pageStyle } from './page-script.ts';

export interface Picture {
  readonly operations: readonly {
    readonly process: string;
    readonly label: string;
    readonly invoke: number;
    /** `null`: it never returned. */
    readonly return: number | null;
    readonly role: 'core' | 'helper' | 'other';
  }[];
  /** Here and below, operations are indices into `operations`. */
  readonly orders?: readonly { readonly order: readonly number[]; readonly state: string }[];
  /** The operation that no partial linearization gets past. */
  readonly stuck?: number;
  /** `label` is a short text on the arrow; `why` is a sentence. */
  readonly arrows?: readonly {
    readonly from: number;
    readonly to: number;
    readonly label: string;
    readonly why: string;
  }[];
  readonly faults: readonly Fault[];
}

export interface Page {
  readonly title: string;
  readonly picture: Picture;
  /** The explanation under the picture. */
  readonly words: string;
  /** How many operations are not drawn. */
  readonly left: number;
}

export function pageOf({ title, picture, words, left }: Page): string {
  const note = left > 0 ? `<p>Not drawn: ${left} more.</p>` : '';
  const main = `<div id="lanes" tabindex="0" role="img" aria-label="operations by process"></div>
<nav><button id="previous" type="button">&larr;</button><span id="which"></span>
<button id="next" type="button">&rarr;</button></nav>${note}
<pre>${escaped(words)}</pre>`;
  const scripts = `<script type="application/json" id="picture">${jsonForScript(picture)}</script>
<script>${pageScript}</script>`;
  return framed(title, main, scripts);
}

/** A page for a verdict that has no picture. */
export function wordsPage(title: string, words: string): string {
  return framed(title, words === '' ? '' : `<pre>${escaped(words)}</pre>`, '');
}

/** The page with more markup at the end of its content. */
export function withSection(page: string, section: string): string {
  return page.replace('</main>', () => `${section}</main>`);
}

function framed(title: string, main: string, scripts: string): string {
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${escaped(title)}</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>${pageStyle}</style></head>
<body><header><h1>${escaped(title)}</h1><p id="caption"></p></header>
<main>${main}</main>
${scripts}</body></html>
`;
}

// `</script>` or `<!--` in a value would end the element. JSON reads \u003c as <, but HTML does
// not.
function jsonForScript(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}
