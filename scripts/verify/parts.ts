/** Runs the parts of harness/verify.ts on a located model. */
import {
  type AnalysisResult,
  type AnalyzeOptions,
  analyze,
} from '../../harness/conformance/analysis/analyze.ts';
import { type FuzzOptions, fuzz } from '../../harness/conformance/checks/fuzz.ts';
import {
  checkRecorded,
  type RecordedRunResult,
  replayEvents,
  sceneOfEvents,
} from '../../harness/conformance/checks/replay.ts';
import type { FuzzRound } from '../../harness/conformance/fuzz/tally.ts';
import type { ModelConfig } from '../../harness/conformance/model/model.ts';
import type {
  AutomaticResult,
  MutantsResult,
} from '../../harness/conformance/result/mutants-result.ts';
import type {
  CheckResult,
  DriveResult,
  Failure,
  RefineResult,
  ReplayResult,
} from '../../harness/conformance/result/result.ts';
import type { Scene } from '../../harness/conformance/result/scene.ts';
import { defaultSeed } from '../../harness/conformance/run/rounds.ts';
import type { Investigation } from '../../harness/conformance/shrink/investigation.ts';
import {
  type AutomaticBudget,
  checkOne,
  type DriveModelOptions,
  driveModel,
  type MutateModelOptions,
  mutateModel,
  mutateModelAutomatically,
  type RandomOptions,
  type RefineModelOptions,
  refineModel,
  replayModel,
  requireSpecification,
} from '../../harness/parts.ts';
import { loadFor, reportOptionsOf, sourcesOf } from '../../harness/project-paths.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { recordEvents, recordHistory } from '../../harness/validation/trace/record.ts';
import {
  type Part,
  type PartResult,
  type VerifyPartOptions,
  verifyPart,
} from '../../harness/verify.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { LocatedModel } from '../models/located-model.ts';
import { blamed } from '../models/model-error.ts';

export function runPart(
  part: Part,
  model: LocatedModel,
  options: VerifyPartOptions,
): Promise<PartResult> {
  return blamed(model, () => verifyPart(part, model, model.project, options));
}

export function runConfig(model: LocatedModel, config: ModelConfig): Promise<CheckResult> {
  return blamed(model, () => checkOne(model.project, config));
}

export function runReplay(model: LocatedModel, options: RandomOptions): Promise<ReplayResult> {
  return blamed(model, () => replayModel(model, model.project, options));
}

export function runRefine(model: LocatedModel, options: RefineModelOptions): Promise<RefineResult> {
  return blamed(model, () => refineModel(model, model.project, options));
}

export function runDrive(model: LocatedModel, options: DriveModelOptions): Promise<DriveResult> {
  return blamed(model, () => driveModel(model, model.project, options));
}

export function runMutants(
  model: LocatedModel,
  options: MutateModelOptions,
): Promise<MutantsResult> {
  return blamed(model, () => mutateModel(model, model.project, options));
}

export function runAutomatic(
  model: LocatedModel,
  options: AutomaticBudget,
): Promise<AutomaticResult> {
  return blamed(model, () => mutateModelAutomatically(model, model.project, options));
}

export function runAnalyses(model: LocatedModel, options: AnalyzeOptions): Promise<AnalysisResult> {
  return blamed(model, async () => {
    const spec = await loadFor(model.project, model.replay.config);
    return analyze(model, spec, { ...reportOptionsOf(model.project), ...options });
  });
}

export function runFuzz(model: LocatedModel, options: FuzzOptions): Promise<FuzzRound> {
  return blamed(model, async () => {
    const spec = await loadFor(model.project, model.replay.config);
    return fuzz(model, spec, { ...reportOptionsOf(model.project), ...options });
  });
}

/** Replays one event list. Returns its failure, or undefined if there is none. */
export function runEvents(
  model: LocatedModel,
  events: readonly Event[],
  investigation?: Investigation,
): Promise<Failure | undefined> {
  return blamed(model, async () => {
    const spec = await loadFor(model.project, model.replay.config);
    return replayEvents(model, spec, events, { ...reportOptionsOf(model.project), investigation });
  });
}

/** Checks the event list of a real run. */
export function runRecorded(
  model: LocatedModel,
  events: readonly Event[],
): Promise<RecordedRunResult> {
  return blamed(model, async () => {
    const spec = await loadFor(model.project, model.replay.config);
    return checkRecorded(model, spec, events, reportOptionsOf(model.project));
  });
}

/** The diagram data for the run of these events. */
export function runScene(model: LocatedModel, events: readonly Event[]): Promise<Scene> {
  return blamed(model, async () => {
    const spec = await loadFor(model.project, model.replay.config);
    return sceneOfEvents(model, spec, events, { sources: () => sourcesOf(model.project) });
  });
}

export interface TraceOptions {
  /** The events to record. Default: one random history. */
  readonly events?: readonly Event[] | undefined;
  readonly seed?: number | undefined;
  readonly hidden: readonly string[];
}

/** A trace of a run of the code, as text. */
export function recordTrace(model: LocatedModel, options: TraceOptions): Promise<string> {
  const { events, seed = defaultSeed, hidden } = options;
  return blamed(model, async () => {
    requireSpecification(model, 'a trace');
    const spec = await loadFor(model.project, model.replay.config);
    const unknownName = hidden.find((name) => !spec.variables.includes(name));
    if (unknownName !== undefined) {
      const known = `Variables: ${spec.variables.join(', ')}`;
      const message = `${spec.module} has no variable ${unknownName}`;
      throw new CommandError(exitCodes.usage, message, known);
    }
    return events === undefined
      ? recordHistory(model, spec, { seed, hidden })
      : recordEvents(model, spec, events, { hidden });
  });
}
