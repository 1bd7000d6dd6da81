/** Decides whether the unmutated code's failure on a mutant's events is a finding about the protocol. */
import type { Spec } from '../../../tla/spec.ts';
import type { Model } from '../../model.ts';
import { replayEvents } from '../../replay/replay.ts';
import { inVariation, variationOf } from '../../replay/variation.ts';
import type { Failure } from '../../result.ts';

/**
 * A mutant that makes no progress may retry hundreds of times while its run settles. The constants of the specification,
 * such as the highest ballot, cover only `eventsMax` events and the unmutated code's own settling. So only that many
 * events are checked against the specification. A property of the code or of the client history counts at any length,
 * if it fails before the specification does.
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
  const isOfSpec = whole?.kind === 'step' || whole?.kind === 'invariant';
  const own =
    isOfSpec && whole.events.length > eventsMax
      ? replayEvents(varied, spec, events.slice(0, eventsMax), options)
      : whole;
  return own && { ...own, ...variationOf(ofMutant) };
}
