/**
 * Rolls back the local variables of a worker that has taken a repetition's job. Nothing can reach
 * the variables of a waiting function. So their old values travel with the worker's waits, and a
 * breakpoint puts them back when the worker goes on after the race.
 */
import { isDeepStrictEqual, types } from 'node:util';
import { locationOf } from '../../../control/source-line.ts';
import { fileOf } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { isOld } from './age.ts';
import type { Accessor } from './assignments.ts';
import { isPlain, isPlainObject } from './collections.ts';
import { hasTakenJob, isWatchingHandOvers, wereWokenIdle } from './hand-over.ts';
import type { Lines, Local, LocalTarget } from './local-sites.ts';
import type { Site } from './scripts.ts';
import { changesOf, logOf } from './undo-log.ts';

/** A variable's value. The rollback reaches the contents of an old one. */
interface Snapshot {
  readonly value: unknown;
  readonly isOld: boolean;
  readonly hadJobs: boolean;
}

/** A variable in one call of its function. */
interface Saved {
  readonly local: Local;
  readonly file: string;
  /** The line at which the variable's loop begins. */
  readonly line: number;
  /** The wait that the call has left to take a job. It is undefined if the call is a new one. */
  readonly left: string | undefined;
  /** The value at the end of that wait, and the value when the worker had its first job. */
  readonly atWakeUp: Snapshot;
  atJob?: Snapshot | undefined;
  last: unknown;
  /** The line of the last statement that has run, counted from `line`. */
  lastLine: number;
  /** The value that must be put back, from the end of the race until that is done. */
  due?: Snapshot | undefined;
}

export type Locals = Map<Local, Saved>;
/** Returns the stack's line for the code that waits, or undefined if that is not watched. */
type Place = () => string | undefined;

/** The variables of the code that is running, and the wait that this code has left. */
let running: Locals | undefined;
let leftPlace: Place | undefined;
/** The variables that have been saved in this race, and those that were used with a job. */
let live = new WeakSet<Saved>();
const used = new Set<Saved>();

/** Whether the variable's function waits in these lines, if a wait of its task is at this place. */
function isWithin(place: Place, saved: Saved, [first, last]: Lines): boolean {
  const frame = saved.local.isCompiled ? undefined : (place() ?? '');
  if (frame !== undefined && fileOf(frame) !== saved.file) return false;
  const line = frame === undefined ? saved.lastLine : locationOf(frame)!.line - saved.line;
  return first <= line && line <= last;
}

/** A function that the worker calls inherits the variables, but they are not its own. */
const ownAt = (place: Place, locals: Locals | undefined): readonly Saved[] =>
  [...(locals?.values() ?? [])].filter((one) => isWithin(place, one, one.local.lines));

const byLocal = (all: readonly Saved[]): Locals | undefined =>
  all.length > 0 ? new Map(all.map((one) => [one.local, one])) : undefined;

const hasDue = (): boolean => [...(running?.values() ?? [])].some(({ due }) => due);

/** Must be called when a wait ends. Returns whether the breakpoints must be active. */
export function enterCode(place: Place, locals: Locals | undefined): boolean {
  leftPlace = place;
  running = locals && byLocal(ownAt(place, locals).filter((one) => one.due ?? live.has(one)));
  return running !== undefined && hasDue();
}

export function leaveCode(): void {
  leftPlace = running = undefined;
}

/** The variables that a new wait must keep. */
export const localsOfWait = (): Locals | undefined =>
  running && (hasTakenJob() || hasDue()) ? running : undefined;

function itemsOf(value: unknown): readonly unknown[] | undefined {
  if (types.isMap(value) || types.isSet(value)) return [...value.values()];
  const isRecord = typeof value === 'object' && value !== null && isPlainObject(value);
  return isRecord || Array.isArray(value) ? Object.values(value) : undefined;
}

const isAwaited = (value: unknown): boolean =>
  typeof value === 'function' || types.isPromise(value);

/** False for a worker's signal, its timer and its list of running tasks, which must stay. */
const isData = (value: unknown): boolean =>
  itemsOf(value)?.every((item) => !isAwaited(item)) ?? isPlain(value);

const mayHoldJob = (value: unknown): boolean =>
  itemsOf(value)?.some((item) => !isAwaited(item)) ?? (Boolean(value) && isPlain(value));

const snapshotOf = (value: unknown): Snapshot => ({
  value,
  isOld: Object(value) !== value || isOld(value as object),
  hadJobs: mayHoldJob(value),
});

function begin(site: Site, { local, line }: LocalTarget, value: unknown): Saved {
  const call = {
    local,
    file: site.file,
    line: site.location.lineNumber + 1 - (line ?? 0),
    left: undefined,
    atWakeUp: snapshotOf(value),
    last: value,
    lastLine: 0,
  };
  const hasWaited = line !== undefined && leftPlace && isWithin(leftPlace, call, local.lines);
  const saved = hasWaited ? { ...call, left: leftPlace!() ?? '' } : call;
  live.add(saved);
  running ??= new Map();
  running.set(local, saved);
  return saved;
}

/** Must be called before each statement at which the variable may be put back. */
export function noteLocal(site: Site, target: LocalTarget, { get, set }: Accessor): void {
  if (isRepeating()) return;
  const { local, line, mayTake } = target;
  const earlier = running?.get(local);
  if (earlier?.due && line !== undefined && isData(get())) set(earlier.due.value);
  if (earlier?.due) earlier.due = undefined;
  if (!isWatchingHandOvers()) return;
  const value = line === undefined ? undefined : get();
  const saved = earlier && live.has(earlier) ? earlier : begin(site, target, value);
  if (line === undefined) return;
  // A batch that is dropped before it has got a repetition's job belongs to a job of the suite.
  const isDropped = saved.atJob?.hadJobs && saved.atJob.value === saved.last && !mayHoldJob(value);
  if (isDropped && changesOf(saved.last).length === 0) saved.atJob = undefined;
  if (Array.isArray(saved.last) && saved.last !== value) logOf(saved.last).isReplaced = true;
  saved.last = value;
  saved.lastLine = line;
  if (hasTakenJob()) {
    saved.atJob ??= snapshotOf(value);
    used.add(saved);
  } else saved.atJob = mayTake ? snapshotOf(value) : undefined;
}

/**
 * The value to put back. A worker that has left another wait may have ended a job of the suite
 * before it took one of a repetition.
 */
function beforeJobs({ local, left, atWakeUp, atJob }: Saved, place: Place): Snapshot | undefined {
  const wasIdle = local.isCompiled ? wereWokenIdle() : left === place();
  return wasIdle || left === undefined ? atWakeUp : atJob;
}

/** Decides what becomes of a variable whose function waits at this place when the race ends. */
function fateOf(saved: Saved, before: Snapshot, place: Place): 'due' | 'unchanged' | 'lost' {
  const { local, last } = saved;
  const uses = local.waits.flatMap(([lines, use]) => (isWithin(place, saved, lines) ? use : []));
  if (uses.includes('updates')) return 'lost';
  if (uses.includes('overwrites')) return 'unchanged';
  const isIntact = before.isOld || !mayHoldJob(before.value);
  const isPlainData = isPlain(itemsOf(before.value) ?? before.value);
  if (!local.isConstant && uses.length === 0 && isIntact && isPlainData) return 'due';
  if (isIntact && Object.is(before.value, last)) return 'unchanged';
  return (before.hadJobs && mayHoldJob(before.value)) || mayHoldJob(last) ? 'lost' : 'unchanged';
}

/**
 * A call that has begun in the race gets the old value of the call that it has replaced. So does a
 * generator, which looks like a new call after each `yield`. Returns undefined if several calls
 * with different values have ended.
 */
function originOf(saved: Saved, ended: Set<Saved>): Saved | undefined {
  if (saved.left !== undefined) return saved;
  const earlier = [...ended].filter(
    ({ local, left }) => local === saved.local && left !== undefined,
  );
  const [origin = saved] = earlier;
  ended.delete(origin);
  const isAlike = (one: Saved): boolean =>
    isDeepStrictEqual(one.atWakeUp.value, origin.atWakeUp.value);
  return earlier.every(isAlike) ? origin : undefined;
}

interface Waiting {
  readonly place: Place;
  readonly locals: Locals | undefined;
  holdsJob?: true;
}

/** Must be called after the last rollback of a race, with the waits of the workers. */
export function settleLocals(waits: Iterable<Waiting>): void {
  const waiting = new Map<Saved, Waiting[]>();
  for (const wait of waits)
    for (const saved of ownAt(wait.place, wait.locals))
      waiting.set(saved, [...(waiting.get(saved) ?? []), wait]);
  const ended = new Set([...used].filter((one) => !waiting.has(one)));
  for (const [saved, own] of waiting) {
    // Nothing tells whether a compiled function that was called in the race has returned.
    if (saved.due || (saved.local.isCompiled && saved.left === undefined)) continue;
    const { place } = own.at(-1)!;
    const origin = originOf(saved, ended);
    const before = origin && beforeJobs(origin, place);
    const fate = origin ? before && fateOf(saved, before, place) : 'lost';
    if (fate === 'due') saved.due = before;
    if (fate === 'lost') for (const wait of own) wait.holdsJob = true;
  }
  used.clear();
  live = new WeakSet();
}
