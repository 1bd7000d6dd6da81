/**
 * The target of `check` and `tlc`: a .tla file with its .cfg, a folder of configurations, or a
 * protocol with the configurations of its model. A protocol's large configurations (`...Large.cfg`)
 * are included only with `--thorough`.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Expected, hasSpecification, type Model } from '../../harness/conformance/api.ts';
import { configBeside, isInside, locateConfig, locateModule } from '../../harness/files.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { allModels, locateModel, locateSpecified, modelFile } from '../models/located-model.ts';
import {
  isBundled,
  protocolNames,
  root,
  rootModule,
  shortPath,
  specFolder,
  textbookOf,
} from '../repository.ts';
import { type Suite, suiteIn, suiteTargets } from './suite.ts';

export interface Target {
  /** Absolute paths. */
  readonly spec: string;
  readonly config: string;
  /** The expected result, if a model or a comment states more than that it passes. */
  readonly expected?: Expected;
  /** Set for a configuration of a bundled protocol, where a changed count is only a remark. */
  readonly bundled?: boolean;
  /** The name in reports, if it is not just the file's: in a suite, the path from its folder. */
  readonly name?: string;
  /** In a suite: the comment says `thorough only`. */
  readonly thoroughOnly?: true;
}

export interface TargetOptions {
  readonly config?: string | undefined;
  readonly thorough?: boolean | undefined;
}

/** Resolves `Spec.tla`, or `Spec` if Spec.tla exists, as TLC does. */
export function specFile(argument: string): string | undefined {
  if (argument.endsWith('.tla')) return locateModule(resolve(argument));
  const file = locateModule(resolve(`${argument}.tla`));
  return existsSync(file) ? file : undefined;
}

/**
 * The suite that the argument names. A folder of the user's comes before a bundled protocol of the
 * same name, and a specification or a model comes before both.
 */
export function findSuite(argument: string): Suite | undefined {
  if (specFile(argument) !== undefined || modelFile(argument) !== undefined) return undefined;
  if (isBundled(argument)) return isInside(root, '.') ? undefined : suiteIn(argument);
  return suiteIn(argument) ?? suiteIn(specFolder(argument) ?? '');
}

/** The targets to check, and those of a suite that need `--thorough`. Throws CommandError. */
export function splitByEffort(
  all: readonly Target[],
  { thorough, config }: TargetOptions,
): { readonly targets: readonly Target[]; readonly skipped: readonly Target[] } {
  const isSkipped = ({ thoroughOnly }: Target): boolean =>
    thoroughOnly === true && thorough !== true && config === undefined;
  if (all.length > 0 && all.every(isSkipped))
    throw new CommandError(
      exitCodes.usage,
      'every configuration is marked "thorough only"',
      'Add --thorough.',
    );
  return { targets: all.filter((each) => !isSkipped(each)), skipped: all.filter(isSkipped) };
}

/** Throws CommandError when the argument names nothing. */
export async function findTargets(
  argument: string,
  options: TargetOptions = {},
): Promise<readonly Target[]> {
  const file = specFile(argument);
  if (file !== undefined) return [fileTarget(file, options.config)];
  const suite = findSuite(argument);
  if (suite !== undefined) return suiteTargets(suite, options.config);
  if (modelFile(argument) !== undefined || isBundled(argument)) {
    const model = await locateSpecified(argument, 'model checking');
    const { specs, bundled } = model.project;
    const targets = modelTargets(model, resolve(specs), options);
    return bundled ? targets.map((target) => ({ ...target, bundled })) : targets;
  }
  throw new CommandError(
    exitCodes.usage,
    `${JSON.stringify(argument)} is neither a .tla file, nor a protocol, nor a folder with .cfg files or a model.ts`,
    `Protocols: ${protocolNames().join(', ') || 'none'}`,
  );
}

/**
 * One configuration for every protocol and textbook version: of those that must pass, the one with
 * the shortest name that contains the name of the model's module. With `--thorough`, all of them.
 */
export async function defaultTargets(options: TargetOptions): Promise<readonly Target[]> {
  const found: Target[] = [];
  for (const word of allModels().flatMap((name) => [name, ...textbookOf(name)])) {
    const model = await locateModel(word);
    if (!hasSpecification(model.replay)) continue;
    const all = await findTargets(word, options);
    const module = model.mapping.module.replace(/Replay$/, '');
    const passing = all
      .filter(({ expected }) => !(expected && 'violation' in expected))
      .sort((a, b) => basename(a.config).length - basename(b.config).length);
    const first = passing.find(({ config }) => basename(config).includes(module)) ?? passing[0];
    for (const target of options.thorough === true ? all : [first ?? []].flat())
      if (!found.some(({ config }) => config === target.config))
        found.push({ ...target, name: `${word.split('/textbook')[0]}/${basename(target.config)}` });
  }
  if (found.length > 0) return found;
  throw new CommandError(
    exitCodes.noInput,
    'there is no model.ts with a configuration in this folder or its subfolders',
    'Name a .tla file, or a folder with .cfg files.',
  );
}

/**
 * Every configuration of a model that has an expected result: its own, and those of its mutants.
 */
export function modelTargets(
  model: Model,
  folder: string,
  options: TargetOptions = {},
): readonly Target[] {
  const files = new Map<string, Expected | undefined>();
  for (const { file, expect, uncounted } of model.configs)
    files.set(file, uncounted ? undefined : expect);
  for (const { spec } of model.mutants) {
    if (spec === undefined || files.has(spec.config)) continue;
    files.set(spec.config, { violation: spec.killedBy });
  }
  const named =
    options.config === undefined
      ? undefined
      : basename(locateConfig(join(folder, basename(options.config))));
  if (named !== undefined && !files.has(named)) files.set(named, undefined);
  return [...files]
    .filter(([file]) => (named === undefined ? isWanted(file, options) : file === named))
    .map(([file, expected]) => {
      const config = existing(locateConfig(join(folder, file)));
      return { spec: rootModule(config), config, ...(expected === undefined ? {} : { expected }) };
    });
}

function fileTarget(spec: string, config: string | undefined): Target {
  existing(spec);
  if (config !== undefined) return { spec, config: existing(namedConfig(spec, config)) };
  const beside = configBeside(spec);
  if (beside !== undefined) return { spec, config: beside };
  throw new CommandError(
    exitCodes.noInput,
    `there is no ${shortPath(spec.replace(/\.tla$/, '.cfg'))}`,
    'Name a configuration with --config.',
  );
}

/**
 * Resolves a configuration as TLC does: `MC` means `MC.cfg`, in the working folder or the
 * specification's folder.
 */
export function namedConfig(spec: string, named: string): string {
  const places = [resolve(named), join(dirname(spec), named)];
  const candidates = places.flatMap((place) => [place, `${place}.cfg`]);
  const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  return candidates.find(isFile) ?? candidates.map(locateConfig).find(isFile) ?? resolve(named);
}

function isWanted(file: string, { thorough }: TargetOptions): boolean {
  return thorough === true || !file.endsWith('Large.cfg');
}

function existing(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isFile()) return path;
  throw new CommandError(exitCodes.noInput, `there is no file ${shortPath(path)}`);
}
