/** Extracts the title, the guarantee and the properties from a protocol's README. */
import type { PropertyText } from '../player/data.ts';
import { sentence } from '../player/words.ts';

export interface ReadmeParts {
  readonly title: string;
  readonly promise: string;
  readonly properties: readonly PropertyText[];
}

/** `name` provides the title if there is no README. */
export function readmeParts(text: string | undefined, name: string): ReadmeParts {
  const title = /^# (.+)$/m.exec(text ?? '')?.[1] ?? sentence(name.replaceAll('-', ' '));
  const [, lead = ''] = /^# .+\n+((?:[^\n#|-].*\n)+)/m.exec(text ?? '') ?? [];
  // Drop a final sentence that introduces a table or list, since the page omits those.
  const promise = plain(lead)
    .replace(/\s*Book sections? .*?\.(?= [A-Z]|$)/, '')
    .trim()
    .replace(/\s*[^.:]*:$/, '');
  const [, section = ''] = /^## Properties\n([\s\S]*?)(?=^## |$(?![\s\S]))/m.exec(text ?? '') ?? [];
  const properties = [...section.matchAll(/^\| (`\w+`(?:, `\w+`)*) \| (.+?) \|(?: .*)?$/gm)].map(
    ([, names = '', words = '']) => ({ names: names.match(/\w+/g) ?? [], words: plain(words) }),
  );
  return { title, promise, properties };
}

/** Replaces links by their text. `**` and backquotes are kept for the page. */
function plain(markdown: string): string {
  return markdown
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/(?<!\*)\*([^*]+)\*(?!\*)/g, '$1')
    .replace(/\s+/g, ' ')
    .trim();
}
