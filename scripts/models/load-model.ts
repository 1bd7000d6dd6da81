/** Loads models, and what they share with this program. In a module of its own: a specification is checked without it. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Model } from '../../harness/conformance/api.ts';
import { withStatedConfigs } from '../../harness/stated-configs.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { protocolNames, root } from '../repository.ts';

/** What could be meant: the models in the folders here, and the one in this folder. */
function ownModelsHint(): string {
  const folders = readdirSync('.', { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const own = [...folders.map(({ name }) => name), '.'].filter((folder) =>
    existsSync(join(folder, 'model.ts')),
  );
  return own.length === 0 ? '' : `; here are: ${own.join(', ')}`;
}

/** Loads models/<name>/model.ts. Throws CommandError for a protocol that does not exist. */
export async function loadModel(name: string): Promise<Model> {
  const names = protocolNames();
  if (!names.includes(name)) {
    throw new CommandError(
      exitCodes.usage,
      `there is no protocol ${JSON.stringify(name)}`,
      `Protocols of Lockstep: ${names.join(', ')}. One of your own is named by its folder or file${ownModelsHint()}.`,
    );
  }
  // Written so that a bundler sees which files can be meant.
  const module: { readonly model?: Model } = await import(`../../models/${name}/model.ts`);
  if (module.model === undefined) throw new Error(`models/${name}/model.ts exports no \`model\``);
  return withStatedConfigs(module.model, { specs: join(root, 'specs', name) });
}

const harness = `${pathToFileURL(join(root, 'harness')).href}/`;

/** The harness's own module at this address, or a package: what code with a bug in it shares with this program. */
export function loadShared(address: string): Promise<object> {
  // The package has no such file: a path that leads to none comes as it is.
  const [, name] = /^harness\/(.*)\.ts$/.exec(address.replace(harness, 'harness/')) ?? [];
  // Written so that a bundler sees which files can be meant.
  return name === undefined ? import(address) : import(`../../harness/${name}.ts`);
}
