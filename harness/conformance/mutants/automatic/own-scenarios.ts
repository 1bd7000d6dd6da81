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
import { longStepsMax, type StepMeter } from './step-limit.ts';

interface Copy {
  readonly model: Model;
}

/** Undefined if the mutant passes, or if the unmutated copy does not. */
export type OwnScenarios = (
  mutant: Copy & { readonly meter: StepMeter },
  control: Copy,
) => Status | undefined;

export function createOwnScenarios(spec: Spec, controlMeter: StepMeter): OwnScenarios {
  const cache = createSessionCache();
  const killerIn = (model: Model, meter: StepMeter): string | undefined => {
    meter.reset();
    try {
      const { session, checks } = stageOf(model, spec, cache);
      const found = failingScenario(session, checks, model.scenarios)?.found;
      return found && `${found.kind} ${found.name}`;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      return `exception ${error.name}`;
    }
  };
  const passes = ({ model }: Copy): boolean => {
    controlMeter.takePeak();
    // The loop iterations of all scenarios add up here, and must not look like a mutant that does not terminate.
    return (
      killerIn(model, controlMeter) === undefined && 2 * controlMeter.takePeak() <= longStepsMax
    );
  };
  let isUsable: boolean | undefined;
  return ({ model, meter }, control) => {
    isUsable ??= passes(control);
    const killedBy = isUsable ? meter.withLongSteps(() => killerIn(model, meter)) : undefined;
    return killedBy === undefined ? undefined : { status: 'killed', killedBy };
  };
}
