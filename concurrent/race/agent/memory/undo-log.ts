/**
 * The changes that repetitions have made to each object, and the rules for which of them are
 * undone. An object that a repetition has built must stay whole, because a package may keep it in a
 * cache. So most changes of an object are undone only if it is *shared*: known to outlive a
 * request, as it does if it is older than the run, or if two repetitions change it.
 */
import { types } from 'node:util';
import type { Work } from '../work.ts';
import { isOld } from './age.ts';
import { hasHandedOver, hasTakenJob, isSpentSignal } from './hand-over.ts';
import { isUsedResolver } from './resolvers.ts';
import type { Owner } from './watched-code.ts';

export interface Change {
  /** An assignment, or a method that adds to a collection or takes from it. */
  readonly kind: 'assign' | 'add' | 'take';
  /** What is assigned. It is undefined if any property may be. */
  readonly key?: PropertyKey | undefined;
  /** The value that a repetition replaces. */
  readonly before?: unknown;
  /** The values that a method adds or takes. */
  readonly items?: readonly unknown[];
  /** Reads the variable or private field that is assigned. */
  readonly get?: (() => unknown) | undefined;
  /** Whether a worker has made it, after it has taken a repetition's job. See hand-over.ts. */
  readonly isOfTaker?: true;
  /** False while that worker has yet to take its job, as it may never do. */
  readonly hasJob?: () => boolean;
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
  /** Whether it is a batch of jobs that a worker has replaced with another. */
  isReplaced?: true;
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
/** The collections that other code than a repetition has changed, each with its size before. */
let changedByOthers = new WeakMap<object, number>();
/** The logs that have an owner whose changes can be undone. */
const due = new Set<Log>();
let isNoting = false;
/** Why some changes have not been logged. */
let gap: string | undefined;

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

/** What repetitions have done to a value, and workers with their jobs. */
export const changesOf = (value: unknown): readonly Change[] =>
  logs.get(value as object)?.changes.filter(({ hasJob }) => hasJob?.() ?? true) ?? [];

export function logOf(target: object): Log {
  if (!logs.has(target)) logs.set(target, { target, changes: [], isOld: isOld(target) });
  return logs.get(target)!;
}

/** Logs a change with which a worker may have passed a repetition's job on. */
export function noteTakersChange(log: Log, change: Change): Change {
  log.changes.push({ ...change, isOfTaker: true });
  setOwner(log, 'watched');
  return log.changes.at(-1)!;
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
    !(change.isOfTaker && hasTakenJob()) &&
    (key === undefined || (change.key ?? key) === key) &&
    isSamePlace(change);
  if (log !== undefined) log.changes = log.changes.filter((change) => !mayOverwrite(change));
}

export function sizeOf(collection: object): number {
  if (Array.isArray(collection)) return collection.length;
  return types.isMap(collection) || types.isSet(collection) ? collection.size : 0;
}

/** By how many items a collection has grown since other code first changed it in this race. */
export const growthOf = (collection: object): number =>
  sizeOf(collection) - changedByOthers.get(collection)!;

export function noteOthersCall(collection: object): void {
  if (!changedByOthers.has(collection)) changedByOthers.set(collection, sizeOf(collection));
  noteOthersAssignment(collection, 'length');
}

/** A package that is not watched may fill a cache at any time, so there the age is no sign. */
export const isShared = ({ isChangedTwice, isOld, isOuter, owner }: Log): boolean =>
  isChangedTwice ?? isOuter ?? (isOld && owner !== 'package');

/**
 * The keys that held a signal with which a repetition has woken a worker, or its `resolve`. The
 * worker waits for the signal that has replaced it, and would spin on the old one.
 */
function keysOfSignals({ changes }: Log): ReadonlySet<unknown> {
  if (!hasHandedOver() || !changes.some(({ before }) => isSpentSignal(before))) return new Set();
  const isOfSignal = ({ before }: Change): boolean =>
    isSpentSignal(before) || isUsedResolver(before);
  return new Set(changes.filter(isOfSignal).map(({ key }) => key));
}

function changesToUndo(log: Log): readonly Change[] {
  const { target, owner, hasConnections, keysOfDatabase } = log;
  if (keysOfDatabase?.has(undefined)) return [];
  const kept = keysOfSignals(log);
  const changes = log.changes.filter(({ key }) => !keysOfDatabase?.has(key) && !kept.has(key));
  const isTakenFrom = changes.some(({ kind }) => kind === 'take');
  // A pool would lose its new connections, and a package may count what it takes.
  const isPool = isTakenFrom && (hasConnections || owner === 'package');
  if (!isShared(log) || isPool) return changes.filter(({ kind }) => kind === 'assign');
  // What was taken may have been added during the race, and be done, as a waiter for a lock is.
  return changedByOthers.has(target) ? changes.filter(({ kind }) => kind !== 'take') : changes;
}

/** Returns why the object is not as it was, or undefined if it is. */
function undoChangesOf(log: Log): string | undefined {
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
  changedByOthers = new WeakMap();
  return failure;
}
