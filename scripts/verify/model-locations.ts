/**
 * Source locations in a model, for results that have no line in the specification, such as mutants
 * and required minimums.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { PlaceInModel } from '../../harness/conformance/api.ts';
import { filesIn } from '../../harness/files.ts';
import { modelFile } from '../models/located-model.ts';
import { readText, root, shortPath } from '../repository.ts';

/**
 * The first line that contains the text, in the model's file or else in one beside it. Falls
 * back to line 1 of the model. A name in single quotes also matches in double quotes, or with
 * escaped quotes. `word` is the model's command-line argument.
 */
export const placeInModel: PlaceInModel = (word, text) => {
  const model = modelFile(word) ?? join(root, 'models', word, 'model.ts');
  const begin = { file: shortPath(model), line: 1 };
  if (text === undefined || !existsSync(model)) return begin;
  const written = text.startsWith("'")
    ? [text, JSON.stringify(text.slice(1, -1)), `'${text.slice(1, -1).replaceAll("'", "\\'")}'`]
    : [text];
  for (const file of new Set([model, ...filesIn(dirname(model), '.ts')])) {
    const lines = readText(file).split('\n');
    const at = lines.findIndex((line) => written.some((each) => line.includes(each)));
    if (at !== -1) return { file: shortPath(file), line: at + 1 };
  }
  return begin;
};
