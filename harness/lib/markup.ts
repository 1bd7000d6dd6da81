/**
 * A template tag for HTML, SVG and XML that escapes every interpolated value, unless it is already
 * `Markup`. Names, values and messages come from untrusted specifications and programs, and must
 * never become elements.
 */

export class Markup {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** A value in a template. `false` and `undefined` leave nothing, and a list is concatenated. */
export type Part = Markup | string | number | false | undefined | readonly Part[];

export function markup(texts: readonly string[], ...parts: readonly Part[]): Markup {
  return new Markup(texts.map((text, i) => (i === 0 ? '' : render(parts[i - 1])) + text).join(''));
}

function render(part: Part): string {
  if (part === undefined || part === false) return '';
  if (part instanceof Markup) return part.text;
  if (typeof part === 'object') return part.map(render).join('');
  return escaped(String(part));
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Escapes text. Characters that XML 1.0 forbids are replaced, because one of them would invalidate
 * the whole file.
 */
export function escaped(text: string): string {
  return (
    text
      // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for.
      .replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\ufffe\uffff]/g, '\ufffd')
      .replace(/[&<>"']/g, (character) => entities[character] as string)
  );
}
