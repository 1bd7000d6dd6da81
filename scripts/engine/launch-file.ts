/**
 * The models of the TLA+ Toolbox on disk: `Spec.toolbox/Spec___Model.launch`, a flat list of
 * attributes in XML.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml';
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

/** Throws CommandError. */
export function readLaunch(path: string): Launch {
  const attributes = new Map<string, readonly string[]>();
  for (const element of elementsIn(rootOf(path))) {
    const { key, value } = element.attributes;
    // Skipping an unknown element could skip an invariant.
    if (!element.name.endsWith('Attribute') || key === undefined)
      throw malformedLaunch(path, `cannot read the element ${element.name}`);
    const entries = elementsIn(element).map(({ name, attributes: entry }) => {
      if (/^(list|set|map)Entry$/.test(name) && entry.value !== undefined) return entry.value;
      throw malformedLaunch(path, `cannot read the element ${name} in ${key}`);
    });
    const values = value === undefined ? entries : [value];
    attributes.set(
      key,
      values.map((text) => text.replace(/\r\n?/g, '\n')),
    );
  }
  if (!attributes.has('modelBehaviorSpecType'))
    throw malformedLaunch(path, 'it has no attribute modelBehaviorSpecType');
  return {
    path,
    text: (key) => attributes.get(key)?.[0] ?? '',
    list: (key) => attributes.get(key) ?? [],
  };
}

function rootOf(path: string): XmlElement | null {
  try {
    return parseXml(readSpecText(path).trim()).root;
  } catch (error) {
    // The parser is recursive, so very deep nesting overflows the stack.
    if (!(error instanceof XmlError || error instanceof RangeError)) throw error;
    throw malformedLaunch(path, error.message.replace(/\n.*/s, ''));
  }
}

function elementsIn(parent: XmlElement | null): readonly XmlElement[] {
  return parent?.children.filter((child) => child instanceof XmlElement) ?? [];
}
