/**
 * Checks a specification with one worker or with several, and describes the outcome so that the two
 * can be compared.
 */
import { type CheckOptions, check } from '../../../harness/tla/check.ts';
import type { CheckOutcome } from '../../../harness/tla/outcomes.ts';
import { describeOutcome } from '../../../harness/tla/report.ts';
import {
  loadSpecification,
  type Specification,
  type SpecificationFiles,
} from '../../../harness/tla/specification.ts';
import { outcomeJson } from '../../../harness/tla/trace/outcome-json.ts';
import { withThreads } from '../../engine/search-threads.ts';

export interface Observed {
  readonly outcome: CheckOutcome;
  /** Everything that must not depend on the workers. */
  readonly result: Readonly<Record<string, unknown>>;
}

/** With a `batchSize`, three workers search, and even the smallest search is divided. */
export function observe(
  files: SpecificationFiles,
  options: CheckOptions,
  batchSize?: number,
  run: (spec: Specification, options: CheckOptions) => CheckOutcome = check,
): Observed {
  const parallel =
    batchSize === undefined ? undefined : withThreads(files, { workers: 3, batchSize });
  const spec = loadSpecification(parallel?.files ?? files);
  const printed: string[] = [];
  let fresh: readonly number[] = [];
  const outcome = run(spec, {
    ...options,
    ...(parallel && { threads: parallel.threads }),
    host: { ...options.host, print: (text) => printed.push(text) },
    observer: {
      onStart: () => undefined,
      onProgress: () => undefined,
      onSearched: (found) => {
        fresh = found.fresh;
      },
    },
  });
  const names = spec.variables.map(({ name }) => name);
  const result = {
    ...outcomeJson(names, outcome),
    seconds: 0,
    parallel: undefined,
    simulation: outcome.simulation && { ...outcome.simulation, statesPerSecond: 0 },
    remarks: (outcome.remarks ?? []).filter((remark) => !remark.includes(' worker')),
    taken: [...outcome.taken],
    fresh,
    printed,
    report: describeOutcome(spec, outcome),
  };
  return { outcome, result };
}
