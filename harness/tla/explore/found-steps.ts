/**
 * Records the state graph's edges during the search, so that liveness checking need not generate
 * them again.
 */
import { IntList } from './state-table.ts';

/** Edges out of node n are those from starts[n] up to starts[n + 1]. */
export interface Digraph {
  readonly starts: Int32Array;
  readonly targets: Int32Array;
}

/**
 * Each state's first edge is a self-loop, because every behaviour may stutter. There are no
 * parallel edges.
 */
export class FoundSteps {
  readonly starts = new IntList();
  readonly targets = new IntList();
  /**
   * The last state that has an edge to this one: many actions may lead from one state to another.
   */
  private seenFrom = new Int32Array(1 << 12).fill(-1);
  private state = -1;

  /** Starts the edges of the next state. */
  begin(): void {
    this.skip();
    this.add(this.state);
  }

  /** Leaves the next state without edges, because it was not expanded. */
  skip(): void {
    this.state++;
    this.starts.push(this.targets.size);
  }

  add(target: number): void {
    while (target >= this.seenFrom.length) this.grow();
    if (this.seenFrom[target] === this.state) return;
    this.seenFrom[target] = this.state;
    this.targets.push(target);
  }

  get size(): number {
    return this.targets.size;
  }

  get bytes(): number {
    return this.starts.bytes + this.targets.bytes + this.seenFrom.length * 4;
  }

  /**
   * The graph of the first `size` states, which must have been expanded. Edges to other states are
   * omitted.
   */
  digraph(size = this.starts.size): Digraph {
    const startOf = (state: number): number =>
      state < this.starts.size ? this.starts.at(state) : this.targets.size;
    const starts = new Int32Array(size + 1);
    const targets = new Int32Array(startOf(size));
    let kept = 0;
    for (let state = 0, edge = 0; state < size; state++) {
      for (const end = startOf(state + 1); edge < end; edge++)
        if (this.targets.at(edge) < size) targets[kept++] = this.targets.at(edge);
      starts[state + 1] = kept;
    }
    return { starts, targets: targets.subarray(0, kept) };
  }

  private grow(): void {
    const grown = new Int32Array(this.seenFrom.length * 2).fill(-1);
    grown.set(this.seenFrom);
    this.seenFrom = grown;
  }
}
