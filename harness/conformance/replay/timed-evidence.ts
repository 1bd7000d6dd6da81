/** Counts how often each timed property was put to the test. One that never was proves nothing. */

import type { Applied } from '../../simulation/apply.ts';
import type { Model } from '../model/model.ts';
import type { TimedFigures } from '../result/depth.ts';
import { timedCountsOf } from '../run/run-counts.ts';

export const noTimedFigures: TimedFigures = { histories: 0, properties: {} };

/** Adds the steps of one run to the figures. */
export function addTimedRun(
  figures: TimedFigures,
  model: Pick<Model, 'timed'>,
  steps: readonly Applied[],
): TimedFigures {
  if (steps.at(-1)?.after.clock === undefined) return figures;
  const properties = new Map(Object.entries(figures.properties));
  const uncounted = new Set(figures.uncounted);
  for (const [name, counts] of timedCountsOf(steps, model)) {
    if (counts === undefined) {
      uncounted.add(name);
      continue;
    }
    const { triggered = 0, decided = 0 } = properties.get(name) ?? {};
    properties.set(name, {
      triggered: triggered + counts.triggered,
      decided: decided + counts.decided,
    });
  }
  return {
    histories: figures.histories + 1,
    properties: Object.fromEntries(properties),
    ...(uncounted.size === 0 ? {} : { uncounted: [...uncounted] }),
  };
}

/**
 * The reasons why the timed properties are `vacuous` in these histories. `stated` names all timed
 * properties, including the properties of drawn settings. If replay has no clock, the model's
 * properties are left to the soak, which is itself `vacuous` unless it decides them.
 */
export function timedShortfalls(
  { timed = [], replay, soak }: Pick<Model, 'timed' | 'replay' | 'soak'>,
  { histories, properties, uncounted = [] }: TimedFigures,
  stated: readonly string[] = timed.map(({ name }) => name),
): readonly string[] {
  if (stated.length === 0) return [];
  if (histories === 0) {
    if (replay.clock !== undefined) return ['no history ran on a clock'];
    if (soak === undefined) return ['the model has timed properties, but no clock and no soak'];
    return stated
      .filter(
        (name) => soak.timed === undefined && !timed.some((property) => property.name === name),
      )
      .map((name) => `timed property "${name}" of a setting needs histories on a clock`);
  }
  const undecided = Object.entries(properties)
    .filter(([, { decided }]) => decided === 0)
    .map(
      ([name, { triggered }]) =>
        `timed property "${name}" was triggered ${triggered} times and never decided`,
    );
  const unobserved = stated.filter(
    (name) => !Object.hasOwn(properties, name) && !uncounted.includes(name),
  );
  return [
    ...undecided,
    ...unobserved.map((name) => `timed property "${name}" was in no history on a clock`),
  ];
}

/** The lines of a terminal report. */
export function timedLines({
  histories,
  properties,
}: TimedFigures = noTimedFigures): readonly string[] {
  if (histories === 0) return [];
  const counts = Object.entries(properties).map(
    ([name, { triggered, decided }]) => `  ${name}: triggered ${triggered}, decided ${decided}`,
  );
  return [`histories on a clock: ${histories}`, ...counts];
}
