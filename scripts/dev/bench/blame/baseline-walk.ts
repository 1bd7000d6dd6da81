/** Checks the unmutated code against many broken specifications, exploring its states only once. */

import { refine, refineMapping } from '../../../../harness/conformance/checks/refine.ts';
import {
  type ReportOptions,
  reportUncovered,
} from '../../../../harness/conformance/explain/failure.ts';
import { bindWhole, type Session } from '../../../../harness/conformance/mapping/session.ts';
import { createEdgeCoverage } from '../../../../harness/conformance/refine/edges.ts';
import { type Forward, walkForward } from '../../../../harness/conformance/refine/forward.ts';
import { requiredEdges } from '../../../../harness/conformance/refine/required-edges.ts';
import { symmetryOf } from '../../../../harness/conformance/refine/symmetry.ts';
import type { Failure } from '../../../../harness/conformance/result/result.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import type { Applied } from '../../../../harness/simulation/apply.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import type { Spec, State } from '../../../../harness/tla/spec.ts';
import type { LocatedModel } from '../../../models/located-model.ts';

/**
 * The state graph of the unmutated code in the refine scope. It is explored once and then checked
 * against each broken specification, whereas refine would explore it again for each.
 */
export interface Honest {
  /**
   * For each specification state whose edges are compared, the index of the first system state that
   * maps to it, in breadth-first order.
   */
  readonly worlds: ReadonlyMap<World, number>;
  /** A step for each edge that the code takes. */
  readonly steps: readonly Applied[];
  readonly walk: Forward['walk'];
}

export async function walkHonest({
  project,
  mapping,
  refine: scope,
}: LocatedModel): Promise<Honest> {
  const remembering = { ...scope, options: { ...scope.options, remembers: true } };
  const session = bindWhole(await loadFor(project, scope.config), mapping, remembering);
  const steps = new Map<string, Applied>();
  const first = new Map<State, World>();
  const symmetry = symmetryOf(session, scope);
  const noting: Session = {
    ...session,
    stateOf(world) {
      const state = session.stateOf(world);
      if (!first.has(state)) first.set(state, world);
      return state;
    },
    explainsBetween(step, from, to) {
      const answer = session.explainsBetween(step, from, to);
      const names = answer.kind === 'actions' ? answer.actions.map(({ name }) => name) : [];
      const key = `${session.states.idOf(from)}>${session.states.idOf(to)} ${names}`;
      if (from !== to && !steps.has(key)) steps.set(key, step);
      return answer;
    },
  };
  const { twinsOf } = symmetry ?? {};
  const forward = walkForward(noting, {
    worldsMax: scope.worldsMax,
    failFast: true,
    symmetry,
    twinsOf,
  });
  const worlds = [...forward.expanded].map(
    (state) => [first.get(state) as World, forward.reached.get(state) as number] as const,
  );
  return { worlds: new Map(worlds), steps: [...steps.values()], walk: forward.walk };
}

export function refineAgain(
  model: LocatedModel,
  spec: Spec,
  { worlds, steps, walk }: Honest,
  report: ReportOptions,
): Failure | undefined {
  const session = bindWhole(spec, refineMapping(model), model.refine);
  const book = createEdgeCoverage(session.states);
  for (const step of steps) {
    const answer = session.explains(step);
    if (answer.kind === 'forbidden')
      return refine(model, spec, { ...report, failFast: true }).failure;
    if (answer.kind === 'stutter') continue;
    for (const [index, { name }] of answer.actions.entries())
      book.cover(answer.path[index] as State, name, answer.path[index + 1] as State);
  }
  const reached = new Map([...worlds].map(([world, id]) => [session.stateOf(world), id]));
  const waivers = model.refine.waived ?? {};
  const { missing } = book.compare(spec, reached.keys(), symmetryOf(session, model.refine)?.twins);
  const [nearest] = requiredEdges(session, model, missing)
    .required.filter(({ action }) => waivers[action] === undefined)
    .sort((a, b) => (reached.get(a.source) as number) - (reached.get(b.source) as number));
  if (nearest === undefined) return undefined;
  const events = walk.eventsTo(reached.get(nearest.source) as number);
  return reportUncovered(
    session,
    nearest,
    { events, instead: '', count: missing.length, model },
    report,
  );
}
