/**
 * The implementation behind a model that does not say where it is: of the files that the model
 * imports, those with `@spec Module!Action` in them, and what these import in turn. Without a
 * specification, it is all of them.
 */
import { join } from 'node:path';
import { withImports } from '../../harness/conformance/api.ts';
import { textOf } from '../../harness/files.ts';

/**
 * Paths of files in `folder` and beside it, sorted; `model`: the name of the file in it that
 * exports the model.
 */
export function sourcesBehind(folder: string, model: string, hasTags = true): readonly string[] {
  const read = (file: string) => textOf(join(folder, file));
  const imported = [...withImports([model], read)];
  const specified = imported.filter(
    ([file, text]) => file !== model && (!hasTags || isSpecified(text)),
  );
  const files = specified.map(([file]) => file);
  return [...withImports(files, read).keys()].sort().map((file) => join(folder, file));
}

function isSpecified(text: string): boolean {
  return /@spec\s+\w+!\w+/.test(text);
}
