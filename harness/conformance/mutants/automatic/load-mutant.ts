/**
 * Loads a copy of the model with one edit of the code, or with none, and counts the loop iterations
 * of its programs.
 */

import type { Protocol } from '../../../../impl/protocol.ts';
import { defineModel } from '../../model/define-model.ts';
import type { Model } from '../../model/model.ts';
import type { AutomaticMutant } from '../../result/mutants-result.ts';
import type { ModuleGraph, ModuleHost } from '../module-graph.ts';
import { PatchError } from '../patch.ts';
import type { Protocols } from './baseline.ts';
import { applyEdit, type NamedEdit } from './edit.ts';
import { metered, type StepMeter } from './step-limit.ts';

export type Status = Pick<AutomaticMutant, 'status' | 'killedBy' | 'events' | 'reason'>;

/** The protocols of a copy of the model, and the copy itself. */
export interface Loaded extends Protocols {
  readonly model: Model;
}

interface Loader {
  readonly options: { readonly host: ModuleHost; readonly modelFile: string };
  readonly graph: ModuleGraph;
}

/** Returns the mutant's status if it does not load. */
export async function loadMutant(
  edit: NamedEdit,
  loader: Loader,
  meter: StepMeter,
): Promise<Loaded | Status> {
  const text = applyEdit(loader.options.host.read(edit.file) ?? '', edit);
  try {
    return await loadProtocols(loader, new Map([[edit.file, text]]), meter);
  } catch (error) {
    if (error instanceof SyntaxError) return { status: 'stillborn', reason: error.message };
    if (error instanceof PatchError)
      return { status: 'survived', reason: `the model does not use this file: ${error.message}` };
    return { status: 'killed', killedBy: 'exception while loading' };
  }
}

export async function loadProtocols(
  { graph, options }: Loader,
  patched: ReadonlyMap<string, string>,
  meter: StepMeter,
): Promise<Loaded> {
  const exports = await graph.load(options.modelFile, patched, { step: meter.step });
  const model = defineModel(exports.model as Model);
  const { refine, replay, soak } = model;
  const protocol = (of: Protocol): Protocol => metered(of, meter);
  const inSoak = soak && ((setting: unknown) => protocol(soak.cluster(setting)));
  const inSetting = (setting: unknown): Protocol | undefined => {
    meter.reset();
    const own = replay.settings?.scope(setting).protocol;
    return own && protocol(own);
  };
  return {
    model,
    refine: protocol(refine.protocol),
    replay: protocol(replay.protocol),
    inSetting,
    inSoak,
  };
}
