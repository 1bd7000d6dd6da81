/**
 * Source locations for SARIF: paths from the repository's root, and places in a model for results
 * that have no line in the specification, such as mutants and required minimums.
 */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { PlaceInModel, SourceOf } from '../../harness/conformance/api.ts';
import { filesIn, pathFrom, textOf } from '../../harness/files.ts';
import { modelFile } from '../models/located-model.ts';
import { modelPathOf, readText, repositoryRoot, root, shortPath } from '../repository.ts';

const modelPath = (word: string): string => modelFile(word) ?? join(root, modelPathOf(word));

/**
 * The first line that contains the text, in the model's file or else in one beside it. Falls
 * back to line 1 of the model. A name in single quotes also matches in double quotes, or with
 * escaped quotes. `word` is the model's command-line argument.
 */
export const placeInModel: PlaceInModel = (word, text) => {
  const model = modelPath(word);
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

/**
 * Reads each file once. A file outside the repository keeps its absolute path. `named`: the
 * command-line argument of each protocol, by name.
 */
export function sourcesInRepository(named: ReadonlyMap<string, string>): SourceOf {
  const top = repositoryRoot();
  const known = new Map<string, ReturnType<SourceOf>>();
  return (name, file) => {
    // The file of a mutant is relative to the model's folder, or to the folder that has `models/`.
    const model = dirname(modelPath(named.get(name) ?? name));
    const paths = ['.', model, join(model, '..', '..')].map((folder) => resolve(folder, file));
    const path = paths.find(existsSync) ?? resolve(file);
    const inside = pathFrom(top, path);
    const source = known.get(path) ?? {
      path: inside.startsWith('../') ? path : inside,
      lines: textOf(path)?.split(/\r?\n/) ?? [],
    };
    known.set(path, source);
    return source;
  };
}
