/**
 * Turns the observed states of a run into the events of a trace, with the actions that the test has
 * named.
 */
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import { codeOf } from '../../harness/tla/values/intern.ts';
import { argumentAt, imagesOf, isFunction, type Value } from '../../harness/tla/values/value.ts';
import type { TraceHeader } from '../../harness/validation/trace/header.ts';
import type { Logged } from '../../harness/validation/trace/logged.ts';
import type { Place } from '../../harness/validation/trace/state-path.ts';
import { isStepOf } from '../../harness/validation/trace/steps.ts';
import {
  type LoggedAction,
  readEvent,
  type TraceEvent,
} from '../../harness/validation/trace/trace.ts';
import type { Observation } from '../run/recording.ts';
import type { Hole } from '../run/snapshot.ts';
import { inThisRealm } from './realm.ts';

/** An observation with its line, and the number of changes that it may stand for. */
export interface Change extends Observation {
  readonly line: number;
  readonly count: number;
}

export function changesOf(observations: readonly Observation[]): readonly Change[] {
  return observations.map((observation, line) => ({ ...observation, line, count: 1 }));
}

/** One callback handles all messages that TCP has joined. */
export function withJoinedMessages(changes: readonly Change[]): readonly Change[] {
  return changes.map((change) => ({ ...change, count: change.messageCount }));
}

/** Leaves out the states within a turn, unless `env.step` has named them. */
export function atEndsOfTurns(changes: readonly Change[]): readonly Change[] {
  const kept: Change[] = [];
  for (const change of changes) {
    const last = kept.at(-1);
    if (last?.turn !== change.turn || last.namedActions || change.namedActions) kept.push(change);
    else {
      const allowed = last.call === change.call ? change.allowed : undefined;
      kept[kept.length - 1] = { ...change, allowed, count: last.count + change.count };
    }
  }
  return kept;
}

interface Setting {
  readonly spec: LoadedSpec;
  readonly header: TraceHeader;
  readonly places: readonly Place[];
}

/**
 * Throws TypeError for a wrong value or action. A Set in another order is a new snapshot, but no
 * event.
 */
export function eventsOf(
  setting: Setting,
  changes: readonly Change[],
): { events: readonly TraceEvent[]; key: string } {
  const { spec, header, places } = setting;
  const events: TraceEvent[] = [];
  const keys = places.map(({ text }) => text);
  let last: readonly Value[] = [];
  for (const [index, { values, line, count, namedActions, allowed, holes }] of changes.entries()) {
    const earlier = changes[index - 1]?.values;
    const state = places.map(({ text }, at) =>
      values[text] === earlier?.[text] ? last[at]! : toValue(spec, text, values[text]),
    );
    if ((namedActions ?? holes) === undefined && state.every((value, at) => value === last[at]))
      continue;
    last = state;
    keys.push(`${line}:${state.map(codeOf)}:${count}:${namedActions}:${allowed}`);
    const read = (named: readonly string[] | undefined) =>
      named &&
      readEvent(spec, header, { actions: named.map((one) => JSON.parse(one)) }, line).actions;
    const actions = read(namedActions);
    const named = (actions ?? allowed) && [...(actions ?? []), ...(read(allowed) ?? [])];
    const open = { line, actions: undefined, before: [], after: [] };
    const limits = named && { permits: permitting(setting, named) };
    for (let more = count - 1; more > 0; more--) events.push({ ...open, ...limits });
    const after = places.flatMap((place, at) => withoutHoles(spec, place, state[at]!, holes));
    events.push({ ...open, ...limits, actions, after });
  }
  return { events, key: keys.join(' ') };
}

function withoutHoles(
  spec: LoadedSpec,
  place: Place,
  value: Value,
  holes: readonly Hole[] = [],
): readonly Logged[] {
  const own = holes.filter(([name = place.text]) => name === place.text);
  if (own.length === 0) return [{ place, is: value }];
  if (own.some(({ length }) => length < 2) || !isFunction(value)) return [];
  const open = own.map(([, argument]) => toValue(spec, place.text, argument));
  return imagesOf(value)
    .map((is, at) => ({ place: { ...place, steps: [argumentAt(value, at)] }, is }))
    .filter(({ place: { steps } }) => !open.includes(steps[0]!));
}

/**
 * Only the named actions may change an observed variable, and those that the test lists as
 * unlogged.
 */
function permitting(
  { spec, header, places }: Setting,
  named: readonly LoggedAction[],
): NonNullable<TraceEvent['permits']> {
  return (before, { state, by }, isUnlogged) =>
    places.every(({ variable }) => before[variable] === state[variable]) ||
    (isUnlogged && header.unlogged?.includes(by[0]!.name) === true) ||
    by.length > 1 ||
    named.some((action) => isStepOf(spec, action, before, state));
}

function toValue(spec: LoadedSpec, name: string, plain: unknown): Value {
  try {
    return spec.toValue(inThisRealm(plain));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new TypeError(`observe returned an invalid value for ${name}: ${error.message}`);
  }
}
