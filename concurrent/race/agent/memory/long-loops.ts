/**
 * Watching a statement is slow, so a long loop needs limits. A statement of the application may go
 * on to change any object. So past a first limit it is still watched, but the race ends with that
 * run. Only past a second limit is it left alone, and the rollback then fails.
 *
 * Packages, and loops over bytes, often compute for much longer, as a hash function does. Such a
 * statement is left alone early, and the objects that it has changed until then are saved whole.
 */
import { fileOf, isInApplicationFile, sourceOfFrame } from '../source-lines.ts';
import { noteAssignment } from './assignments.ts';
import { packageOf } from './packages.ts';
import { logOf, noteFailure, noteLongLoop } from './undo-log.ts';

/** A hit takes a few tenths of a millisecond. */
const racedHitsMax = 10_000;
const watchedHitsMax = 100_000;
/**
 * A package may have dozens of long loops. In the first repetition it is not yet known which
 * objects outlive a request, so more is watched.
 */
const computingHitsMax = { first: 1000, later: 200 };

/** Describes a statement that has passed `racedHitsMax` since the last `takeLongLoop`. */
let longLoop: string | undefined;

export function takeLongLoop(): string | undefined {
  const description = longLoop;
  longLoop = undefined;
  return description;
}

/** The hits of one statement in one repetition. */
export class Hits {
  readonly #frame: string;
  #computingMax: number;
  readonly #objects = new Set<unknown>();
  #count = 0;
  /** The last object that was new to the statement, if it came in the second half of the hits. */
  #lateObject: unknown;

  constructor(frame: string, isFirst: boolean) {
    this.#frame = frame;
    this.#computingMax = computingHitsMax[isFirst ? 'first' : 'later'];
  }

  addObject(object: unknown): void {
    if (this.#objects.has(object)) return;
    this.#objects.add(object);
    if (logOf(Object(object)).isChangedTwice) this.#computingMax++;
    if (this.#count > this.#computingMax / 2) this.#lateObject = object;
  }

  /** Returns true at the hit from which the statement is to be left alone. */
  count(): boolean {
    if (++this.#count === this.#computingMax && this.#mayBeComputing) {
      for (const object of this.#objects) noteAssignment([object, undefined]);
      noteLongLoop(this.#lateObject, this.#file);
      return true;
    }
    if (this.#count === racedHitsMax + 1) longLoop = this.#describe(racedHitsMax);
    if (this.#count <= watchedHitsMax) return false;
    noteFailure(this.#describe(watchedHitsMax));
    return true;
  }

  #describe(limit: number): string {
    const { file, line } = sourceOfFrame(this.#frame);
    return `the statement at ${file}:${line} runs more than ${limit} times`;
  }

  /** A bundle's source map tells its packages from the application. */
  get #file(): string {
    return isInApplicationFile(this.#frame) ? sourceOfFrame(this.#frame).file : fileOf(this.#frame);
  }

  get #mayBeComputing(): boolean {
    const hasOnlyBytes = this.#objects.size > 0 && [...this.#objects].every(ArrayBuffer.isView);
    return hasOnlyBytes || packageOf(this.#file) !== undefined;
  }
}
