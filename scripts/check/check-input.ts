/**
 * The input of `lockstep check` on a .tla file: the configuration and engine options from the
 * flags, and the command that reproduces the run. A module without a .cfg is checked using its
 * `Spec`, its `Init` and `Next`, or only its assumptions.
 */
import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, resolve } from 'node:path';
import { DiagnosticError, defaultValue, loadSpecification } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { refuseIgnored } from '../command/ignored-flags.ts';
import { command } from '../command/output.ts';
import { type AdjustedConfig, adjustConfig, namedInvariants } from '../engine/adjusted-config.ts';
import { findConfig } from '../engine/config-source.ts';
import { type EngineInput, type EngineOptions, filesOfInput } from '../engine/engine.ts';
import { shortPath } from '../repository.ts';
import { checkpointFlags } from './check-flags.ts';
import type { CheckOptions } from './check-options.ts';
import { whatToCheck } from './unconfigured.ts';

export interface CheckInput {
  readonly input: EngineInput;
  /** The configuration, if it is generated or modified rather than read from a file. */
  readonly adjusted?: AdjustedConfig;
  /** Notes on defaults that were applied and flags that were ignored. */
  readonly remarks: readonly string[];
  /** The notes to add if the search finds a deadlock. */
  readonly onDeadlock: readonly string[];
  /** There is neither a behaviour nor an assumption. */
  readonly isEmpty: boolean;
  /** If there is a behaviour but no configuration: what the user could check, if anything. */
  readonly unconfigured?: string | undefined;
}

/**
 * Applies the flags to the configuration. Without a .cfg, the module's definitions decide what is
 * checked.
 */
export function inputOf(spec: string, options: CheckOptions): CheckInput {
  const source = findConfig(spec, options.config);
  const { const: constants = [], deadlock = true } = options;
  const invariants = invariantsOf(options);
  const found = source.input === undefined ? behaviourOf(spec, options) : undefined;
  if (found !== undefined) refuseMissing(spec, found, constants, source.remarks);
  const idle = [
    ...ineffectiveFlags(options, hasCheckpoints(options)),
    ...ineffectiveLibraries(options),
  ];
  const remarks = [...(found?.remarks ?? []), ...source.remarks, ...idle];
  const input: EngineInput = {
    specPath: spec,
    config: { text: found?.text ?? '', file: '(command line)' },
    ...source.input,
    keepsTranslation: options.keepTranslation,
  };
  const {
    config: { text, file },
    module: generated,
  } = input;
  const common = {
    remarks,
    onDeadlock: source.onDeadlock ?? [],
    isEmpty: found?.isEmpty === true && invariants.length === 0,
    unconfigured: found?.unconfigured,
  };
  const postcondition = options.tlc?.postCondition;
  if (constants.length + invariants.length === 0 && deadlock && postcondition === undefined) {
    if (found === undefined && generated === undefined) return { input, ...common };
    return {
      input,
      adjusted: { config: text, ...(generated && { module: generated }) },
      ...common,
    };
  }
  const adjustments = { constants, invariants, deadlock, postcondition };
  const adjusted = adjustConfig(text, generated?.name ?? basename(spec, '.tla'), adjustments);
  // A module that has no file is found after the first module of the text that extends it.
  const root = adjusted.module ?? generated;
  const module = root && {
    module: { name: root.name, text: `${adjusted.module?.text ?? ''}${generated?.text ?? ''}` },
  };
  const config = { text: adjusted.config, file: `${file} with flags` };
  return {
    input: { ...input, config, ...module },
    adjusted: { ...adjusted, ...module },
    ...common,
  };
}

/** The invariants of the command line, the inductive one first. */
function invariantsOf({
  inductive,
  inv = [],
  simulate,
  dfs,
  tlc,
}: CheckOptions): readonly string[] {
  const given = [inductive ?? [], inv].flat();
  if (tlc?.levelMax === undefined) return given;
  // As in TLC 1.7.4, an invariant in a breadth-first search sees the level of the state's
  // predecessor.
  const bound = tlc.levelMax <= 1 ? 0 : tlc.levelMax - (simulate === true || dfs === true ? 0 : 1);
  return [
    ...given,
    `LET TLC_ == INSTANCE TLC  Nat_ == INSTANCE Naturals IN Nat_!<(TLC_!TLCGet("level"), ${bound})`,
  ];
}

function inductionOf(options: CheckOptions): Pick<EngineOptions, 'induction' | 'workers'> {
  if (options.inductive === undefined) return {};
  const { dfs, simulate, coverage, dumpGraph, loadTrace, tlc } = options;
  const dump = tlc?.files.find(({ kind }) => kind !== 'trace');
  refuseIgnored(
    {
      dfs,
      simulate,
      coverage,
      dumpGraph,
      loadTrace,
      dump,
      continue: options.continue,
      invlevel: tlc?.levelMax,
    },
    ['config', 'const', 'inv', 'states', 'seconds', 'memory', 'dumpTrace', 'html'],
    'with --inductive',
  );
  const [invariant = '', ...implied] = namedInvariants(invariantsOf(options)).names;
  return { induction: { invariant, implied }, workers: 1 };
}

/**
 * Remarks on flags that are accepted only for compatibility: `-fpmem and -gzip have no effect
 * here`.
 */
export function ineffectiveFlags(
  { tlc }: CheckOptions,
  usesCheckpoints = false,
): readonly string[] {
  const idle = (tlc?.idle ?? [])
    .filter((flag) => !(usesCheckpoints && checkpointFlags.includes(flag)))
    .map((flag) => flag.replace(/=$/, ''));
  if (idle.length === 0) return [];
  const last = idle.slice(-2).join(' and ');
  const all = [...idle.slice(0, -2), last].join(', ');
  return [`${all} ${idle.length === 1 ? 'has' : 'have'} no effect here`];
}

/** Only a breadth-first search of the reachable states has them. */
export function hasCheckpoints({ simulate, dfs, inductive, loadTrace }: CheckOptions): boolean {
  return simulate !== true && dfs !== true && inductive === undefined && loadTrace === undefined;
}

function ineffectiveLibraries({ library = [] }: CheckOptions): readonly string[] {
  const isFolder = (path: string) => statSync(path, { throwIfNoEntry: false })?.isDirectory();
  return library
    .filter((path) => isFolder(path) !== true)
    .map((path) =>
      path.endsWith('.jar')
        ? `no module is read from ${path}: the CommunityModules are built in`
        : `--library ${path} has no effect: there is no such folder`,
    );
}

/** What there is to check without a configuration. */
interface Found {
  readonly text: string;
  readonly constants: readonly string[];
  readonly remarks: readonly string[];
  readonly isEmpty: boolean;
  readonly unconfigured?: string | undefined;
}

/**
 * `SPECIFICATION Spec` if the module defines it, else `INIT Init`, `NEXT Next`, else the
 * assumptions alone.
 */
function behaviourOf(spec: string, options: CheckOptions): Found {
  const none = `there is no ${shortPath(spec.replace(/\.tla$/, '.cfg'))}`;
  try {
    const input = { specPath: spec, config: { text: '', file: '' } };
    const { resolver, specPath } = filesOfInput(input, options.library ?? []);
    const { resolved, translated } = loadSpecification({
      resolver,
      specPath,
      keepsTranslation: options.keepTranslation,
    });
    const defines = (name: string) => {
      const entity = resolved.scope.find(name);
      return entity?.kind === 'definitionEntity' && entity.definition.parameters.length === 0;
    };
    const text = defines('Spec')
      ? 'SPECIFICATION Spec\n'
      : defines('Init') && defines('Next')
        ? 'INIT Init\nNEXT Next\n'
        : '';
    const what = text === '' ? 'only assumptions are checked' : text.trim().replace('\n', ', ');
    return {
      text,
      constants: resolved.constants
        .map(({ name }) => name)
        .filter((name) => name !== defaultValue || translated.length === 0),
      // With --inv, the command line is meant as the configuration.
      remarks: text !== '' && invariantsOf(options).length > 0 ? [] : [`${none}: ${what}`],
      isEmpty: text === '' && resolved.assumptions.every(({ isAxiom }) => isAxiom),
      unconfigured: text === '' ? undefined : whatToCheck(spec, resolved),
    };
  } catch (error) {
    // Errors in the module are reported when it is run.
    if (error instanceof DiagnosticError)
      return { text: '', constants: [], remarks: [], isEmpty: false };
    throw error;
  }
}

function refuseMissing(
  spec: string,
  found: Found,
  given: readonly string[],
  remarks: readonly string[],
): void {
  const named = new Set(given.map((constant) => /^\s*(\w+)/.exec(constant)?.[1]));
  const missing = found.constants.filter((name) => !named.has(name));
  if (missing.length === 0) return;
  throw new CommandError(
    exitCodes.noInput,
    `there is no ${shortPath(spec.replace(/\.tla$/, '.cfg'))}, and ${missing.join(', ')} ${missing.length === 1 ? 'has' : 'have'} no value`,
    ['Name a configuration with --config, or give values with --const.', ...remarks].join('\n'),
  );
}

/** More workers than cores would only repeat each other's work. */
export function workerCount(text = '1'): number {
  if (/^auto$/i.test(text)) return availableParallelism();
  if (/^\d+$/.test(text)) return Math.min(Number(text), availableParallelism());
  throw new CommandError(exitCodes.usage, "--workers takes a whole number, or 'auto'");
}

export function engineOptions(options: CheckOptions): EngineOptions {
  const mode =
    options.simulate === true ? 'simulate' : options.dfs === true ? 'depthFirst' : 'breadthFirst';
  const { states, seconds, memory, count: traces, seed, tlc } = options;
  const { depth = mode === 'depthFirst' && tlc?.isStack ? Number.POSITIVE_INFINITY : undefined } =
    options;
  return {
    mode,
    ...(states === undefined ? {} : { statesMax: states }),
    ...(depth === undefined || mode === 'simulate' ? {} : { depthMax: depth }),
    ...(seconds === undefined ? {} : { secondsMax: seconds }),
    ...(memory === undefined ? {} : { bytesMax: memory * 2 ** 20 }),
    simulation: {
      ...(traces === undefined ? {} : { traces }),
      ...(options.depth === undefined ? {} : { depth: options.depth }),
    },
    seed: seed ?? 0,
    workers: workerCount(options.workers),
    keepGoing: options.continue === true,
    unsound: options.unsound === true,
    coverage: options.coverage === true,
    defersLiveness: options.tlc?.defersLiveness === true,
    libraries: options.library ?? [],
    ...inductionOf(options),
  };
}

/**
 * The command that reproduces the run, without the flags that affect neither the result nor the
 * output files.
 */
export function reproduce(spec: string, options: CheckOptions, ...more: string[]): string {
  const words: string[] = [];
  if (options.config !== undefined) words.push('--config', shortPath(resolve(options.config)));
  for (const each of options.const ?? []) words.push('--const', each);
  if (options.inductive !== undefined) words.push('--inductive', options.inductive);
  for (const each of options.inv ?? []) words.push('--inv', each);
  for (const each of options.library ?? []) words.push('--library', each);
  for (const each of options.allowRead ?? []) words.push('--allow-read', each);
  if (options.allowWrite === true) words.push('--allow-write');
  if (options.keepTranslation === true) words.push('--keep-translation');
  if (options.deadlock === false) words.push('--no-deadlock');
  for (const name of ['dfs', 'simulate', 'continue', 'unsound', 'coverage'] as const)
    if (options[name] === true && !isSaidByTlc(name, options)) words.push(`--${name}`);
  for (const name of ['states', 'depth', 'seconds', 'memory', 'count', 'seed'] as const) {
    if (options[name] !== undefined && !isSaidByTlc(name, options))
      words.push(`--${name}`, String(options[name]));
  }
  for (const [flag, file] of [
    ['--dump-trace', options.dumpTrace],
    ['--html', options.html],
    ['--dump-graph', options.dumpGraph],
    ['--load-trace', options.loadTrace],
  ] as const)
    if (file !== undefined) words.push(flag, file);
  words.push(...(options.tlc?.typed ?? []));
  return command('npx', 'lockstep', 'check', shortPath(spec), ...words, ...more);
}

/** The command that continues from a checkpoint. It omits the limits that would stop it at once. */
export function continuation(spec: string, options: CheckOptions, folder: string): string {
  const { states: _, depth: __, workers, tlc, ...others } = options;
  const minutes = tlc?.checkpoints?.checkpoint;
  return reproduce(
    spec,
    { ...others, ...(tlc && { tlc }) },
    ...(workers === undefined ? [] : ['--workers', workers]),
    ...(minutes === undefined ? [] : ['-checkpoint', String(minutes)]),
    ...['-recover', shortPath(resolve(folder))],
  );
}

/** Whether a TLC flag in the command already implies this option. */
function isSaidByTlc(name: string, { tlc }: CheckOptions): boolean {
  if (name === 'dfs') return tlc?.isStack === true;
  return (name === 'simulate' || name === 'count') && tlc?.behaviours !== undefined;
}
