/**
 * Converts a duration on the nodes' clocks to true time. The tolerance comes from the faults that
 * the run has had so far, so it is zero in a run without them, and never more than the scope's
 * bounds imply.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import type { TimedStep } from './timed-property.ts';

interface Faults {
  slowest: number;
  fastest: number;
  offsetMin: number;
  offsetMax: number;
  pausedUntil: number;
}

/** Guards `Math.ceil` and `Math.floor` against the rounding error of a division. */
const epsilon = 1e-9;

export class Tolerance {
  readonly #faults = new Map<NodeId, Faults>();
  readonly #countsJumps: boolean;

  /** `drift` is a bound on drift that the driver does not report as steps. */
  constructor(nodes: Iterable<NodeId>, countsJumps: boolean, drift = 0) {
    this.#countsJumps = countsJumps;
    const rates = { slowest: 1 - drift, fastest: 1 + drift };
    for (const node of nodes)
      this.#faults.set(node, { ...rates, offsetMin: 0, offsetMax: 0, pausedUntil: 0 });
  }

  /** Notes a drift, a jump or a pause. Returns false for any other step. */
  note({ node, event, at }: TimedStep): boolean {
    const faults = this.#faults.get(node);
    if (faults === undefined) return false;
    if (event.type === 'drift') {
      faults.slowest = Math.min(faults.slowest, event.rate);
      faults.fastest = Math.max(faults.fastest, event.rate);
    } else if (event.type === 'jump') {
      faults.offsetMin = Math.min(faults.offsetMin, event.offset);
      faults.offsetMax = Math.max(faults.offsetMax, event.offset);
    } else if (event.type === 'pause') faults.pausedUntil = at + event.ticks;
    else return false;
    return true;
  }

  /**
   * The most true time that `ticks` can take on this node's clock, or on any clock if `node` is
   * undefined.
   */
  longest(ticks: number, node: NodeId | undefined): number {
    const all = this.#of(node);
    const slowest = Math.min(1, ...all.map((faults) => faults.slowest));
    return Math.ceil((ticks + this.#slack(all)) / slowest - epsilon);
  }

  /** The least true time, likewise. */
  shortest(ticks: number, node: NodeId | undefined): number {
    const all = this.#of(node);
    const fastest = Math.max(1, ...all.map((faults) => faults.fastest));
    return Math.floor((ticks - this.#slack(all)) / fastest + epsilon);
  }

  /** What is left at `now` of the pauses that have begun. */
  pauseLeft(now: number, node: NodeId | undefined): number {
    return Math.max(0, ...this.#of(node).map(({ pausedUntil }) => pausedUntil - now));
  }

  #of(node: NodeId | undefined): readonly Faults[] {
    if (node === undefined) return [...this.#faults.values()];
    const faults = this.#faults.get(node);
    return faults === undefined ? [] : [faults];
  }

  /**
   * A drifting clock is read in whole ticks, which costs up to one. A wall clock is off by the span
   * of its jumps.
   */
  #slack(all: readonly Faults[]): number {
    const rounding = all.filter(({ slowest, fastest }) => slowest !== fastest).length;
    if (!this.#countsJumps || all.length === 0) return rounding;
    const ahead = Math.max(...all.map(({ offsetMax }) => offsetMax));
    return rounding + ahead - Math.min(...all.map(({ offsetMin }) => offsetMin));
  }
}
