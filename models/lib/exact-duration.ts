/** A duration that is checked from both sides. */
import { notBefore, type TimedProperty, type WithinRule, within } from 'lockstep/model';

type Rule<State> = Required<Pick<WithinRule<State>, 'opens' | 'closes' | 'ticks'>> &
  Pick<WithinRule<State>, 'appliesTo' | 'cancels'>;

/** What `opens` begins, `closes` ends after `ticks`, no later and no earlier, unless it is cancelled. */
export function exactly<State>(name: string, rule: Rule<State>): readonly TimedProperty[] {
  const { closes, ...shared } = rule;
  return [
    within<State>(`${name}, and no later`, rule),
    notBefore<State>(`${name}, and no earlier`, { ...shared, forbids: closes }),
  ];
}
