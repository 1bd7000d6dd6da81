/**
 * Watching a statement is slow, so one that runs in a long loop is left alone for the rest of the
 * repetition. The objects that it has changed until then are saved whole.
 */
import { noteAssignment } from './assignments.ts';
import { packageOf } from './packages.ts';
import { logOf, noteLongLoop } from './undo-log.ts';

/**
 * A hit takes about 0.1 ms, and a package may have dozens of long loops, as a hash function has. In
 * the first repetition it is not yet known which objects outlive a request, so more is watched.
 */
const hitsMax = {
  application: { first: 10_000, later: 1000 },
  package: { first: 1000, later: 200 },
};

/** The hits of one statement in one repetition. */
export class Hits {
  readonly #file: string;
  #countMax: number;
  readonly #objects = new Set<unknown>();
  #count = 0;
  /** The last object that was new to the statement, if it came in the second half of the hits. */
  #lateObject: unknown;

  constructor(file: string, isFirst: boolean) {
    this.#file = file;
    const { first, later } = hitsMax[packageOf(file) === undefined ? 'application' : 'package'];
    this.#countMax = isFirst ? first : later;
  }

  addObject(object: unknown): void {
    if (this.#objects.has(object)) return;
    this.#objects.add(object);
    if (logOf(Object(object)).isChangedTwice) this.#countMax++;
    if (this.#count > this.#countMax / 2) this.#lateObject = object;
  }

  /** Returns true at the hit from which the statement is to be left alone. */
  count(): boolean {
    if (++this.#count !== this.#countMax) return false;
    for (const object of this.#objects) noteAssignment([object, undefined]);
    noteLongLoop(this.#lateObject, this.#file);
    return true;
  }
}
