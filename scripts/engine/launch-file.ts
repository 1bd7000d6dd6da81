/**
 * The models of the TLA+ Toolbox on disk: `Spec.toolbox/Spec___Model.launch`, a flat list of
 * attributes in XML.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { filesIn } from '../../harness/files.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { readSpecText, shortPath } from '../repository.ts';

export interface Launch {
  readonly path: string;
  /** Empty if the attribute is absent. */
  readonly text: (key: string) => string;
  readonly list: (key: string) => readonly string[];
}

/** The models beside a module, without the snapshots that the Toolbox keeps of earlier runs. */
export function launchFilesOf(spec: string): readonly string[] {
  const folder = spec.replace(/\.tla$/, '.toolbox');
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  return filesIn(folder, '.launch').filter((path) => !/_SnapShot_\d+\.launch$/.test(path));
}

/** The module that a model belongs to: it lies beside the `.toolbox` folder. */
export function specOfLaunch(path: string): string {
  const name = readLaunch(path).text('specName') || basename(dirname(path), '.toolbox');
  return join(dirname(dirname(path)), `${basename(name)}.tla`);
}

/**
 * The model from which the Toolbox generated `Spec.toolbox/Model/MC.tla`; undefined for any other
 * module.
 */
export function launchFileBehind(generated: string): string | undefined {
  const toolbox = dirname(dirname(generated));
  if (basename(generated) !== 'MC.tla' || !toolbox.endsWith('.toolbox')) return undefined;
  const name = `${basename(toolbox, '.toolbox')}___${basename(dirname(generated))}.launch`;
  return existsSync(join(toolbox, name)) ? join(toolbox, name) : undefined;
}

export function malformedLaunch(path: string, why: string): CommandError {
  return new CommandError(exitCodes.usage, `${shortPath(path)} is not a Toolbox model: ${why}`);
}

/**
 * The forms that Eclipse writes. Any other tag is refused, because skipping one could skip an
 * invariant.
 */
const knownTag =
  /^<(?:\?xml [^<>]*\?|\/\w+|launchConfiguration [^<>]*|mapEntry [^<]*|(\w+Attribute) key="([^"]*)"(?: value="([^"]*)")? ?\/?|(?:list|set)Entry value="([^"]*)" ?\/)>\s*$/;

/** Throws CommandError. */
export function readLaunch(path: string): Launch {
  const xml = readSpecText(path).trim();
  if (!xml.endsWith('</launchConfiguration>'))
    throw malformedLaunch(path, 'it does not end with </launchConfiguration>');
  const attributes = new Map<string, string[]>();
  let values: string[] = [];
  for (const tag of xml.split(/(?=<)/)) {
    const match = knownTag.exec(tag);
    if (match === null) throw malformedLaunch(path, `cannot read ${tag.trim().slice(0, 80)}`);
    const [, kind, key = '', value, entry] = match;
    if (kind !== undefined) {
      values = [];
      attributes.set(key, values);
    }
    const given = value ?? entry;
    if (given !== undefined) values.push(unescaped(given));
  }
  if (!attributes.has('modelBehaviorSpecType'))
    throw malformedLaunch(path, 'it has no attribute modelBehaviorSpecType');
  return {
    path,
    text: (key) => attributes.get(key)?.[0] ?? '',
    list: (key) => attributes.get(key) ?? [],
  };
}

const entities: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  apos: "'",
};

function unescaped(text: string): string {
  return text
    .replace(
      /&(lt|gt|amp|quot|apos|#\d{1,6}|#x[\da-fA-F]{1,5});/g,
      (_, name: string) => entities[name] ?? String.fromCodePoint(Number(`0${name.slice(1)}`)),
    )
    .replace(/\r\n?/g, '\n');
}
