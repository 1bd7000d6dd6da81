/**
 * The backward half of refinement: which steps of the spec the code can take. For every spec state
 * that some world maps to, each outgoing edge must be covered by some event in some world of that
 * state. An edge is an action name and a target state. Stuttering is always allowed, so steps that
 * change nothing are not edges.
 */

import type { Spec, State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { showAction } from '../mapping/dictionary.ts';
import type { StateTable } from '../mapping/state-table.ts';
import { edgeKey } from '../mapping/state-table.ts';

export interface Edge {
  readonly source: State;
  readonly target: State;
  readonly action: string;
  readonly args: readonly Value[];
  /** As TLA+ writes it: `Prepare(rm1)`. */
  readonly text: string;
}

export interface EdgeCoverage {
  /** Records that the code went from `source` to `target` by this action. */
  cover(source: State, action: string, target: State): void;
  /**
   * Compares the edges out of these states with the covered ones. `twins` are symmetry
   * permutations: an edge also counts as covered if a permutation of it is.
   */
  compare(
    spec: Spec,
    sources: Iterable<State>,
    twins?: readonly ((state: State) => State)[],
  ): Comparison;
}

export interface Comparison {
  readonly edges: number;
  readonly covered: number;
  readonly missing: readonly Edge[];
  /** Names of all actions that label an edge. */
  readonly actions: ReadonlySet<string>;
}

export function createEdgeCoverage(states: StateTable): EdgeCoverage {
  const covered = new Map<State, Set<string>>();
  const keyOf = (action: string, target: State): string => edgeKey(states, action, target);
  return {
    cover(source, action, target) {
      const known = covered.get(source);
      if (known === undefined) covered.set(source, new Set([keyOf(action, target)]));
      else known.add(keyOf(action, target));
    },
    compare(spec, sources, twins = []) {
      const isCovered = (source: State, key: string, { action, target }: Edge): boolean =>
        covered.get(source)?.has(key) === true ||
        twins.some((twin) => {
          const [from, to] = [source, target].map((state) => states.canonical(twin(state)));
          return covered.get(from as State)?.has(keyOf(action, to as State)) === true;
        });
      const missing: Edge[] = [];
      const actions = new Set<string>();
      let edges = 0;
      for (const source of sources) {
        for (const [key, edge] of edgesFrom(spec, states, source)) {
          edges += 1;
          actions.add(edge.action);
          if (!isCovered(source, key, edge)) missing.push(edge);
        }
      }
      return { edges, covered: edges - missing.length, missing, actions };
    },
  };
}

/** The edges out of a state, by their keys. */
export function edgesFrom(
  spec: Spec,
  states: StateTable,
  source: State,
): ReadonlyMap<string, Edge> {
  const edges = new Map<string, Edge>();
  for (const { action, args, state } of spec.successors(source)) {
    const target = states.canonical(state);
    if (target === source) continue;
    const key = edgeKey(states, action, target);
    if (edges.has(key)) continue;
    edges.set(key, { source, target, action, args, text: showAction({ name: action, args }) });
  }
  return edges;
}
