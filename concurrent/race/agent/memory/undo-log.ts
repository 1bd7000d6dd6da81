/**
 * The changes that repetitions have made to each object, and the rules for which of them are
 * undone. An object that a repetition has built must stay whole, because a package may keep it in a
 * cache. So most changes of an object are undone only if it is *shared*: known to outlive a
 * request, as it does if it is older than the run, or if two repetitions change it.
 */
import type { Work } from '../work.ts';
import { isOld } from './age.ts';
import type { Owner } from './watched-code.ts';

/** A variable or a private field, which only the application's own code can reach. */
export interface Accessor {
  get(): unknown;
  set(value: unknown): void;
}

export interface Change {
  /** An assignment, or a method that adds to a collection or takes from it. */
  readonly kind: 'assign' | 'add' | 'take';
  /** What is assigned. It is undefined if any property may be. */
  readonly key?: PropertyKey | undefined;
  /** The values that a method adds or takes. */
  readonly items?: readonly unknown[];
  readonly accessor?: Accessor | undefined;
  readonly undo: (isShared: boolean) => void;
}

export interface Log {
  readonly target: object;
  changes: Change[];
  /** The first repetition that has changed the object. */
  firstWork?: Work;
  /** Whether another repetition has changed it too. */
  isChangedTwice?: true;
  /** Whether it was there before the run in which it was first changed. */
  readonly isOld: boolean;
  /** Whether it is reached through `this` or an outer variable, which a request seldom makes. */
  isOuter?: true;
  /** Whether it has been saved whole, with all that it leads to. */
  isInSavedTree?: true;
  /** Whether it is a collection that other code has changed after a repetition. */
  isChangedByOthers?: true;
  /** The file of a long loop that has probably changed more objects like this one, unwatched. */
  longLoop?: string;
  /** Whose code changes the object. Only a collection's methods can be called by other code. */
  owner?: Owner;
  /** The keys that the database's packages have changed too. `undefined` stands for all. */
  keysOfDatabase?: Set<unknown>;
  /** Whether a repetition has put a connection to the database into it or taken one out. */
  hasConnections?: true;
}

let logs = new WeakMap<object, Log>();
/** The logs that have an owner whose changes can be undone. */
export const due = new Set<Log>();
let isNoting = false;
let isOn = false;
/** Why some changes have not been logged. */
let gap: string | undefined;

/** Whether changes are logged, as they are during a race and while a late repetition runs. */
export const isLogging = (): boolean => isOn;

export function setLogging(value: boolean): void {
  isOn = value;
}

/** Runs an action of the agent, whose own changes are not logged. */
export function unnoted<T>(action: () => T): T {
  const wasNoting = isNoting;
  isNoting = true;
  try {
    return action();
  } finally {
    isNoting = wasNoting;
  }
}

/** Runs the action, unless it is called by another one, which uses the watched methods too. */
export function noting(action: () => void): void {
  if (!isNoting) unnoted(action);
}

/** What repetitions have done to a value. */
const changesOf = (value: unknown): readonly Change[] => logs.get(value as object)?.changes ?? [];

export function logOf(target: object): Log {
  if (!logs.has(target)) logs.set(target, { target, changes: [], isOld: isOld(target) });
  return logs.get(target)!;
}

export function noteChange(log: Log, work: Work, change: Change | undefined): void {
  log.firstWork ??= work;
  if (work !== log.firstWork) log.isChangedTwice = true;
  if (change !== undefined) log.changes.push(change);
}

/** Keeps the object, or one key, from being put back to a state from the middle of a query. */
export function leaveToDatabase(object: object, key: unknown): void {
  const log = logOf(object);
  log.keysOfDatabase = (log.keysOfDatabase ?? new Set()).add(key);
}

export function noteLongLoop(object: unknown, file: string): void {
  const log = logs.get(object as object);
  if (log !== undefined) log.longLoop = file;
}

export function noteFailure(reason: string): void {
  gap ??= reason;
}

export function setOwner(log: Log, owner: Owner): void {
  log.owner = owner;
  if (owner !== 'other') due.add(log);
}

/** Keeps a later undo from overwriting what other code is about to assign. */
export function noteOthersAssignment(
  target: object,
  key: PropertyKey | undefined,
  isSamePlace: (change: Change) => boolean = () => true,
): void {
  const log = logs.get(target);
  const mayOverwrite = (change: Change): boolean =>
    change.kind === 'assign' &&
    (key === undefined || (change.key ?? key) === key) &&
    isSamePlace(change);
  if (log !== undefined) log.changes = log.changes.filter((change) => !mayOverwrite(change));
}

export function noteOthersCall(collection: object): void {
  if (changesOf(collection).length > 0) logOf(collection).isChangedByOthers = true;
  noteOthersAssignment(collection, 'length');
}

/** A package that is not watched may fill a cache at any time, so there the age is no sign. */
export const isShared = ({ isChangedTwice, isOld, isOuter, owner }: Log): boolean =>
  isChangedTwice ?? isOuter ?? (isOld && owner !== 'package');

export function changesToUndo(log: Log): readonly Change[] {
  const { owner, hasConnections, keysOfDatabase } = log;
  if (keysOfDatabase?.has(undefined)) return [];
  const changes = log.changes.filter(({ key }) => !keysOfDatabase?.has(key));
  const isTakenFrom = changes.some(({ kind }) => kind === 'take');
  // A pool would lose its new connections, and a package may count what it takes.
  const isPool = isTakenFrom && (hasConnections || owner === 'package');
  if (!isShared(log) || isPool) return changes.filter(({ kind }) => kind === 'assign');
  // What was taken may have been added during the race, and be done, as a waiter for a lock is.
  return log.isChangedByOthers ? changes.filter(({ kind }) => kind !== 'take') : changes;
}

/** Returns why the object is not as it was, or undefined if it is. */
export function undoChangesOf(log: Log): string | undefined {
  let failure = log.longLoop && `a loop in ${log.longLoop} changes too many objects`;
  for (const { undo } of changesToUndo(log).toReversed())
    try {
      undo(isShared(log));
    } catch {
      failure ??= 'an object refuses its old value';
    }
  // An object of one request, such as a response that has been sent, need not be as it was.
  return log.isChangedTwice && failure;
}

/**
 * Undoes the changes of each object, the newest first, and empties the logs. Returns why some
 * memory is not as it was, or undefined if all is.
 */
export function undoChanges(): string | undefined {
  const failure = unnoted(() => [...due].map(undoChangesOf).find(Boolean)) ?? gap;
  gap = undefined;
  due.clear();
  logs = new WeakMap();
  return failure;
}
