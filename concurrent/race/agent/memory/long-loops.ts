/**
 * Watching a statement is slow, so one that runs in a long loop is left alone, and the objects that
 * it has changed until then are saved whole. But it may be part of a helper that is later called
 * for another object. So it is watched again as soon as the application *moves on*: reaches a
 * statement that it has not reached since the loop was found. To see that, the application's
 * calls and returns near the loop get breakpoints too. Each is removed at its first hit.
 */
import { locationOf } from '../../../control/source-line.ts';
import { callerFrames, fileOf, isInApplicationFile } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { noteAssignment } from './assignments.ts';
import type { Site } from './scripts.ts';
import { logOf, noteLongLoop } from './undo-log.ts';

/**
 * A hit takes about 0.3 ms, and a package may have dozens of long loops, as a hash function has. In
 * the first repetition it is not yet known which objects outlive a request, so more is watched.
 */
const hitsMax = {
  application: { first: 10_000, later: 1000 },
  package: { first: 1000, later: 200 },
};
const hitsMaxOf = ({ isOwn }: Site): { first: number; later: number } =>
  hitsMax[isOwn ? 'application' : 'package'];
/** The hits in a row that find nothing new, after which a known loop is left alone again. */
const idleHitsMax = 20;
/** The repetitions in which a long loop is watched. Two show which objects are shared. */
const repetitionsMax = 2;
/** The calls that get a breakpoint for one loop. Setting one takes as long as a hit. */
const callsMax = 1000;

/** The hits of one statement in one repetition. */
class Hits {
  readonly #site: Site;
  readonly #objects = new Set<unknown>();
  #countMax: number;
  #count = 0;
  /** After `restart`: the hits since then, or since the last old object that was new to it. */
  #idleCount: number | undefined;
  /** The last object that was new to the statement, if it came in the second half of the hits. */
  #lateObject: unknown;

  constructor(site: Site, isFirst: boolean) {
    this.#site = site;
    this.#countMax = hitsMaxOf(site)[isFirst ? 'first' : 'later'];
  }

  get isPastHalf(): boolean {
    return this.#count > this.#countMax / 2;
  }

  /** Counts anew, but only for as long as the statement reaches further old objects. */
  restart(): void {
    this.#countMax = hitsMaxOf(this.#site).later;
    this.#count = 0;
    this.#idleCount = 0;
    this.#lateObject = undefined;
  }

  addObject(object: unknown): void {
    if (this.#objects.has(object)) return;
    this.#objects.add(object);
    const { isChangedTwice, isOld } = logOf(Object(object));
    if (isChangedTwice) this.#countMax++;
    if (isOld) this.#idleCount &&= 0;
    if (this.isPastHalf) this.#lateObject = object;
  }

  /** Returns true at the hit from which the statement is to be left alone. */
  count(): boolean {
    const isIdle = this.#idleCount !== undefined && ++this.#idleCount > idleHitsMax;
    if (++this.#count < this.#countMax && !isIdle) return false;
    for (const object of this.#objects) noteAssignment([object, undefined]);
    if (!isIdle) noteLongLoop(this.#lateObject, this.#site.file);
    return true;
  }
}

/** The calls that are fewest lines away from a caller of the running statement. */
function nearestToCallers<Call extends { readonly site: Site }>(
  calls: readonly Call[],
): readonly Call[] {
  const linesByFile = new Map<string, readonly number[]>();
  for (const frame of callerFrames().filter(isInApplicationFile)) {
    const file = fileOf(frame);
    linesByFile.set(file, [...(linesByFile.get(file) ?? []), locationOf(frame)!.line]);
  }
  const distanceOf = ({ file, location }: Site): number =>
    Math.min(
      Number.MAX_SAFE_INTEGER,
      ...(linesByFile.get(file) ?? []).map((line) => Math.abs(line - location.lineNumber)),
    );
  return calls
    .map((call) => ({ call, distance: distanceOf(call.site) }))
    .sort((first, second) => first.distance - second.distance)
    .slice(0, callsMax)
    .map(({ call }) => call);
}

/** Both functions do nothing if the breakpoint is in that state already. */
interface Switches<Breakpoint> {
  arm(breakpoint: Breakpoint): void;
  remove(breakpoint: Breakpoint): void;
}

/** Decides when breakpoints are removed and set again. */
export class LongLoops<Breakpoint extends { readonly site: Site }> {
  readonly #switches: Switches<Breakpoint>;
  readonly #hits = new Map<Breakpoint, Hits>();
  readonly #everHit = new Set<Breakpoint>();
  /** The statements of long loops, each with the repetitions in which it has run often. */
  readonly #inLoops = new Map<Breakpoint, Set<number>>();
  /** The application's statements whose next hit does not mean that it has moved on. */
  readonly #reached = new Set<Breakpoint>();
  /** The breakpoints without targets, by place, so that the newest copy of a file counts. */
  readonly #calls = new Map<string, Breakpoint>();
  /** Those that have been set since `reset`. */
  readonly #watchedCalls = new Set<Breakpoint>();
  #repetition = 0;
  #hasNewLoop = false;

  constructor(switches: Switches<Breakpoint>) {
    this.#switches = switches;
  }

  addCall(breakpoint: Breakpoint): void {
    const { file, location } = breakpoint.site;
    this.#calls.set(`${file}:${location.lineNumber}:${location.columnNumber}`, breakpoint);
  }

  beginRepetition(): void {
    this.#repetition++;
    this.#hits.clear();
    for (const [breakpoint, { size }] of this.#inLoops)
      this.#switches[size < repetitionsMax ? 'arm' : 'remove'](breakpoint);
    if (this.#hasNewLoop) this.#forgetReached();
    this.#hasNewLoop = false;
  }

  /** Must be called with each object that the statement is about to change. */
  addObject(breakpoint: Breakpoint, object: unknown): void {
    this.#hitsOf(breakpoint).addObject(object);
    // A later repetition may change other keys unwatched.
    if (this.#inLoops.has(breakpoint) && isRepeating()) noteAssignment([object, undefined]);
  }

  /** Must be called at the end of each hit. */
  count(breakpoint: Breakpoint): void {
    const { isOwn, targets } = breakpoint.site;
    if (isOwn && !this.#reached.has(breakpoint)) this.#moveOnTo(breakpoint);
    if (targets.length === 0) return this.#switches.remove(breakpoint);
    const hits = this.#hitsOf(breakpoint);
    if (hits.count()) this.#leaveAlone(breakpoint);
    if (hits.isPastHalf) this.#inLoops.get(breakpoint)?.add(this.#repetition);
  }

  /** Watches every statement again, as if no repetition had run. */
  reset(): void {
    for (const breakpoint of this.#inLoops.keys()) this.#switches.arm(breakpoint);
    // V8 does not optimise a function that has a breakpoint.
    for (const call of this.#watchedCalls) this.#switches.remove(call);
    this.#inLoops.clear();
    this.#hits.clear();
    this.#everHit.clear();
    this.#watchedCalls.clear();
  }

  #hitsOf(breakpoint: Breakpoint): Hits {
    if (!this.#hits.has(breakpoint))
      this.#hits.set(breakpoint, new Hits(breakpoint.site, !this.#everHit.has(breakpoint)));
    this.#everHit.add(breakpoint);
    return this.#hits.get(breakpoint)!;
  }

  #leaveAlone(breakpoint: Breakpoint): void {
    this.#switches.remove(breakpoint);
    if (!this.#inLoops.has(breakpoint)) {
      this.#inLoops.set(breakpoint, new Set());
      this.#hasNewLoop = true;
      this.#forgetReached();
    }
    for (const call of nearestToCallers([...this.#calls.values()])) {
      this.#watchedCalls.add(call);
      if (!this.#reached.has(call)) this.#switches.arm(call);
    }
  }

  #moveOnTo(breakpoint: Breakpoint): void {
    this.#reached.add(breakpoint);
    for (const [inLoop, repetitions] of this.#inLoops) {
      // Until its loop has run, a statement that is being watched keeps its full limit.
      const isAhead = repetitions.size < repetitionsMax && !repetitions.has(this.#repetition);
      if (!isAhead) this.#hitsOf(inLoop).restart();
      this.#switches.arm(inLoop);
    }
  }

  #forgetReached(): void {
    this.#reached.clear();
    for (const call of this.#watchedCalls) this.#switches.arm(call);
  }
}
