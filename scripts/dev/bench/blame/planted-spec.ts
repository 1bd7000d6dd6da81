/**
 * Builds a model with a named bug in its specification: a copy of the folder whose configurations
 * use the definition override of a `...Broken...` configuration. The code is unchanged.
 */
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { configsIn, locateConfig, locateModule, rootModuleOf } from '../../../../harness/files.ts';
import type { LocatedModel } from '../../../models/located-model.ts';
import { readSpecText } from '../../../repository.ts';

/**
 * Writes the copy into `folder`, or returns why that is impossible: some bugs are in a bound, or in
 * a module that no code is compared with.
 */
export function plantInSpec(
  model: LocatedModel,
  broken: string,
  folder: string,
): LocatedModel | string {
  const bug = bugIn(model, broken);
  if (bug.size === 0) return 'no definition is replaced';
  cpSync(model.project.specs, folder, { recursive: true });
  const source = readSpecText(rootOf(folder, broken));
  const has = new Set<string>();
  for (const file of configsIn(folder)) {
    const config = basename(file);
    if (config.includes('Broken')) continue;
    const root = rootOf(folder, config);
    const text = withExtended(root, folder);
    if (![...bug.keys()].every((name) => defines(text, name))) continue;
    has.add(config);
    const borrowed = [...bug.values()].filter((target) => !defines(text, target));
    const added = borrowed.map((target) => `${definitionOf(source, target)}\n\n`).join('');
    if (added !== '')
      writeFileSync(
        root,
        readSpecText(root).replace(/^====/m, (end) => added + end),
      );
    const replaced = new RegExp(`^\\s*(${[...bug.keys()].join('|')})\\s*<-.*$`, 'gm');
    const overrides = [...bug].map(([name, target]) => `\nCONSTANT ${name} <- ${target}`);
    writeFileSync(file, readSpecText(file).replace(replaced, '') + overrides.join(''));
  }
  if (!has.has(model.replay.config) || !has.has(model.refine.config))
    return 'the specification that the code is compared with has no such definition';
  return { ...model, project: { ...model.project, specs: folder } };
}

/** The bug: the definitions that only the broken configuration replaces. */
function bugIn({ project, configs }: LocatedModel, broken: string): ReadonlyMap<string, string> {
  const overrides = (file: string) =>
    [
      ...readSpecText(locateConfig(`${project.specs}/${file}`))
        .replace(/\\\*.*/g, '')
        .matchAll(/^\s*(\w+)\s*<-\s*(\w+)\s*$/gm),
    ].map(([, name = '', target = '']) => [name, target] as const);
  const honest = configs.filter(({ file }) => !file.includes('Broken'));
  const usual = new Set(honest.flatMap(({ file }) => overrides(file)).map(String));
  // The initial predicate counts as a bound, not as a bug.
  return new Map(overrides(broken).filter((each) => each[0] !== 'Init' && !usual.has(`${each}`)));
}

function rootOf(folder: string, config: string): string {
  return rootModuleOf(`${folder}/${config}`) as string;
}

/** The text of a module and of those in its folder that it extends. */
function withExtended(path: string, folder: string): string {
  const text = readSpecText(path);
  const [, names = ''] = /^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)/m.exec(text) ?? [];
  const paths = names.split(/\s*,\s*/).map((name) => locateModule(`${folder}/${name}.tla`));
  return [text, ...paths.filter(existsSync).map((other) => withExtended(other, folder))].join('\n');
}

function defines(text: string, name: string): boolean {
  return new RegExp(`^${name}(\\(.*\\))? ==`, 'm').test(text);
}

/** Up to the next empty line. */
function definitionOf(text: string, name: string): string {
  return new RegExp(`^${name}(\\(.*\\))? ==(.|\\n(?!\\s*\\n|[-=]{4}))*`, 'm').exec(text)?.[0] ?? '';
}
