/**
 * One handler often takes several different actions at once. But a change that needs one action
 * twice, such as two sales for one purchase, is more likely a bug, so it is not accepted unasked.
 */
import type { State } from '../../harness/tla/spec.ts';
import { codeOf } from '../../harness/tla/values/intern.ts';
import type { Place } from '../../harness/validation/trace/state-path.ts';
import type { TraceEvent } from '../../harness/validation/trace/trace.ts';
import { type Doubt, unknown } from '../finding.ts';
import type { Recording } from '../run/recording.ts';
import { changesOf } from '../run/snapshot.ts';

/**
 * Forbids each change to take an action twice with the same arguments, if that action changes an
 * observed variable. The first event is all that `create` has done, and is left as it is.
 */
export function withoutRepetitions(
  events: readonly TraceEvent[],
  places: readonly Place[],
): readonly TraceEvent[] {
  return events.map((event) => {
    if (event.line === 0 || event.actions !== undefined) return event;
    /** The steps of this change that have led to each state of the search. */
    const paths = new WeakMap<State, readonly string[]>();
    const permits: TraceEvent['permits'] = (before, taken, isUnlogged) => {
      const { state, by } = taken;
      const isVisible = places.some(({ variable }) => before[variable] !== state[variable]);
      const steps = isVisible
        ? by.map(
            ({ name, args }) =>
              `${name} ${args.map((arg) => (arg === undefined ? '?' : codeOf(arg)))}`,
          )
        : [];
      const path = paths.get(before) ?? [];
      if (isUnlogged && state !== before) paths.set(state, [...path, ...steps]);
      const isRepeated = steps.some((step) => path.includes(step));
      return !isRepeated && event.permits?.(before, taken, isUnlogged) !== false;
    };
    return { ...event, permits };
  });
}

export function repeatedAction({ observations }: Recording, line: number): Doubt {
  const change = changesOf(observations[line - 1]!.values, observations[line]!.values);
  return unknown(
    'spec',
    'unlogged-steps',
    `The specification allows this change only as one action that is taken several times: ${change}. ` +
      'If the code may do that, set spec.unloggedMax to the number of extra steps. To see the run, set it to 0.',
  );
}
