/**
 * Finds the actions that a refused step was meant to be. One event often takes several actions, and
 * the mistake may be in any of them. So whole sequences are searched, in which an action may ignore
 * a condition (tla/mistaken-steps.ts) or write a wrong value, at a price. The cheapest sequence
 * needs the fewest mistakes of the code to explain its step.
 */
import type { MistakenStep } from '../../tla/mistaken-steps.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { codeOf } from '../../tla/values/intern.ts';
import type { Value } from '../../tla/values/value.ts';
import type { Comparison } from '../mapping/comparison.ts';
import { distanceBetween } from '../mapping/distance.ts';
import { isFailureName } from '../mapping/following/failure-actions.ts';
import { isSameState } from '../mapping/inferred-goal.ts';
import type { RunningActions } from './running-actions.ts';

const actionsMax = 8;
/** Of each length, this many sequences with a mistake are extended, and as many without. */
const beamWidth = 8;
/** The search ends once it has priced this many sequences. */
const sequencesMax = 200_000;
/** A dearer sequence is a guess, unless the functions that ran confirm it. */
const costMax = 3;

/** A dearer sequence needs several mistakes, or lacks an action. */
export const oneMistakeCostMax = 1.5;

/** One mistake of the code costs about 1. */
const costs = {
  guard: 0.8,
  branch: 0.79,
  witness: 0.85,
  guards: 1.3,
  /** One wrong line of code may run several times in a step. */
  sameMistakeAgain: 0.1,
  /** A wrong value in a variable that an action of the sequence writes, or that none writes. */
  variable: 0.9,
  unwrittenVariable: 1.4,
  /** With its guard, dearer than a wrong value in an enabled action. */
  valueBehindGuard: 0.3,
  /** Code more often forgets to write a variable than it writes a value that no action has. */
  inventedValue: 0.005,
  /** Dearer than a false guard, with which the action sends exactly the code's message. */
  field: 0.87,
  unsent: 0.9,
  /** A message that no action sends needs a whole action that the sequence lacks. */
  unexplained: 2.1,
  eachPlace: 0.02,
  eachAction: 0.03,
  /** Of two orders, the one is preferred in which the code has done more before its mistake. */
  afterMistake: 0.002,
  /** For each function that has returned a step, and whose action the sequence lacks. */
  missingAction: 0.75,
  /** For an action whose function has not acted, although others have. */
  unseenAction: 0.1,
  unseenMistake: 0.3,
  failureAction: 0.5,
  otherMessage: 0.6,
  otherArgument: 0.01,
};

export interface IntendedStep extends MistakenStep {
  /** Set if the action has written a wrong value: its result according to the specification. */
  readonly correct?: State;
}

export interface Sequence {
  readonly comparison: Comparison;
  readonly steps: readonly IntendedStep[];
  readonly state: State;
  /** The cost of the actions and their mistakes, without that of a wrong result. */
  readonly spent: number;
  readonly cost: number;
}

export interface Evidence {
  readonly spec: Spec;
  readonly stepsFrom: (state: State) => readonly MistakenStep[];
  readonly running: RunningActions;
  /** The values that the event mentions. An action probably has them as its arguments. */
  readonly mentioned: ReadonlySet<Value | undefined>;
}

export function hasMistake({ mistake, correct }: IntendedStep): boolean {
  return mistake !== undefined || correct !== undefined;
}

/** Undefined if no sequence explains the step better than no action at all. */
export function intendedActions(
  comparisons: readonly Comparison[],
  evidence: Evidence,
): Sequence | undefined {
  let level = comparisons.map((comparison) =>
    priced({ comparison, steps: [], state: comparison.start, spent: 0 }, evidence),
  );
  let best: Sequence | undefined;
  let bound = Math.min(...level.map(({ cost }) => cost));
  let count = 0;
  for (let length = 1; length <= actionsMax && count < sequencesMax; length++) {
    const longer = level.flatMap((sequence) => extensions(sequence, evidence, bound));
    count += longer.length;
    const candidates = cheapestOfEach(longer);
    const [cheapest] = candidates.filter((each) => isWrong(each, evidence));
    if (cheapest !== undefined && cheapest.cost < bound) [best, bound] = [cheapest, cheapest.cost];
    const open = candidates.filter(({ spent }) => spent < bound);
    level = [true, false].flatMap((isMistaken) =>
      open.filter(({ steps }) => steps.some(hasMistake) === isMistaken).slice(0, beamWidth),
    );
  }
  const isConfirmed = best?.steps.some((step) => isAmong(step, evidence.running.stepping.flat()));
  return bound <= costMax || isConfirmed ? best : undefined;
}

/** The verdict has ruled out each sequence without a mistake, for a reason not known here. */
function isWrong(sequence: Sequence, evidence: Evidence): boolean {
  return sequence.steps.some(hasMistake) || costOfResult(sequence, evidence) > 0;
}

/** The cheapest sequence that leads to each state by the same actions, the cheapest first. */
function cheapestOfEach(sequences: readonly Sequence[]): readonly Sequence[] {
  const cheapest = new Map<string, Sequence>();
  for (const each of sequences.toSorted((a, b) => a.cost - b.cost)) {
    const key = `${each.state.map(codeOf)} ${each.steps.map(({ action }) => action).sort()}`;
    if (!cheapest.has(key)) cheapest.set(key, each);
  }
  return [...cheapest.values()];
}

function extensions(sequence: Sequence, evidence: Evidence, bound: number): readonly Sequence[] {
  const { comparison, steps, state: from } = sequence;
  const isIdle = (step: IntendedStep): boolean => {
    if (!isSameState(step.state, from)) return false;
    // A function may return a step that changes nothing. The sequence still needs its action.
    const isNeeded = isAmong(step, evidence.running.stepping.flat()) && !hasMistake(step);
    return !isNeeded || steps.some(({ action }) => action === step.action);
  };
  return evidence
    .stepsFrom(from)
    .filter(({ state }) => comparison.isOwn(from, state))
    .flatMap((step) => [step, ...withWrongValue(step, sequence, evidence)])
    .filter((step) => !isIdle(step))
    .flatMap((step) => {
      const spent = sequence.spent + costOfStep(step, sequence, evidence);
      const longer = { comparison, steps: [...steps, step], state: step.state, spent };
      return spent < bound ? [priced(longer, evidence)] : [];
    });
}

/**
 * The same step with the code's value in one of its variables. Later actions read that value.
 *
 * An action may compute a value, test it and write it, as `Commit` does with the index that a
 * quorum has reached. One wrong value then also opens the guard. So an action that writes a single
 * variable may have both mistakes.
 */
function withWrongValue(
  step: MistakenStep,
  { comparison, state: from }: Sequence,
  { spec }: Evidence,
): readonly IntendedStep[] {
  const writes = writesOf(spec, step);
  const isAllowed = step.mistake === undefined;
  if (!isAllowed && (step.mistake !== 'guard' || writes.length > 1)) return [];
  const byCode = comparison.withCodeValues(step.state);
  return writes
    .filter((at) => byCode[at] !== step.state[at] && (isAllowed || byCode[at] !== from[at]))
    .map((at) => ({
      ...step,
      correct: step.state,
      state: step.state.with(at, byCode[at] as Value),
    }));
}

export function writesOf(spec: Spec, { action }: MistakenStep): readonly number[] {
  return spec.actions.get(action)?.writes() ?? [];
}

export function isAmong({ names }: MistakenStep, actions: readonly string[]): boolean {
  return names.some((name) => actions.includes(name));
}

function costOfStep(
  step: IntendedStep,
  { comparison, steps, state: from }: Sequence,
  { running, mentioned }: Evidence,
): number {
  const { action, mistake, correct, state, args } = step;
  let cost = costs.eachAction + (steps.some(hasMistake) ? costs.afterMistake : 0);
  if (correct !== undefined) {
    cost += mistake === undefined ? costs.variable : costs.valueBehindGuard;
    cost += placesBetween(correct, state) * costs.eachPlace;
    const isInvented = state.some((value, at) => value !== correct[at] && value !== from[at]);
    if (isInvented) cost += costs.inventedValue;
  }
  if (mistake !== undefined) {
    const isAgain = steps.some((each) => each.action === action && each.mistake === mistake);
    cost += isAgain ? costs.sameMistakeAgain : costs[mistake];
  }
  if (!isAmong(step, running.seen)) {
    if (running.seen.length > 0)
      cost += hasMistake(step) ? costs.unseenMistake : costs.unseenAction;
    if (step.names.some(isFailureName)) cost += costs.failureAction;
  }
  for (const value of args) {
    if (comparison.isOtherMessage(value)) cost += costs.otherMessage;
    else if (!mentioned.has(value)) cost += costs.otherArgument;
  }
  return cost;
}

function priced(sequence: Omit<Sequence, 'cost'>, evidence: Evidence): Sequence {
  const missing = evidence.running.stepping.filter(
    (actions) => !sequence.steps.some((step) => isAmong(step, actions)),
  );
  const cost = sequence.spent + missing.length * costs.missingAction;
  return { ...sequence, cost: cost + costOfResult(sequence, evidence) };
}

/** The cost of the differences between the end of the sequence and the code's state. */
function costOfResult(
  { comparison, steps, state }: Omit<Sequence, 'cost'>,
  { spec }: Evidence,
): number {
  const byCode = comparison.withCodeValues(state);
  let cost = placesBetween(state, byCode) * costs.eachPlace;
  for (const [at, value] of state.entries()) {
    if (value === byCode[at]) continue;
    const isWritten = steps.some((step) => writesOf(spec, step).includes(at));
    // The tie goes to the sequence that has the wrong value in the action that wrote it.
    cost += isWritten ? costs.variable + costs.otherArgument : costs.unwrittenVariable;
  }
  // A broadcast with a wrong field is one mistake, however many messages it has.
  const disagreements = comparison.messageDisagreements(state);
  for (const { kind, brief } of new Map(disagreements.map((one) => [one.brief, one])).values())
    cost += costs[kind] + (brief.split(' and ').length - 1) * costs.sameMistakeAgain;
  return cost + disagreements.length * costs.eachPlace;
}

/** A large number must not outweigh a whole mistake. */
const placesMax = 8;

function placesBetween(state: State, other: State): number {
  const distances = state.map((value, at) => distanceBetween(value, other[at] as Value));
  return Math.min(
    placesMax,
    distances.reduce((sum, distance) => sum + distance, 0),
  );
}
