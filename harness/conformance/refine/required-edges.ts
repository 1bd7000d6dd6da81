/**
 * Which of the uncovered edges the code must take. With `requiredSteps: 'fair'` a specification
 * only permits its steps, so the code may postpone a fair step, or make it needless. It must not
 * stall: reach a set of states that it never leaves, in all of which a fair step is enabled and
 * none is taken. States stand for all their worlds, so a stall can be missed, but not invented.
 */
import { fairnessOr } from '../../tla/fair-steps.ts';
import type { State, Successor } from '../../tla/spec.ts';
import type { Session } from '../mapping/session.ts';
import { edgeKey } from '../mapping/state-table.ts';
import type { Model } from '../model/model.ts';
import type { OptionalEdges } from '../result/result.ts';
import { enabledFairSteps } from '../run/at-rest.ts';
import { type Edge, edgesFrom } from './edges.ts';

/** A state in which the code takes no fair step. */
interface Idle {
  readonly fair: readonly Edge[];
  /** The targets of the steps that the code does take. */
  readonly next: readonly State[];
}

/** `uncovered` must come from a complete search. */
export function requiredEdges(
  session: Session,
  { requiredSteps, fairness }: Model,
  uncovered: readonly Edge[],
): { readonly required: readonly Edge[]; readonly counts: OptionalEdges } {
  if (requiredSteps !== 'fair') return { required: uncovered, counts: {} };
  // A configuration without liveness properties usually leaves the fairness out.
  const conjuncts = fairnessOr(session.spec, 'FairSpec');
  if (conjuncts.length === 0)
    return { required: [], counts: optionalCounts(uncovered, uncovered.length) };
  const bySource = new Map<State, Edge[]>();
  for (const edge of uncovered)
    bySource.set(edge.source, [...(bySource.get(edge.source) ?? []), edge]);
  const stalled = new Map<State, Idle>();
  let undecided = 0;
  for (const [state, edges] of bySource) {
    const fair = enabledFairSteps(session.spec, state, fairness?.waived ?? {}, conjuncts);
    if (fair === undefined) undecided += edges.length;
    const idle = idleIn(session, state, edges, fair ?? []);
    if (idle !== undefined) stalled.set(state, idle);
  }
  for (let size = -1; size !== stalled.size; ) {
    size = stalled.size;
    for (const [state, { next }] of stalled)
      if (next.some((target) => !stalled.has(target))) stalled.delete(state);
  }
  const required = new Set([...stalled.values()].flatMap(({ fair }) => fair));
  const optional = uncovered.filter((edge) => !required.has(edge));
  return { required: [...required], counts: optionalCounts(optional, undecided) };
}

function idleIn(
  { spec, states }: Session,
  state: State,
  uncovered: readonly Edge[],
  fair: readonly Successor[],
): Idle | undefined {
  const open = new Map(uncovered.map((edge) => [edgeKey(states, edge.action, edge.target), edge]));
  const keys = new Set(
    fair.map((step) => edgeKey(states, step.action, states.canonical(step.state))),
  );
  if (keys.size === 0 || [...keys].some((key) => !open.has(key))) return undefined;
  return {
    fair: [...keys].map((key) => open.get(key) as Edge),
    next: [...edgesFrom(spec, states, state)].flatMap(([key, { target }]) =>
      open.has(key) ? [] : [target],
    ),
  };
}

function optionalCounts(optional: readonly Edge[], undecided: number): OptionalEdges {
  const counts = new Map<string, number>();
  for (const { action } of optional) counts.set(action, (counts.get(action) ?? 0) + 1);
  return {
    ...(counts.size === 0 ? {} : { optional: Object.fromEntries(counts) }),
    ...(undecided === 0 ? {} : { stallUnchecked: undecided }),
  };
}
