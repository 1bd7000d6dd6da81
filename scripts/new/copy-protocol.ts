/**
 * The files of a bundled protocol, for `lockstep new <name> --copy`. They are copied unchanged, in
 * the layout that they have here. Shared code in impl/lib is copied too, since mutants patch it as
 * a part of the implementation.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withImports } from '../../harness/conformance/api.ts';
import { filesBelow, pathFrom, textOf } from '../../harness/files.ts';
import { foldersFile } from '../../harness/spec-layout.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { modelPathOf, protocolNames, readText, root, textbookOf } from '../repository.ts';

/**
 * The specification, the model and everything that it imports, by path. Throws CommandError for an
 * unknown protocol.
 */
export function bundledFiles(name: string): ReadonlyMap<string, string> {
  const names = protocolNames();
  if (!names.includes(name)) {
    const message = `there is no bundled protocol ${JSON.stringify(name)}`;
    throw new CommandError(exitCodes.usage, message, `Protocols: ${names.join(', ')}.`);
  }
  const specs = ['.tla', '.cfg', foldersFile]
    .flatMap((ending) => filesBelow(join(root, 'specs', name), ending))
    .map((path) => [pathFrom(root, path), readText(path)] as const);
  const models = [name, ...textbookOf(name)].map(modelPathOf);
  const code = withImports(models, (file) => textOf(join(root, file)));
  return new Map([...specs, ...code]);
}

/**
 * The files that the project in `folder` still needs. It keeps the shared files that it has from an
 * earlier copy, changed or not. A file of the protocol itself is skipped only if it is identical,
 * so that the caller refuses to overwrite it.
 */
export function filesToCopy(name: string, folder: string): Readonly<Record<string, string>> {
  const isNeeded = ([file, text]: readonly [string, string]): boolean => {
    const path = join(folder, file);
    if (!existsSync(path) || file === `models/${name}/model.ts`) return true;
    return file.split(/[/\\]/)[1] === name && textOf(path) !== text;
  };
  return Object.fromEntries([...bundledFiles(name)].filter(isNeeded));
}
