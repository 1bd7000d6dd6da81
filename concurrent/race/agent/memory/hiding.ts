/**
 * Hides the repetitions' changes from a worker that wakes in the middle of a run. The changes of
 * shared objects are undone for good, which disturbs the run. But nothing tells a shared variable
 * from one in which a request keeps its own connection. So a variable gets its value again before
 * the repetition goes on, unless the worker has assigned to it.
 */
import {
  type Change,
  changesToUndo,
  due,
  type Log,
  noteFailure,
  undoChangesOf,
  unnoted,
} from './undo-log.ts';

/** An assignment to a variable, which is undone while a worker runs. */
interface Hidden {
  readonly log: Log;
  readonly change: Change;
  readonly repetitionsValue: unknown;
  readonly workersValue: unknown;
}

let hidden: readonly Hidden[] = [];
let isDisturbed = false;

/** Whether a repetition has lost any of its changes since `beginRun`. */
export const wasRunDisturbed = (): boolean => isDisturbed;

export function beginRun(): void {
  isDisturbed = false;
}

const valueAt = ({ accessor }: Change): unknown => accessor!.get();

function hide(log: Log): readonly Hidden[] {
  const changes = changesToUndo(log);
  const ofVariables = changes.filter(({ accessor }) => accessor !== undefined);
  const values = ofVariables.map(valueAt);
  if (ofVariables.length < changes.length) isDisturbed = true;
  const failure = undoChangesOf(log);
  if (failure) noteFailure(failure);
  log.changes = [];
  delete log.isChangedByOthers;
  delete log.isInSavedTree;
  return ofVariables.map((change, at) => ({
    log,
    change,
    repetitionsValue: values[at],
    workersValue: valueAt(change),
  }));
}

/** Must be called before a worker goes on. A repetition keeps the objects that it has made. */
export function hideChanges(): void {
  unnoted(() => {
    const shared = [...due].filter((log) => log.isChangedTwice ?? log.isOld);
    hidden = hidden.concat(shared.filter(({ changes }) => changes.length > 0).flatMap(hide));
  });
}

/** Must be called before a repetition goes on, and before a rollback. */
export function showChanges(): void {
  if (hidden.length === 0) return;
  unnoted(() => {
    const intact = hidden.filter((one) => Object.is(valueAt(one.change), one.workersValue));
    if (intact.length < hidden.length) isDisturbed = true;
    hidden = [];
    for (const { log, change, repetitionsValue } of intact) {
      change.accessor!.set(repetitionsValue);
      log.changes.push(change);
    }
  });
}
