/**
 * Plays the scenarios of the copy of the model that was loaded with a mutant. The other checks
 * replace only the programs. Here a scenario or property that calls the implementation itself, such
 * as its validation of options, sees the mutant too.
 */
import type { Spec } from '../../../tla/spec.ts';
import { createSessionCache } from '../../mapping/session.ts';
import type { Model } from '../../model/model.ts';
import { failingScenario } from '../../run/play-scenario.ts';
import { stageOf } from '../../run/stage.ts';
import type { Status } from './load-mutant.ts';
import { type StepMeter, stepsMargin } from './step-limit.ts';

interface Copy {
  readonly model: Model;
  readonly meter: StepMeter;
}

/** Undefined if the mutant passes, or if the unmutated copy does not. */
export type OwnScenarios = (mutant: Copy, control: Copy) => Status | undefined;

export function createOwnScenarios(spec: Spec): OwnScenarios {
  const cache = createSessionCache();
  const killerIn = ({ model, meter }: Copy): string | undefined => {
    try {
      const { session, checks } = stageOf(model, spec, cache);
      // Scenarios without events call the code directly. They are the cheapest, and find what the
      // recorded calls cannot.
      const scenarios = model.scenarios?.toSorted((a, b) => a.events.length - b.events.length);
      // Loop iterations are counted for each scenario here, and not for each handler call.
      const found = failingScenario(session, checks, scenarios, meter.reset)?.found;
      return found && `${found.kind} ${found.name}`;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      return `exception ${error.name}`;
    }
  };
  const measured = (control: Copy): { readonly passes: boolean; readonly steps: number } => {
    control.meter.reset();
    control.meter.takePeak();
    return { passes: killerIn(control) === undefined, steps: control.meter.takePeak() };
  };
  let unmutated: ReturnType<typeof measured> | undefined;
  return (mutant, control) => {
    unmutated ??= measured(control);
    if (!unmutated.passes) return undefined;
    const { meter } = mutant;
    const killedBy = meter.withLongSteps(() => killerIn(mutant), stepsMargin * unmutated.steps);
    if (meter.exceeded()) return { status: 'timed out' };
    return killedBy === undefined ? undefined : { status: 'killed', killedBy };
  };
}
