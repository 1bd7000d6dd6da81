/**
 * The specification that `validate` checks against: a .tla file, or that of a protocol. A trace's
 * header adjusts it.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { specInScope } from '../../harness/conformance/api.ts';
import { grammarFiles, locateConfig, topFolder } from '../../harness/files.ts';
import { DiagnosticError, loadGrammar, loadSpec } from '../../harness/tla/api.ts';
import type { TraceHeader } from '../../harness/validation/api.ts';
import { inputOf } from '../check/check-input.ts';
import { adjustConfig } from '../engine/adjusted-config.ts';
import { filesOfInput, loadSpecText } from '../engine/engine.ts';
import { specFile } from '../engine/target.ts';
import {
  type LocatedModel,
  locateModel,
  locateSpecified,
  modelFile,
} from '../models/located-model.ts';
import { blamed, unreadableSpec } from '../models/model-error.ts';
import {
  isBundled,
  protocolNames,
  readSpecText,
  rootModule,
  shortPath,
  specFolder,
} from '../repository.ts';

interface Loaded {
  readonly spec: Awaited<ReturnType<typeof loadSpecText>>;
  /** The text of the configuration, with the header's constants. */
  readonly config: string;
}

export interface SpecSource {
  /** The model to which the specification belongs, if that is known. */
  modelOf(header: TraceHeader): Promise<LocatedModel | undefined>;
  load(header: TraceHeader): Promise<Loaded>;
  /** Does the work, and throws CommandError for errors in the user's specification or model. */
  blamed<T>(work: () => Promise<T>): Promise<T>;
}

/** `config` overrides the configuration that the header names. Throws CommandError. */
export async function findSpec(name: string, config: string | undefined): Promise<SpecSource> {
  const isModel = !name.endsWith('.tla') && (isBundled(name) || modelFile(name) !== undefined);
  const file = isModel ? undefined : specFile(name);
  if (file !== undefined)
    return {
      modelOf: async ({ protocol = '' }) =>
        protocolNames().includes(protocol) &&
        resolve(topFolder(dirname(file))) === specFolder(protocol)
          ? locateModel(protocol)
          : undefined,
      load: (header) => loadFile(file, header, config),
      blamed: diagnosed,
    };
  const model = await locateSpecified(name, 'validate');
  return {
    modelOf: async () => model,
    load: (header) => loadOfModel(model, header, config),
    blamed: (work) => blamed(model, work),
  };
}

async function loadFile(
  file: string,
  header: TraceHeader,
  named: string | undefined,
): Promise<Loaded> {
  await loadGrammar(grammarFiles);
  const config = named ?? (header.config && join(dirname(file), basename(header.config)));
  const { input } = inputOf(file, { const: constantsOf(header), ...(config && { config }) });
  const spec = loadSpec(filesOfInput(input, []));
  return { spec, config: input.config.text };
}

async function loadOfModel(
  model: LocatedModel,
  header: TraceHeader,
  named: string | undefined,
): Promise<Loaded> {
  const folder = model.project.specs;
  const path = locateConfig(join(folder, basename(named ?? header.config ?? model.replay.config)));
  const root = rootModule(path);
  const adjustments = { constants: constantsOf(header), invariants: [] };
  const { config } = adjustConfig(readSpecText(path), basename(root, '.tla'), adjustments);
  const spec = await loadSpecText(root, { text: config, file: shortPath(path) }, folder);
  if (named !== undefined || !isFromReplay(model, header)) return { spec, config };
  return { spec: specInScope(spec, model.mapping, model.replay) as typeof spec, config };
}

/**
 * `replay --record` runs with the constants of the replay scope, which its header does not list.
 */
function isFromReplay({ replay }: LocatedModel, header: TraceHeader): boolean {
  const { config, constants, unmentioned, initial } = header;
  const isWhole = unmentioned === 'unchanged' && initial !== undefined;
  return isWhole && config === replay.config && constants === undefined;
}

function constantsOf({ constants = {} }: TraceHeader): readonly string[] {
  return Object.entries(constants).map(([name, value]) => `${name} = ${value}`);
}

function diagnosed<T>(work: () => Promise<T>): Promise<T> {
  return work().catch((error: unknown) => {
    throw error instanceof DiagnosticError ? unreadableSpec(error) : error;
  });
}
