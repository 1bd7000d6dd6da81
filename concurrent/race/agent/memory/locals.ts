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
import { hasTakenJob, hasWokenWorker } from './hand-over.ts';
import type { Lines, Local, LocalTarget } from './local-sites.ts';
import type { Site } from './scripts.ts';
import { logOf } from './undo-log.ts';

/** A variable in one call of its function. */
interface Saved {
  readonly local: Local;
  readonly file: string;
  /** The line at which the variable's loop begins. */
  readonly line: number;
  /** The value before the worker took a job. The rollback reaches the contents of an old one. */
  before: { readonly value: unknown; readonly isOld: boolean; readonly hadJobs: boolean };
  last: unknown;
  /** Whether the call was waiting before the worker took a job. */
  readonly wasWaiting: boolean;
  /** Whether the race has ended, so that the old value must be put back. */
  isDue?: true;
}

export type Locals = Map<Local, Saved>;
/** Returns the stack's line for the code that waits, or undefined if that is not watched. */
type Place = () => string | undefined;

/** The variables of the code that is running, and the wait that this code has left. */
let running: Locals | undefined;
let leftPlace: Place | undefined;
/** The variables that workers with a job have used in this race. */
const used = new Set<Saved>();

function isWithin(place: string | undefined, saved: Saved, [first, last]: Lines): boolean {
  if (place === undefined || fileOf(place) !== saved.file) return false;
  const line = locationOf(place)!.line - saved.line;
  return first <= line && line <= last;
}

/** A function that the worker calls inherits the variables, but they are not its own. */
function ownAt(place: Place, locals: Locals | undefined): readonly Saved[] {
  const frame = locals && place();
  return [...(locals?.values() ?? [])].filter((one) => isWithin(frame, one, one.local.lines));
}

const byLocal = (all: readonly Saved[]): Locals | undefined =>
  all.length > 0 ? new Map(all.map((one) => [one.local, one])) : undefined;

const hasDue = (): boolean => [...(running?.values() ?? [])].some(({ isDue }) => isDue);

/** Must be called when a wait ends. Returns whether the breakpoints must be active. */
export function enterCode(place: Place, locals: Locals | undefined): boolean {
  leftPlace = place;
  running = locals && byLocal(ownAt(place, locals));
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

/** A worker's signal, its timer or its list of running tasks must move on with it. */
const isData = (value: unknown): boolean =>
  itemsOf(value)?.every((item) => !isAwaited(item)) ?? isPlain(value);

const mayHoldJob = (value: unknown): boolean =>
  itemsOf(value)?.some((item) => !isAwaited(item)) ?? (Boolean(value) && isPlain(value));

/** Must be called before each statement at which the variable may be put back. */
export function noteLocal(site: Site, { local, line }: LocalTarget, { get, set }: Accessor): void {
  if (isRepeating()) return;
  const due = running?.get(local);
  if (due?.isDue) {
    if (isData(get())) set(due.before.value);
    running!.delete(local);
  }
  // A woken worker may count its jobs just before it takes them.
  if (!hasTakenJob() && !hasWokenWorker()) return;
  const value = get();
  running ??= new Map();
  if (!running.has(local)) {
    const isOlder = Object(value) !== value || isOld(value as object);
    const before = { value, isOld: isOlder, hadJobs: mayHoldJob(value) };
    const start = site.location.lineNumber + 1 - line;
    const saved = { local, file: site.file, line: start, before, last: value, wasWaiting: false };
    running.set(local, { ...saved, wasWaiting: isWithin(leftPlace?.(), saved, local.lines) });
  }
  const saved = running.get(local)!;
  if (Array.isArray(saved.last) && saved.last !== value) logOf(saved.last).isReplaced = true;
  saved.last = value;
  if (hasTakenJob()) used.add(saved);
}

/** Decides what becomes of a variable whose function waits at this place when the race ends. */
function fateOf(saved: Saved, place: string | undefined): 'due' | 'unchanged' | 'lost' {
  const { local, before, last } = saved;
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
 * A call that has begun in the race gets the old values of the call that it has replaced. So does
 * a generator, which looks like a new call after each `yield`. Returns false if that is ambiguous.
 */
function inherit(saved: Saved, ended: Set<Saved>): boolean {
  if (saved.wasWaiting) return true;
  const earlier = [...ended].filter(({ local, wasWaiting }) => local === saved.local && wasWaiting);
  if (earlier.length === 0) return true;
  ended.delete(earlier[0]!);
  saved.before = earlier[0]!.before;
  return earlier.every(({ before }) => isDeepStrictEqual(before.value, saved.before.value));
}

interface Waiting {
  readonly place: Place;
  locals?: Locals | undefined;
  holdsJob?: true;
}

/** Must be called after the last rollback of a race, with the waits of the workers. */
export function settleLocals(waits: Iterable<Waiting>): void {
  const own = [...waits].map((wait) => [wait, ownAt(wait.place, wait.locals)] as const);
  const waiting = new Set(own.flatMap(([, all]) => all));
  const ended = new Set([...used].filter((one) => !waiting.has(one)));
  const unclear = new Set([...waiting].filter((one) => !inherit(one, ended)));
  for (const [wait, all] of own) {
    const fates = all.map((one) => (unclear.has(one) ? 'lost' : fateOf(one, wait.place())));
    if (fates.includes('lost')) wait.holdsJob = true;
    const due = all.filter((_, at) => fates[at] === 'due');
    wait.locals = byLocal(due.map((one) => ({ ...one, isDue: true })));
  }
  used.clear();
}
