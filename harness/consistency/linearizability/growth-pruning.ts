/**
 * Prunes the search for objects that only grow (`growth` in history.ts). An open read whose output
 * the current state excludes can take effect only after an operation that resets the object, and
 * only operations invoked before the read returned qualify. Without this pruning the search would
 * try every order of the open operations.
 */
import type { Growth, History } from '../history.ts';
import type { Configuration } from './configuration.ts';
import type { Steps } from './steps.ts';
import type { Timeline } from './timeline.ts';

interface Subject {
  readonly history: History;
  readonly line: Timeline;
  readonly growth: Growth<unknown, unknown, unknown>;
  readonly steps: Steps;
}

export class GrowthPruning {
  readonly #line: Timeline;
  readonly #steps: Steps;
  /** Prefix counts of the operations that reset the object. */
  readonly #resetsBefore: Int32Array;
  /** 1 for operations that reset the object. */
  readonly #resets: Uint8Array;

  constructor({ history, line, growth, steps }: Subject) {
    this.#line = line;
    this.#steps = steps;
    this.#resets = Uint8Array.from(line.source, (index) =>
      growth.resets(history[index]!.input) ? 1 : 0,
    );
    this.#resetsBefore = new Int32Array(line.source.length + 1);
    for (let op = 0; op < line.source.length; op++)
      this.#resetsBefore[op + 1] = this.#resetsBefore[op]! + this.#resets[op]!;
  }

  /**
   * An upper bound on the last stop that can be reached from this configuration. `rank` gives each
   * operation's stop. Optional operations need not happen, so they never block.
   */
  reach(at: Configuration, rank: Int32Array): number {
    let reach = Number.POSITIVE_INFINITY;
    for (let op = at.next[at.end]!; op !== at.end; op = at.next[op]!) {
      if (this.#steps.isRead[op] === 0 || this.#line.optional[op] === 1) continue;
      const stop = rank[op]!;
      if (stop >= reach || stop === at.stop || !this.#steps.isLost(op, at.state)) continue;
      if (!this.#canReset(at, this.#line.calledBefore[stop]!)) reach = stop;
    }
    return reach === Number.POSITIVE_INFINITY ? at.stop : reach;
  }

  /**
   * Whether one of the first `called` operations resets the object and has not yet taken effect.
   */
  #canReset(at: Configuration, called: number): boolean {
    if (this.#resetsBefore[called] === this.#resetsBefore[0]) return false;
    // Only open and indeterminate operations need checking: all other invoked ones returned before
    // this stop.
    for (let op = at.next[at.end]!; op !== at.end; op = at.next[op]!)
      if (this.#resets[op] === 1) return true;
    const toCome = this.#resetsBefore[called]! - this.#resetsBefore[at.called]!;
    return toCome > 0 || this.#unknownCanReset(at);
  }

  #unknownCanReset(at: Configuration): boolean {
    return at.unknowns.candidates(at.called).some((op) => this.#resets[op] === 1);
  }
}
