/**
 * The words for a protocol's properties. A textbook version and the full version may define the
 * same name differently, and the README's row describes only one of them. The other gets the
 * comment above its definition.
 */
import { fileName, moduleOfFile } from '../../harness/file-name.ts';
import type { PropertyText } from '../player/data.ts';
import { definitionOf } from '../player/definitions.ts';
import { readmeParts } from './readme-parts.ts';
import type { Sources } from './sources.ts';

export function propertyTexts({ readme, texts, configs }: Sources): readonly PropertyText[] {
  const rows = readmeParts(readme, '').properties;
  const roots = [...new Set(configs.map(({ root }) => root))];
  const namesakesOf = (name: string, isOfTextbook: boolean): readonly PropertyText[] => {
    const defined = roots.flatMap((root) => {
      const passage = definitionOf(name, root, texts);
      return passage === undefined ? [] : { root, ...passage };
    });
    const others = defined.filter(
      ({ file }) => fileName(file).includes('Textbook') !== isOfTextbook,
    );
    if (others.length === defined.length) return [];
    return others.map(({ root, prose }) => ({
      names: [name],
      words: prose,
      module: moduleOfFile(root),
    }));
  };
  const namesakes = rows.flatMap(({ names, words }) =>
    names.flatMap((name) => namesakesOf(name, /textbook version/i.test(words))),
  );
  return [...namesakes, ...rows];
}
