/** Lets a page show the specification's state while a node is down, as the check infers it. */

import { SeparateRestarts } from '../../harness/conformance/mapping/separate-restarts.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import type { World } from '../../harness/simulation/world.ts';
import type { State } from '../../harness/tla/spec.ts';
import type { Bound, Observed } from './observe.ts';

/** The same run, with a session that maps its worlds without the changes of a pending restart. */
export function withRestartSteps<Played extends Bound & Observed>(played: Played): Played {
  const { session, run } = played;
  const restarts = SeparateRestarts.of(session);
  if (restarts === undefined) return played;
  const states = new Map<World, State>();
  // The run's findings report an error of the mapping or the specification.
  orThrown(() => {
    for (const step of run.steps) {
      restarts.take(step);
      states.set(step.after, restarts.stateOf(step.after));
    }
    return undefined;
  });
  const stateOf = (world: World): State => states.get(world) ?? session.stateOf(world);
  return { ...played, session: { ...session, stateOf } };
}
