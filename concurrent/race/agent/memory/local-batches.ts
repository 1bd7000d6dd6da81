/** Notes the jobs of repetitions that a worker has collected in a local variable of its loop. */
import { types } from 'node:util';
import { locationOf } from '../../../control/source-line.ts';
import { fileOf } from '../source-lines.ts';
import type { BatchTarget } from './batch-sites.ts';
import { hasTakenJob } from './hand-over.ts';
import type { Site } from './scripts.ts';
import { logOf } from './undo-log.ts';

/** For each statement: its site, and the values that its variable has had before it. */
const batches = new Map<BatchTarget, { readonly site: Site; readonly values: Set<unknown> }>();

/** Must be called before the statement. The rollback takes the jobs out of an older collection. */
export function noteBatch(site: Site, target: BatchTarget, value: unknown): void {
  if (!hasTakenJob() || (!target.isReplaced && logOf(Object(value)).isOld)) return;
  if (!batches.has(target)) batches.set(target, { site, values: new Set() });
  batches.get(target)!.values.add(value);
}

/** A worker's count, or its list of running tasks, holds no job. */
function holdsJob(value: unknown): boolean {
  if (typeof value === 'string') return value !== '';
  const items =
    types.isMap(value) || types.isSet(value) ? value.values() : Object.values(value ?? 0);
  return [...items].some((item) => typeof item !== 'function' && !types.isPromise(item));
}

/** Must be called at the end of a race. Returns a test for a stack's line in a loop with jobs. */
export function takeLoopsWithJobs(): (frame: string) => boolean {
  const filled = [...batches].filter(([, { values }]) => [...values].some(holdsJob));
  batches.clear();
  return (frame) =>
    filled.some(([{ lines }, { site }]) => {
      const line = locationOf(frame)!.line - (site.location.lineNumber + 1);
      return fileOf(frame) === site.file && lines[0] <= line && line <= lines[1];
    });
}
