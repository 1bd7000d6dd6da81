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
): readonly Edge[] {
  if (requiredSteps !== 'fair') return uncovered;
  // A configuration without liveness properties usually leaves the fairness out.
  const conjuncts = fairnessOr(session.spec, 'FairSpec');
  if (conjuncts.length === 0) return [];
  const bySource = new Map<State, Edge[]>();
  for (const edge of uncovered)
    bySource.set(edge.source, [...(bySource.get(edge.source) ?? []), edge]);
  const stalled = new Map<State, Idle>();
  for (const [state, edges] of bySource) {
    const fair = enabledFairSteps(session.spec, state, fairness?.waived ?? {}, conjuncts);
    const idle = idleIn(session, state, edges, fair ?? []);
    if (idle !== undefined) stalled.set(state, idle);
  }
  for (let size = -1; size !== stalled.size; ) {
    size = stalled.size;
    for (const [state, { next }] of stalled)
      if (next.some((target) => !stalled.has(target))) stalled.delete(state);
  }
  return [...stalled.values()].flatMap(({ fair }) => fair);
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

/** The number of uncovered edges that are not required, by action. Empty if there are none. */
export function optionalCounts(
  uncovered: readonly Edge[],
  required: readonly Edge[],
): { readonly optional?: Readonly<Record<string, number>> } {
  const needed = new Set(required);
  const counts = new Map<string, number>();
  for (const edge of uncovered)
    if (!needed.has(edge)) counts.set(edge.action, (counts.get(edge.action) ?? 0) + 1);
  return counts.size === 0 ? {} : { optional: Object.fromEntries(counts) };
}
