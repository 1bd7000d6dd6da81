/**
 * Large directed graphs in typed arrays. Edges are appended, packed by source once, and searched
 * for strongly connected components (Tarjan 1972, iterative) and short cycles. Each edge carries a
 * small integer, its kind, which is opaque here.
 */

/** Edges in insertion order. */
export class Edges {
  count = 0;
  from: Int32Array;
  to: Int32Array;
  kind: Uint8Array;

  constructor(capacity = 1024) {
    this.from = new Int32Array(capacity);
    this.to = new Int32Array(capacity);
    this.kind = new Uint8Array(capacity);
  }

  add(from: number, to: number, kind: number): void {
    if (this.count === this.from.length) this.#grow();
    this.from[this.count] = from;
    this.to[this.count] = to;
    this.kind[this.count] = kind;
    this.count++;
  }

  #grow(): void {
    const larger = <T extends Int32Array | Uint8Array>(old: T, fresh: T): T => {
      fresh.set(old);
      return fresh;
    };
    const capacity = this.from.length * 2;
    this.from = larger(this.from, new Int32Array(capacity));
    this.to = larger(this.to, new Int32Array(capacity));
    this.kind = larger(this.kind, new Uint8Array(capacity));
  }
}

/**
 * Edges packed by their source: those of node n are at `start[n]` to `start[n + 1]` of `target` and
 * `kind`.
 */
export interface Graph {
  readonly nodes: number;
  readonly start: Int32Array;
  readonly target: Int32Array;
  readonly kind: Uint8Array;
}

/** `mask`: only edges whose kind shares a bit with it. */
export function pack(nodes: number, edges: Edges, mask = -1): Graph {
  const { from, to, kind } = edges;
  const start = new Int32Array(nodes + 1);
  let count = 0;
  for (let e = 0; e < edges.count; e++) {
    if ((kind[e]! & mask) === 0) continue;
    start[from[e]! + 1]!++;
    count++;
  }
  for (let n = 0; n < nodes; n++) start[n + 1]! += start[n]!;
  const next = start.slice(0, nodes);
  const target = new Int32Array(count);
  const kinds = new Uint8Array(count);
  for (let e = 0; e < edges.count; e++) {
    if ((kind[e]! & mask) === 0) continue;
    const at = next[from[e]!]!++;
    target[at] = to[e]!;
    kinds[at] = kind[e]!;
  }
  return { nodes, start, target, kind: kinds };
}

export interface Components {
  /**
   * Each node's component. Components are numbered in reverse topological order: no edge leads to a
   * higher number.
   */
  readonly of: Int32Array;
  readonly count: number;
  /** The nodes of every component that contains a cycle. */
  readonly cyclic: readonly (readonly number[])[];
}

export function components(graph: Graph): Components {
  const search = new ComponentSearch(graph);
  for (let root = 0; root < graph.nodes; root++) search.visitFrom(root);
  return { of: search.componentOf, count: search.count, cyclic: search.cyclic };
}

/**
 * Tarjan's depth-first search. It keeps its own path, because a long one would overflow the stack.
 */
class ComponentSearch {
  /** -1 for a node whose component is not complete. */
  readonly componentOf: Int32Array;
  readonly cyclic: number[][] = [];
  count = 0;
  readonly #graph: Graph;
  /** The order in which the nodes were reached, from 1. It is 0 for the other nodes. */
  readonly #index: Int32Array;
  /** The lowest index on the stack that each node is known to reach (Tarjan's lowlink). */
  readonly #low: Int32Array;
  /** For each node on the path, the position of its next edge to follow. */
  readonly #nextEdge: Int32Array;
  readonly #path: Int32Array;
  /** The nodes that were reached, and whose component is not complete. */
  readonly #stack: Int32Array;
  #height = 0;
  #reached = 0;

  constructor(graph: Graph) {
    this.#graph = graph;
    this.componentOf = new Int32Array(graph.nodes).fill(-1);
    this.#index = new Int32Array(graph.nodes);
    this.#low = new Int32Array(graph.nodes);
    this.#nextEdge = new Int32Array(graph.nodes);
    this.#path = new Int32Array(graph.nodes);
    this.#stack = new Int32Array(graph.nodes);
  }

  visitFrom(root: number): void {
    const index = this.#index;
    if (index[root] !== 0) return;
    const low = this.#low;
    const path = this.#path;
    this.#enter(root, 0);
    for (let depth = 0; depth >= 0; ) {
      const node = path[depth]!;
      const child = this.#nextChild(node);
      if (child !== -1) {
        this.#enter(child, ++depth);
        continue;
      }
      const parent = --depth >= 0 ? path[depth]! : -1;
      if (parent !== -1 && low[node]! < low[parent]!) low[parent] = low[node]!;
      if (low[node] === index[node]) this.#completeComponent(node);
    }
  }

  #enter(node: number, depth: number): void {
    this.#path[depth] = node;
    this.#index[node] = this.#low[node] = ++this.#reached;
    this.#nextEdge[node] = this.#graph.start[node]!;
    this.#stack[this.#height++] = node;
  }

  /** Follows the node's edges up to the next node that was not reached yet. Returns it, or -1. */
  #nextChild(node: number): number {
    const { start, target } = this.#graph;
    const index = this.#index;
    const low = this.#low;
    const end = start[node + 1]!;
    for (let edge = this.#nextEdge[node]!; edge < end; edge++) {
      const next = target[edge]!;
      if (index[next] === 0) {
        this.#nextEdge[node] = edge + 1;
        return next;
      }
      if (this.componentOf[next] === -1 && index[next]! < low[node]!) low[node] = index[next]!;
    }
    return -1;
  }

  /** The component of `root` consists of `root` and all nodes above it on the stack. */
  #completeComponent(root: number): void {
    const stack = this.#stack;
    const top = this.#height;
    do this.componentOf[stack[--this.#height]!] = this.count;
    while (stack[this.#height] !== root);
    if (top - this.#height > 1 || hasEdge(this.#graph, root, root))
      this.cyclic.push([...stack.subarray(this.#height, top)]);
    this.count++;
  }
}

export function hasEdge({ start, target }: Graph, from: number, to: number): boolean {
  for (let e = start[from]!; e < start[from + 1]!; e++) if (target[e] === to) return true;
  return false;
}

/** A topological order of the nodes, or `undefined` if there is a cycle. */
export function topologicalOrder(graph: Graph): Int32Array | undefined {
  const { nodes, start, target } = graph;
  const waiting = new Int32Array(nodes);
  for (const to of target) waiting[to]!++;
  const order = new Int32Array(nodes);
  let filled = 0;
  for (let n = 0; n < nodes; n++) if (waiting[n] === 0) order[filled++] = n;
  for (let at = 0; at < filled; at++) {
    const node = order[at]!;
    for (let e = start[node]!; e < start[node + 1]!; e++)
      if (--waiting[target[e]!]! === 0) order[filled++] = target[e]!;
  }
  return filled === nodes ? order : undefined;
}

/**
 * Each node's rank in a topological order that follows the node numbers where it can. The graph
 * must be acyclic.
 */
export function orderByIndex({ nodes, start, target }: Graph): Int32Array {
  const waiting = new Int32Array(nodes);
  for (const to of target) waiting[to]!++;
  const rank = new Int32Array(nodes);
  const ready: number[] = [];
  let placed = 0;
  const place = (first: number) => {
    ready.push(first);
    for (let node = ready.pop(); node !== undefined; node = ready.pop()) {
      rank[node] = placed++;
      for (let e = start[node]!; e < start[node + 1]!; e++) {
        const to = target[e]!;
        // Lower-numbered nodes were deferred. The main loop will reach the higher-numbered ones.
        if (--waiting[to]! === 0 && to < first) ready.push(to);
      }
    }
  };
  for (let node = 0; node < nodes; node++) if (waiting[node] === 0) place(node);
  return rank;
}

/**
 * A shortest path of at least one edge, as edge positions of the graph; `inside` limits where it
 * may go.
 */
export function shortestPath(
  graph: Graph,
  from: number,
  to: number,
  inside: (node: number) => boolean = () => true,
): number[] | undefined {
  const { start, target } = graph;
  const arrival = new Map<number, { edge: number; before: number }>();
  let frontier = [from];
  while (frontier.length > 0) {
    const next: number[] = [];
    for (const node of frontier) {
      for (let e = start[node]!; e < start[node + 1]!; e++) {
        const reached = target[e]!;
        if (arrival.has(reached) || !inside(reached)) continue;
        arrival.set(reached, { edge: e, before: node });
        if (reached === to) return backwards(arrival, from, to);
        next.push(reached);
      }
    }
    frontier = next;
  }
  return undefined;
}

function backwards(
  arrival: ReadonlyMap<number, { edge: number; before: number }>,
  from: number,
  to: number,
): number[] {
  const edges: number[] = [];
  let node = to;
  do {
    const { edge, before } = arrival.get(node)!;
    edges.push(edge);
    node = before;
  } while (node !== from);
  return edges.reverse();
}

/** The number of start nodes for the cycle search, spread evenly over a large component. */
const startsMax = 64;

/** A short cycle, as edge positions: the shortest through any of the nodes tried. */
export function shortCycle(graph: Graph, component: readonly number[]): number[] {
  const members = new Set(component);
  const stride = Math.max(1, Math.floor(component.length / startsMax));
  let best: number[] | undefined;
  for (let at = 0; at < component.length; at += stride) {
    const found = shortestPath(graph, component[at]!, component[at]!, (n) => members.has(n));
    if (found !== undefined && (best === undefined || found.length < best.length)) best = found;
    if (best !== undefined && best.length <= 2) break;
  }
  if (best === undefined) throw new Error('unreachable: a component without a cycle');
  return best;
}
