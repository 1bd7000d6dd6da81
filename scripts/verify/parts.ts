/** Runs checks on a located model, with the specification of its replay. */

import {
  checkRecorded,
  defaultSeed,
  type RecordedRunResult,
  type ReportOptions,
  requireSpecification,
} from '../../harness/conformance/api.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { reportOptionsOf } from '../../harness/report-options.ts';
import type { Event } from '../../harness/simulation/api.ts';
import { recordEvents, recordHistory } from '../../harness/validation/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { LocatedModel } from '../models/located-model.ts';
import { blamed } from '../models/model-error.ts';

/** Throws CommandError if the model or its specification is at fault. */
export function withSpec<T>(
  model: LocatedModel,
  work: (spec: Awaited<ReturnType<typeof loadFor>>, report: ReportOptions) => T | Promise<T>,
): Promise<T> {
  const { project, replay } = model;
  return blamed(model, async () =>
    work(await loadFor(project, replay.config), reportOptionsOf(project)),
  );
}

/** Checks the event list of a real run. */
export function runRecorded(
  model: LocatedModel,
  events: readonly Event[],
): Promise<RecordedRunResult> {
  return withSpec(model, (spec, report) => checkRecorded(model, spec, events, report));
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
  return withSpec(model, (spec) => {
    requireSpecification(model, 'a trace');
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
