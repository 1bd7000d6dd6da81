/**
 * The target of `check` and `tlc`: a .tla file with its .cfg, or a protocol with the configurations
 * of its model. Large configurations (`...Large.cfg`) are included only with `--thorough`.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Expected, Model } from '../../harness/conformance/api.ts';
import { configBeside, configsIn, locateConfig, locateModule } from '../../harness/files.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { locateSpecified, modelFile } from '../models/located-model.ts';
import { isBundled, protocolNames, rootModule, shortPath, specFolder } from '../repository.ts';

export interface Target {
  /** Absolute paths. */
  readonly spec: string;
  readonly config: string;
  /** The expected result, if a model lists this configuration. */
  readonly expected?: Expected;
  /** Set for a configuration of a bundled protocol, where a changed count is only a remark. */
  readonly bundled?: boolean;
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

/** Throws CommandError when the argument names nothing. */
export async function findTargets(
  argument: string,
  options: TargetOptions = {},
): Promise<readonly Target[]> {
  const file = specFile(argument);
  if (file !== undefined) return [fileTarget(file, options.config)];
  if (modelFile(argument) !== undefined || isBundled(argument)) {
    const model = await locateSpecified(argument, 'model checking');
    const { specs, bundled } = model.project;
    const targets = modelTargets(model, resolve(specs), options);
    return bundled ? targets.map((target) => ({ ...target, bundled })) : targets;
  }
  const folder = specFolder(argument);
  if (folder === undefined) {
    throw new CommandError(
      exitCodes.usage,
      `${JSON.stringify(argument)} is neither a .tla file, nor a protocol, nor a folder with a model.ts`,
      `Protocols: ${protocolNames().join(', ') || 'none'}`,
    );
  }
  return folderTargets(folder, options);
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

function folderTargets(folder: string, options: TargetOptions): readonly Target[] {
  if (options.config !== undefined) {
    const config = existing(locateConfig(join(folder, basename(options.config))));
    return [{ spec: rootModule(config), config }];
  }
  const configs = configsIn(folder).filter((file) => isWanted(file, options));
  if (configs.length === 0) {
    throw new CommandError(exitCodes.noInput, `there is no .cfg file in ${shortPath(folder)}`);
  }
  return configs.map((config) => ({ spec: rootModule(config), config }));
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
