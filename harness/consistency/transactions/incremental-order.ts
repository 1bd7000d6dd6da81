/**
 * A topological order that is maintained while edges are added and removed (Marchetti-Spaccamela,
 * Nanni and Rohnert 1996). An edge against the order moves only the nodes between its ends, so the
 * order stays close to the one it started from.
 */
import { Edges, type Graph, orderByIndex, pack, topologicalOrder } from './graph.ts';

interface AddedEdge {
  readonly from: number;
  readonly label: number;
}

const unlabelled = -1;

export class IncrementalOrder {
  /** The position of each node. */
  readonly position: Int32Array;
  /** Nodes and edges visited so far, for the caller's budget. */
  work = 0;
  readonly #nodeAt: Int32Array;
  readonly #fixedIncoming: Graph;
  readonly #addedIncoming: (AddedEdge[] | undefined)[];
  /** For each node: the last search that reached it, from which successor, and over which edge. */
  readonly #reachedIn: Int32Array;
  readonly #successor: Int32Array;
  readonly #label: Int32Array;
  #search = 0;

  /**
   * The order follows the `fixed` edges, and otherwise ascending `hints`. `undefined` if the edges
   * have a cycle.
   */
  static of(fixed: Edges, hints: Float64Array): IncrementalOrder | undefined {
    const nodes = hints.length;
    const byHint = [...hints.keys()].sort((a, b) => hints[a]! - hints[b]! || a - b);
    const rank = new Int32Array(nodes);
    for (const [at, node] of byHint.entries()) rank[node] = at;
    const ranked = new Edges(fixed.count + 1);
    const reversed = new Edges(fixed.count + 1);
    for (let e = 0; e < fixed.count; e++) {
      ranked.add(rank[fixed.from[e]!]!, rank[fixed.to[e]!]!, 1);
      reversed.add(fixed.to[e]!, fixed.from[e]!, 1);
    }
    const graph = pack(nodes, ranked);
    if (topologicalOrder(graph) === undefined) return undefined;
    const places = orderByIndex(graph);
    const position = rank.map((at) => places[at]!);
    return new IncrementalOrder(position, pack(nodes, reversed));
  }

  private constructor(position: Int32Array, fixedIncoming: Graph) {
    const nodes = position.length;
    this.position = position;
    this.#fixedIncoming = fixedIncoming;
    this.#addedIncoming = Array.from({ length: nodes });
    this.#nodeAt = new Int32Array(nodes);
    for (let node = 0; node < nodes; node++) this.#nodeAt[position[node]!] = node;
    this.#reachedIn = new Int32Array(nodes);
    this.#successor = new Int32Array(nodes);
    this.#label = new Int32Array(nodes);
  }

  /**
   * Adds the edge. If it would close a cycle, changes nothing and returns the labels of the added
   * edges on that cycle.
   */
  add(from: number, to: number, label: number): number[] | undefined {
    if (this.position[from]! > this.position[to]!) {
      if (this.#hasAncestor(from, to)) return this.#labelsBetween(to, from);
      this.#moveAncestors(this.position[to]!, this.position[from]!);
    }
    this.#addedIncoming[to] ??= [];
    this.#addedIncoming[to].push({ from, label });
    return undefined;
  }

  /** Removes the edge into this node that was added last. The order stays as it is. */
  removeLastInto(node: number): void {
    this.#addedIncoming[node]!.pop();
  }

  /**
   * Marks the ancestors positioned after `wanted`. Fixed edges go first, so that a cycle has few
   * labels.
   */
  #hasAncestor(node: number, wanted: number): boolean {
    const { start, target } = this.#fixedIncoming;
    const search = ++this.#search;
    const lowest = this.position[wanted]!;
    const open: number[] = [];
    const deferred: [AddedEdge, number][] = [];
    const reach = (ancestor: number, successor: number, label: number) => {
      this.work++;
      if (this.position[ancestor]! < lowest || this.#reachedIn[ancestor] === search) return;
      this.#reachedIn[ancestor] = search;
      this.#successor[ancestor] = successor;
      this.#label[ancestor] = label;
      open.push(ancestor);
    };
    reach(node, node, unlabelled);
    for (let next = 0; this.#reachedIn[wanted] !== search; ) {
      const at = open.pop();
      if (at !== undefined) {
        for (let e = start[at]!; e < start[at + 1]!; e++) reach(target[e]!, at, unlabelled);
        for (const edge of this.#addedIncoming[at] ?? []) deferred.push([edge, at]);
      } else if (next < deferred.length) {
        const [{ from, label }, successor] = deferred[next++]!;
        reach(from, successor, label);
      } else return false;
    }
    return true;
  }

  #labelsBetween(first: number, last: number): number[] {
    const labels: number[] = [];
    for (let node = first; node !== last; node = this.#successor[node]!)
      if (this.#label[node] !== unlabelled) labels.push(this.#label[node]!);
    return labels;
  }

  /** Within these positions, the marked nodes move to the front. Both groups keep their order. */
  #moveAncestors(low: number, high: number): void {
    const others: number[] = [];
    let free = low;
    const place = (node: number) => {
      this.#nodeAt[free] = node;
      this.position[node] = free++;
    };
    for (let at = low; at <= high; at++) {
      const node = this.#nodeAt[at]!;
      if (this.#reachedIn[node] === this.#search) place(node);
      else others.push(node);
    }
    for (const node of others) place(node);
    this.work += high - low;
  }
}
