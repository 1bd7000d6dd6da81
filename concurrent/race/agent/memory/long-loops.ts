/**
 * Watching a statement is slow, so one that runs in a long loop is left alone for the rest of the
 * repetition. The objects that it has changed until then are saved whole.
 */
import { noteAssignment } from './assignments.ts';
import { packageOf } from './packages.ts';
import { noteLongLoop } from './undo-log.ts';

/** A hit takes about 0.1 ms. A package may have dozens of long loops, as a hash function has. */
const hitsMax = { application: 1000, package: 200 };

/** The hits of one statement in one repetition. */
export class Hits {
  readonly #file: string;
  readonly #countMax: number;
  readonly #objects = new Set<unknown>();
  #count = 0;
  /** The last object that was new to the statement, if it came in the second half of the hits. */
  #lateObject: unknown;

  constructor(file: string) {
    this.#file = file;
    this.#countMax = hitsMax[packageOf(file) === undefined ? 'application' : 'package'];
  }

  addObject(object: unknown): void {
    if (!this.#objects.has(object) && this.#count > this.#countMax / 2) this.#lateObject = object;
    this.#objects.add(object);
  }

  /** Returns true at the hit from which the statement is to be left alone. */
  count(): boolean {
    if (++this.#count !== this.#countMax) return false;
    for (const object of this.#objects) noteAssignment([object, undefined]);
    noteLongLoop(this.#lateObject, this.#file);
    return true;
  }
}
