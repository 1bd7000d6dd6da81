/** What a model guarantees, read from the parts of it that `verify` checks. */
import type { Model } from '../model/model.ts';
import { lastingFaultsOf } from '../soak/plan.ts';

export interface Guarantees {
  /** The checks of client histories in replay. */
  readonly consistency: readonly string[];
  /** The lasting faults during which the soak requires service. */
  readonly availableDuring: readonly string[];
  /** The lasting faults after which the soak requires service to resume. */
  readonly recoversFrom: readonly string[];
}

export function guaranteesOf({ object, condition, soak }: Model): Guarantees {
  const faults = soak === undefined ? [] : lastingFaultsOf(soak);
  const names = (isSurvived: boolean): readonly string[] => [
    ...new Set(
      faults
        .filter((fault) => fault.isSurvived === isSurvived)
        .map(({ name, among, serves }) => (among || serves ? `${name}*` : name)),
    ),
  ];
  return {
    consistency: [
      ...(object === undefined ? [] : [`linearizable (${object.name})`]),
      ...(condition === undefined ? [] : [condition.name]),
    ],
    availableDuring: names(true),
    recoversFrom: names(false),
  };
}
