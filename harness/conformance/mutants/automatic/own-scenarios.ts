/**
 * Plays the scenarios of the copy of the model that was loaded with a mutant. The other checks replace only the programs.
 * Here a scenario or property that calls the implementation itself, such as its validation of options, sees the mutant too.
 */
import type { Spec } from '../../../tla/spec.ts';
import { createSessionCache } from '../../mapping/session.ts';
import type { Model } from '../../model.ts';
import { failingScenario } from '../../replay/play-scenario.ts';
import { stageOf } from '../../replay/stage.ts';
import type { Status } from './load-mutant.ts';
import type { StepMeter } from './step-limit.ts';

interface Copy {
  readonly model: Model;
}

/** Undefined if the mutant passes, or if the unmutated copy does not. */
export type OwnScenarios = (
  mutant: Copy & { readonly meter: StepMeter },
  control: Copy,
) => Status | undefined;

export function createOwnScenarios(spec: Spec): OwnScenarios {
  const cache = createSessionCache();
  const killerIn = (model: Model): string | undefined => {
    try {
      const { session, checks } = stageOf(model, spec, cache);
      const found = failingScenario(session, checks, model.scenarios)?.found;
      return found && `${found.kind} ${found.name}`;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      return `exception ${error.name}`;
    }
  };
  let isUsable: boolean | undefined;
  return ({ model, meter }, control) => {
    isUsable ??= killerIn(control.model) === undefined;
    // The loop iterations of all scenarios add up here, so a mutant that is only slower may reach the limit.
    const killedBy = isUsable ? meter.attempt(() => killerIn(model)) : undefined;
    return killedBy === undefined ? undefined : { status: 'killed', killedBy };
  };
}
