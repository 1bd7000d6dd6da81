/**
 * Checks a run against a mapping that hides some variables, and names the actions of each event. A
 * world then determines only the *visible* variables, so the check keeps *candidates*: all states
 * of the specification that are consistent with the run so far.
 *
 * For example, the action `Choose` sets the hidden variable `secret` to 1 or 2, so two candidates
 * follow it. The action `Reveal` then copies `secret` to a visible variable. If the code shows 2,
 * one candidate is left. If the code shows 3, none is left, and the step is refused.
 *
 * The hidden choices belong to the specification, so one valid candidate is enough. A candidate
 * that violates a property is dropped, and the run fails only if it was the last. Only replay
 * supports hidden variables. For a mapping by name, following/follower.ts does this job.
 */

import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import { EnumerationError, EvaluationError, orError } from '../../tla/diagnostic.ts';
import { successorsMax } from '../../tla/fair-steps.ts';
import type { State } from '../../tla/spec.ts';
import { intern } from '../../tla/values/intern.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { SuccessorLimitError } from './allowed-steps.ts';
import { abstractionOf, MappingError, type NamedAction, showAction } from './dictionary.ts';
import { differences } from './difference.ts';
import type { Explained, Forbidden, Reading } from './explained.ts';
import { type Finding, forbiddenStep, violatedInitially, violatedInvariant } from './finding.ts';
import { brokenProperty, stepsOf } from './named-steps.ts';
import type { RunEnd } from './run-end.ts';
import type { Session } from './session.ts';
import { areEnabled, claimedIn, isRequired, stutterOf } from './stuttering.ts';

/** The code's value of each variable, by its index. A hidden variable has `undefined`. */
type VisibleValues = readonly (Value | undefined)[];

/** Some actions with all their arguments, and the states that they pass through. */
interface Path {
  readonly actions: readonly NamedAction[];
  /** It begins with a candidate, and has one more state than there are actions. */
  readonly path: readonly State[];
}

/** A failed attempt to explain a step from one candidate. */
interface Attempt {
  readonly candidate: State;
  /** The index of the action at fault, and the state in which that action begins. */
  readonly failing: number;
  readonly beforeFailing: State;
  /** The state that the actions lead to. It is the candidate itself if an action is not enabled. */
  readonly result: State;
  /** The number of places in which the result differs from the code. */
  readonly distance: number;
  readonly text: string;
}

/** With more candidates than this, the run is no longer checked against the specification. */
const candidatesMax = 2_000;
/** The most steps of one action from all candidates together. */
const stepsMax = 200_000;
/** The most attempts that a report lists. */
const listedAttemptsMax = 8;

export class CandidateStates {
  /** The reason why the run can no longer be checked, if any. */
  lost: string | undefined;
  readonly #session: Session;
  #candidates: readonly State[] = [];

  constructor(session: Session) {
    this.#session = session;
  }

  /** The first candidates are the initial states that agree with the initial world. */
  begin(): Finding | undefined {
    const { spec, initial, states } = this.#session;
    const visible = visibleValues(this.#session, initial);
    const listed = orError(() => spec.initialStates(undefined, stepsMax));
    if (listed instanceof EvaluationError) return this.#giveUp('at the start', listed);
    if (listed.length === stepsMax)
      return this.#giveUp(
        'at the start',
        new SuccessorLimitError(`Init has ${stepsMax} states or more`),
      );
    const initialStates = listed.map((state) => states.canonical(state));
    const agreeing = initialStates.filter((state) => agrees(state, visible));
    if (agreeing.length === 0) {
      const state = withHiddenValues(visible, initialStates[0] ?? []);
      return { kind: 'initial', name: 'Init', class: 'initial', state };
    }
    const allowed = agreeing.filter((state) => spec.violatedInitially(state) === undefined);
    if (allowed.length === 0) return violatedInitially(spec, agreeing[0] as State);
    return this.#replaceCandidates(allowed);
  }

  /** Advances the candidates by one step, and appends one explanation of it to `explained`. */
  take(step: Applied, explained: Explained[]): Finding | undefined {
    const count = explained.length;
    try {
      if (this.lost === undefined) return this.#advance(step, explained);
    } catch (error) {
      this.#giveUp(`at event ${step.before.time}`, error);
    }
    explained[count] ??= { kind: 'stutter' };
    return undefined;
  }

  /** Undefined if the comparison has ended before the run. */
  end(explained: readonly Explained[]): RunEnd | undefined {
    const candidates = this.#candidates;
    const [state] = candidates;
    if (state === undefined || this.lost !== undefined) return undefined;
    return {
      state,
      candidates: () => candidates,
      verdictAt: (index) => explained[index] as Explained,
      verdictOn: (step) => {
        const copy = new CandidateStates(this.#session);
        const verdicts: Explained[] = [];
        copy.#candidates = candidates;
        copy.take(step, verdicts);
        return verdicts[0] as Explained;
      },
    };
  }

  /** Too many values of a hidden variable say nothing against the code. Other errors are thrown. */
  #giveUp(where: string, error: unknown): undefined {
    if (!(error instanceof SuccessorLimitError || error instanceof EnumerationError)) throw error;
    const reason = error.message.replace(/\s+/g, ' ');
    this.lost = `the states that explain the run cannot be listed ${where}: ${reason}; hide fewer variables, or use smaller sets`;
  }

  #advance(step: Applied, explained: Explained[]): Finding | undefined {
    const before = visibleValues(this.#session, step.before);
    const after = visibleValues(this.#session, step.after);
    const readings = this.#session.readingsOf(step);
    const pathsByEnd = new Map<State, Path>();
    const [violation] = readings.flatMap((actions) => this.#addPaths(pathsByEnd, actions, after));

    // If no visible variable has changed, some or all of the named actions need not have happened.
    const looksUnchanged = before.every((value, index) => value === after[index]);
    const required = looksUnchanged
      ? readings.map((actions) => this.#requiredWithoutChange(actions))
      : readings;
    const mayBeStutter =
      looksUnchanged && (step.ignored || required.some((actions) => actions.length === 0));
    if (mayBeStutter) {
      // A candidate in which the named actions are enabled must take them.
      const claimed = step.ignored ? [] : claimedIn(this.#session, step, readings.at(-1) ?? []);
      const enabled = this.#candidates.map((state) =>
        areEnabled(this.#session.spec, claimed, state),
      );
      const idle = this.#candidates.filter((_, index) => enabled[index] !== true);
      if (claimed.length !== readings.at(-1)?.length) this.#addPaths(pathsByEnd, claimed, after);
      if (idle.length + pathsByEnd.size === 0) return this.#refuse(claimed, after, explained);
      explained.push(explainStutter(step, readings, pathsByEnd, enabled.includes(false)));
      return this.#replaceCandidates([...new Set([...idle, ...pathsByEnd.keys()])]);
    }
    for (const [index, actions] of required.entries()) {
      const omitsSomeAction = actions.length !== readings[index]?.length;
      if (omitsSomeAction) this.#addPaths(pathsByEnd, actions, after);
    }

    const [firstPath] = pathsByEnd.values();
    if (firstPath !== undefined) {
      explained.push({ kind: 'actions', actions: firstPath.actions, path: firstPath.path });
      return this.#replaceCandidates([...pathsByEnd.keys()]);
    }
    if (violation === undefined) return this.#refuse(required[0] ?? [], after, explained);
    explained.push(violation);
    return forbiddenStep(this.#session.spec, violation);
  }

  /**
   * The actions that must have happened although no visible variable has changed. If the actions
   * write only hidden variables, then no change was to be expected, so they are required too.
   */
  #requiredWithoutChange(actions: Reading): Reading {
    const { spec, mapping } = this.#session;
    const written = actions.flatMap(({ name }) => spec.actions.get(name)?.writes() ?? []);
    const writesOnlyHidden = written.every((index) =>
      mapping.hidden?.includes(spec.variables[index] as string),
    );
    return actions.filter(
      (action) => (writesOnlyHidden && !action.mayStutter) || isRequired(this.#session, action),
    );
  }

  /**
   * Takes the actions from every candidate, and adds each path that ends with the code's visible
   * values to `pathsByEnd`. A path that violates an action property is returned instead.
   */
  #addPaths(pathsByEnd: Map<State, Path>, actions: Reading, after: VisibleValues): Forbidden[] {
    if (actions.length === 0) return [];
    let paths: readonly Path[] = this.#candidates.map(emptyPathFrom);
    for (const action of actions) paths = this.#extendAll(paths, action);
    const violations: Forbidden[] = [];
    for (const path of paths) {
      const end = endOf(path);
      if (!agrees(end, after) || pathsByEnd.has(end)) continue;
      const violation = brokenProperty(this.#session.spec, path);
      if (violation === undefined) pathsByEnd.set(end, path);
      else violations.push(violation);
    }
    return violations;
  }

  /**
   * Extends the paths by one action, in every possible way. One path is kept for each resulting
   * state, preferably a path that violates no action property. Throws SuccessorLimitError.
   */
  #extendAll(paths: readonly Path[], action: NamedAction): readonly Path[] {
    const { spec, states } = this.#session;
    const pathsByEnd = new Map<State, Path>();
    let count = 0;
    for (const earlier of paths) {
      for (const step of stepsOf(spec, action, endOf(earlier), successorsMax)) {
        if (++count === stepsMax)
          throw new SuccessorLimitError(
            `${action.name} has ${stepsMax} steps or more from the states that are consistent with the run`,
          );
        const end = states.canonical(step.state);
        const rival = pathsByEnd.get(end);
        if (rival !== undefined && brokenProperty(spec, rival) === undefined) continue;
        pathsByEnd.set(end, {
          actions: [...earlier.actions, step.action],
          path: [...earlier.path, end],
        });
      }
    }
    return [...pathsByEnd.values()];
  }

  /** The states that satisfy the invariants become the candidates. If none does, the run fails. */
  #replaceCandidates(states: readonly State[]): Finding | undefined {
    const valid = states.filter((state) => this.#session.violatedInvariant(state) === undefined);
    const [firstState] = states;
    if (valid.length === 0 && firstState !== undefined) {
      const name = this.#session.violatedInvariant(firstState) as string;
      return violatedInvariant(this.#session.spec, name, firstState);
    }
    if (valid.length > candidatesMax)
      this.lost = `more than ${candidatesMax} states of the specification are consistent with the run: the mapping hides too many variables`;
    this.#candidates = valid;
    return undefined;
  }

  // The report of a refused step.

  /** Reports the step from the candidate that comes closest, and lists the other attempts. */
  #refuse(actions: Reading, after: VisibleValues, explained: Explained[]): Finding {
    let attempts: Attempt[] = [];
    for (const state of this.#candidates)
      if (attempts.length < successorsMax)
        attempts = attempts.concat(this.#attemptsFrom(state, actions, after));
    attempts.sort((a, b) => a.distance - b.distance);
    const [closest] = attempts;
    const before = closest?.candidate ?? (this.#candidates[0] as State);
    const forbidden: Forbidden = {
      kind: 'forbidden',
      actions,
      failing: closest?.failing ?? 0,
      from: closest?.beforeFailing ?? before,
      before,
      after: withHiddenValues(after, closest?.result ?? before),
    };
    explained.push(forbidden);
    const tried = { states: this.#candidates.length, attempts: listAttempts(attempts) };
    return { ...forbiddenStep(this.#session.spec, forbidden), tried } as Finding;
  }

  /**
   * Takes the actions from one candidate, and describes how each result misses the code's state.
   */
  #attemptsFrom(candidate: State, actions: Reading, after: VisibleValues): readonly Attempt[] {
    const prefix = this.#hiddenValuesText(candidate);
    let paths: readonly Path[] = [emptyPathFrom(candidate)];
    for (const [failing, action] of actions.entries()) {
      const beforeFailing = endOf(paths[0] as Path);
      paths = this.#extendAll(paths, action);
      if (paths.length > 0) continue;
      const text = `${prefix}${showAction(action)} is not enabled`;
      return [{ candidate, failing, beforeFailing, result: candidate, distance: Infinity, text }];
    }
    return paths.map((path) => this.#wrongResult(path, prefix, after));
  }

  /** All actions of the path were enabled, so the last one is blamed for the wrong result. */
  #wrongResult({ actions, path }: Path, prefix: string, after: VisibleValues): Attempt {
    const result = path.at(-1) as State;
    const wrongPlaces = differences(this.#session.spec, [result, withHiddenValues(after, result)]);
    const clauses = wrongPlaces.map(
      ({ path: place, values: [bySpec, byCode] }) => `${place} ${bySpec}, not ${byCode}`,
    );
    const sequence = actions.map(showAction).join(', then ') || 'a stutter';
    const failing = Math.max(0, actions.length - 1);
    return {
      candidate: path[0] as State,
      failing,
      beforeFailing: path[failing] as State,
      result,
      distance: wrongPlaces.length,
      text: `${prefix}${sequence} makes ${clauses.join('; ')}`,
    };
  }

  /** The beginning of an attempt's text, such as `with secret = 2: `. */
  #hiddenValuesText(state: State): string {
    const { spec, mapping } = this.#session;
    const values = (mapping.hidden ?? []).map(
      (name) => `${name} = ${show(state[spec.variables.indexOf(name)] as Value)}`,
    );
    return values.length === 0 ? '' : `with ${values.join(', ')}: `;
  }
}

export function visibleValues({ spec, mapping }: Session, world: World): VisibleValues {
  const plain = abstractionOf(mapping, world);
  return spec.variables.map((name) => {
    if (mapping.hidden?.includes(name)) return undefined;
    try {
      return intern(spec.toValue(plain[name]));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw new MappingError(
        `the abstraction returns an invalid value for ${name}: ${error.message}`,
      );
    }
  });
}

/** The named actions count as checked if some candidate could take them, and the node has acted. */
function explainStutter(
  step: Applied,
  readings: readonly Reading[],
  pathsByEnd: ReadonlyMap<State, Path>,
  isDisabled: boolean,
): Explained {
  if (step.ignored) return stutterOf([], []);
  const [firstPath] = pathsByEnd.values();
  return stutterOf(readings.at(-1) as Reading, firstPath?.actions ?? [], isDisabled);
}

function listAttempts(attempts: readonly Attempt[]): readonly string[] {
  const texts = [...new Set(attempts.map(({ text }) => text))];
  const unlisted = texts.length - listedAttemptsMax;
  return unlisted > 0 ? [...texts.slice(0, listedAttemptsMax), `and ${unlisted} more`] : texts;
}

function emptyPathFrom(state: State): Path {
  return { actions: [], path: [state] };
}

function endOf({ path }: Path): State {
  return path.at(-1) as State;
}

function agrees(state: State, visible: VisibleValues): boolean {
  return visible.every((value, index) => value === undefined || value === state[index]);
}

/** A whole state: the code's visible values, with the hidden values of `source`. */
function withHiddenValues(visible: VisibleValues, source: State): State {
  return visible.map((value, index) => value ?? (source[index] as Value));
}
