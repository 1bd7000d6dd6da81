/**
 * Decides whether the unmutated code's failure on a mutant's events is a finding about the
 * protocol.
 */
import type { Spec } from '../../../tla/spec.ts';
import { replayEvents } from '../../checks/replay.ts';
import type { Model } from '../../model/model.ts';
import type { Failure } from '../../result/result.ts';
import { inVariation, variationOf } from '../../run/variation.ts';

/**
 * A mutant that makes no progress may retry hundreds of times while its run settles. The constants
 * of the specification, such as the highest ballot, cover only `eventsMax` events and the unmutated
 * code's own settling. So a step that exceeds a bound of the next-state relation after that many
 * events is no finding. Any other failure counts at any length.
 */
export function unmutatedFailure(
  model: Model,
  spec: Spec,
  { events, ...ofMutant }: Failure,
  options: Parameters<typeof replayEvents>[3],
): Failure | undefined {
  const varied = inVariation(model, ofMutant);
  const { eventsMax } = varied.replay;
  const whole = replayEvents(varied, spec, events, options);
  const own =
    whole?.beyondBound && whole.events.length > eventsMax
      ? replayEvents(varied, spec, events.slice(0, eventsMax), options)
      : whole;
  return own && { ...own, ...variationOf(ofMutant) };
}
