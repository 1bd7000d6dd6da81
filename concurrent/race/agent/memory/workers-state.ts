/**
 * Rolls back the variables and fields to which a worker assigns when it has a repetition's job.
 * Only its data is put back. Its own state, such as whether it is busy, must move on with it,
 * because it may have ended a job of the suite in the race. The values that a place has had tell
 * the two apart: the worker's own state goes back and forth between a few values.
 */
import { types } from 'node:util';
import { isPlain } from './collections.ts';
import { wereWokenIdle, willHaveJob } from './hand-over.ts';
import { type Change, changesOf, type Log, noteTakersChange } from './undo-log.ts';

/** The value of a place before one assignment, and the function that puts it back. */
type Saved = Pick<Change, 'before' | 'undo'>;

interface History {
  /** The first assignment of a repetition, if one has come before the worker's. */
  readonly ofRepetition: Saved | undefined;
  readonly steps: (Saved & { readonly hasJob: () => boolean })[];
}

const histories = new WeakMap<Change, History>();
/** The keys that this race has put back once, perhaps in the middle of a job. */
let keysPutBack = new WeakMap<object, Set<unknown>>();

export function forgetWorkersChanges(): void {
  keysPutBack = new WeakMap();
}

export const isNumberOrText = (value: unknown): boolean =>
  /^(number|bigint|string)$/.test(typeof value);

function hasGrown(before: unknown, now: unknown): boolean {
  if (typeof now === 'number') return now > Number(before ?? 0);
  if (typeof now === 'string') return now.startsWith(String(before ?? ''));
  return Object(now) === now && !types.isProxy(now) && isPlain([before, now]);
}

/** The node of a linked list. The head of a list may stay at the node that was taken last. */
export const isNode = (value: unknown): boolean => Object.hasOwn(Object(value), 'next');

/** A worker has few phases, and runs few jobs at once. A quota or a ring's index gets larger. */
const areSmall = (values: readonly unknown[]): boolean =>
  values.every((value) => Math.abs(Number(value)) <= 2);

/** Whether a number goes up and down by the same amount, as that of the running jobs does. */
function isGauge(values: readonly unknown[]): boolean {
  const steps = values.slice(1).map((value, at) => Number(value) - Number(values[at]));
  if (steps.length === 1) return steps[0] === -1 && areSmall(values);
  const amounts = new Set(steps);
  return steps.some((step) => step > 0 && amounts.has(-step));
}

/** `values` are those that the place has had, without immediate repeats. */
function isData(values: readonly unknown[]): boolean {
  if (values.every(isNode)) return changesOf(values[0]).some(({ isOfTaker }) => !isOfTaker);
  if (values.every((value) => /^(number|bigint)$/.test(typeof value)))
    return wereWokenIdle() || !areSmall(values);
  const isText = values.every((value) => typeof (value ?? '') === 'string');
  return isText && wereWokenIdle() && values.length > 2 && new Set(values).size === values.length;
}

function undo({ ofRepetition, steps }: History, get: () => unknown, isShared: boolean): void {
  const own = steps.filter(({ hasJob }) => hasJob());
  if (own.length === 0) return;
  const values = [...steps.map(({ before }) => before), get()].filter(
    (value, at, all) => at === 0 || !Object.is(value, all[at - 1]),
  );
  if (ofRepetition !== undefined && wereWokenIdle() && isNumberOrText(get())) {
    // A count that is lower than before the race has lost a job of the suite.
    if (hasGrown(ofRepetition.before, get())) ofRepetition.undo(isShared);
    return;
  }
  if (ofRepetition === undefined && isGauge(values)) return;
  if (ofRepetition === undefined && isData(values)) return own[0]!.undo(isShared);
  for (const step of own.toReversed()) if (hasGrown(step.before, get())) step.undo(isShared);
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
  const history = { ofRepetition: earlier.find(({ isOfTaker }) => !isOfTaker), steps: [step] };
  const logged = noteTakersChange(log, {
    ...change,
    before: undefined,
    hasJob: () => history.steps.some(({ hasJob }) => hasJob()),
    undo(isShared) {
      const keys = keysPutBack.get(log.target) ?? new Set();
      const value = get();
      if (keys.has(change.key) && isNumberOrText(change.before) && step.hasJob())
        change.undo(isShared);
      else undo(history, get, isShared);
      if (!Object.is(value, get())) keysPutBack.set(log.target, keys.add(change.key));
    },
  });
  histories.set(logged, history);
}
