/**
 * Rolls back the variables and fields to which a worker assigns when it has a repetition's job.
 *
 * Workers that were idle when a race woke them get all their old numbers and texts back. Of a busy
 * worker, only data that has grown is put back. The rest, such as its number of running jobs, must
 * move on with it, because it ends a job of the suite in the race.
 */
import { types } from 'node:util';
import { isPlain } from './collections.ts';
import { wereWokenIdle, willHaveJob } from './hand-over.ts';
import { type Change, type Log, noteTakersChange } from './undo-log.ts';

/** The value of a place before one assignment, and the function that puts it back. */
type Saved = Pick<Change, 'before' | 'undo'>;

interface History {
  /** The first assignment in the race, which may be a repetition's. */
  readonly origin: Saved;
  readonly steps: (Saved & { readonly hasJob: () => boolean })[];
}

const histories = new WeakMap<Change, History>();

export const isNumberOrText = (value: unknown): boolean =>
  /^(number|bigint|string)$/.test(typeof value);

function hasGrown(before: unknown, now: unknown): boolean {
  if (typeof now === 'number') return now > Number(before ?? 0);
  if (typeof now === 'string') return now.startsWith(String(before ?? ''));
  return Object(now) === now && !types.isProxy(now) && isPlain([before, now]);
}

/** A busy worker that uses callbacks looks idle. It would hang if such a count were put back. */
function countsRunningJobs({ steps }: History, now: unknown): boolean {
  const hasRisen = steps.some(({ before }) => before === 0);
  return now === 0 && steps.at(-1)!.before === 1 && (hasRisen || steps.length === 1);
}

function undo(history: History, get: () => unknown, isShared: boolean): void {
  const { origin } = history;
  const steps = history.steps.filter(({ hasJob }) => hasJob());
  const isData = isNumberOrText(origin.before) && isNumberOrText(get() ?? '');
  if (steps.length > 0 && isData && wereWokenIdle() && !countsRunningJobs(history, get()))
    origin.undo(isShared);
  else for (const step of steps.toReversed()) if (hasGrown(step.before, get())) step.undo(isShared);
}

export const isOfWorker = (change: Change): boolean => histories.has(change);

/** Logs an assignment. `earlier` has the changes of the same place, and `get` reads it. */
export function noteWorkersChange(
  log: Log,
  change: Change,
  earlier: readonly Change[],
  get: () => unknown,
): void {
  const step = { ...change, hasJob: willHaveJob() };
  const known = earlier.find(isOfWorker);
  if (known !== undefined) return void histories.get(known)!.steps.push(step);
  const history = { origin: earlier[0] ?? change, steps: [step] };
  const logged = noteTakersChange(log, {
    ...change,
    before: undefined,
    hasJob: () => history.steps.some(({ hasJob }) => hasJob()),
    undo: (isShared) => undo(history, get, isShared),
  });
  histories.set(logged, history);
}
