/**
 * Hides the repetitions' changes from a worker that wakes in the middle of a run. The changes of
 * shared objects are undone for good, which disturbs the run. But a variable, or a field of a newer
 * object, may belong to a worker or to a request, which may keep its connection there. So such a
 * place gets its value again before the repetition goes on, unless the worker has assigned to it.
 */
import {
  type Accessor,
  type Change,
  changesToUndo,
  due,
  isShared,
  type Log,
  noteFailure,
  undoChangesOf,
  unnoted,
} from './undo-log.ts';

/** An assignment that is undone only while a worker runs. */
interface Hidden {
  readonly log: Log;
  readonly change: Change;
  readonly place: Accessor;
  /** The value that the repetitions have left there. */
  readonly value: unknown;
}

/** Undefined while the changes are in place. */
let hidden: readonly Hidden[] | undefined;
let isDisturbed = false;

/** Whether a repetition has lost any of its changes since `beginRun`. */
export const wasRunDisturbed = (): boolean => isDisturbed;

export const areChangesHidden = (): boolean => hidden !== undefined;

export function beginRun(): void {
  isDisturbed = false;
}

function placeOf(log: Log, { accessor, key }: Change): Accessor | undefined {
  if (accessor !== undefined || key === undefined || isShared(log)) return accessor;
  const { target } = log;
  if (!Object.getOwnPropertyDescriptor(target, key)?.writable) return undefined;
  return { get: () => Reflect.get(target, key), set: (value) => Reflect.set(target, key, value) };
}

function hide(log: Log): readonly Hidden[] {
  const changes = changesToUndo(log);
  const returning = changes.flatMap((change) => {
    const place = placeOf(log, change);
    return place === undefined ? [] : { log, change, place, value: place.get() };
  });
  if (isShared(log)) {
    if (returning.length < changes.length) isDisturbed = true;
    const failure = undoChangesOf(log);
    if (failure) noteFailure(failure);
    log.changes = returning.map(({ change }) => change);
    delete log.isChangedByOthers;
    delete log.isInSavedTree;
  } else for (const { change } of returning.toReversed()) change.undo(false);
  return returning;
}

/** Must be called before a worker goes on. */
export function hideChanges(): void {
  hidden ??= unnoted(() => [...due].flatMap(hide));
}

/** Must be called before a repetition goes on, and before a rollback. */
export function showChanges(): void {
  const all = hidden;
  if (all === undefined) return;
  hidden = undefined;
  unnoted(() => {
    const logs = new Set(all.map(({ log }) => log));
    // A worker's assignment removes the repetitions' assignments to that place from the log.
    const logged = new Set([...logs].flatMap(({ changes }) => changes));
    const intact = all.filter(({ change }) => logged.has(change));
    if (intact.length < all.length) isDisturbed = true;
    for (const { place, value } of intact) place.set(value);
  });
}
