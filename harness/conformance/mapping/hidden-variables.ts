/**
 * Tracks the set of spec states that are consistent with a run, for a mapping that hides variables.
 * Each event keeps the successors, under the mapped actions, that match the visible variables. If
 * none is left, the spec cannot explain the run. States that violate an invariant are discarded.
 * Only replay supports hidden variables.
 */

import type { Applied } from '../../simulation/apply.ts';
import type { World } from '../../simulation/world.ts';
import type { State } from '../../tla/spec.ts';
import { intern } from '../../tla/values/intern.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { abstractionOf, MappingError, type NamedAction, showAction } from './dictionary.ts';
import { differences } from './difference.ts';
import type { Explained, Forbidden, Reading } from './explained.ts';
import { type Finding, forbiddenStep, violatedInitially, violatedInvariant } from './finding.ts';
import { brokenProperty, stepsOf } from './named-steps.ts';
import type { Session } from './session.ts';
import { isRequired, stutterOf } from './stuttering.ts';

/** The visible value of each variable; undefined for a hidden one. */
type VisibleValues = readonly (Value | undefined)[];

/** One path to a state: the actions with all their arguments, and the states in between. */
interface Path {
  readonly actions: readonly NamedAction[];
  readonly path: readonly State[];
}

/** With more candidate states than this, the run is no longer checked against the spec. */
const statesMax = 2_000;
/** The number of attempted steps listed in a report. */
const listedMax = 8;

export class CandidateStates {
  /** The reason why the run can no longer be checked, if any. */
  lost: string | undefined;
  readonly #session: Session;
  #states: readonly State[] = [];

  constructor(session: Session) {
    this.#session = session;
  }

  begin(): Finding | undefined {
    const { spec, initial, states } = this.#session;
    const seen = this.#visibleValues(initial);
    const all = spec.initialStates().map((state) => states.canonical(state));
    const fitting = all.filter((state) => agrees(state, seen));
    if (fitting.length === 0) {
      const state = completed(seen, all[0] ?? []);
      return { kind: 'initial', name: 'Init', class: 'initial', state };
    }
    const allowed = fitting.filter((state) => spec.violatedInitially(state) === undefined);
    return allowed.length > 0 ? this.#keep(allowed) : violatedInitially(spec, fitting[0] as State);
  }

  /**
   * Advances the candidates by one step. Appends the explanation of the first remaining candidate
   * to `explained`.
   */
  take(step: Applied, explained: Explained[]): Finding | undefined {
    if (this.lost !== undefined) {
      explained.push({ kind: 'stutter' });
      return undefined;
    }
    const before = this.#visibleValues(step.before);
    const after = this.#visibleValues(step.after);
    const looksUnchanged = before.every((value, i) => value === after[i]);
    const readings = this.#session.readingsOf(step);
    const paths = new Map<State, Path>();
    const violations = readings.flatMap((actions) => this.#addPaths(actions, after, paths));
    const required = looksUnchanged ? readings.map((actions) => this.#required(actions)) : readings;
    if (looksUnchanged && (step.ignored || required.some((actions) => actions.length === 0))) {
      // The step may be a stutter, so the old candidates stay beside the new ones.
      const [taken] = paths.values();
      const named = step.ignored ? [] : (readings.at(-1) as Reading);
      explained.push(stutterOf(named, step.ignored ? [] : (taken?.actions ?? [])));
      return this.#keep([...new Set([...this.#states, ...paths.keys()])]);
    }
    // The step may also consist of the required actions alone.
    for (const [index, actions] of required.entries())
      if (actions.length !== readings[index]?.length) this.#addPaths(actions, after, paths);
    const [first] = paths.values();
    const [violation] = violations;
    if (first === undefined && violation !== undefined) {
      explained.push(violation);
      return forbiddenStep(this.#session.spec, violation);
    }
    if (first === undefined) return this.#refuse(required, after, explained);
    const { actions, path } = first;
    explained.push({ kind: 'actions', actions, path });
    return this.#keep([...paths.keys()]);
  }

  /**
   * The actions that must have happened although no visible variable has changed. If the actions
   * write only hidden variables, then no change was to be expected, so they are required too.
   */
  #required(actions: Reading): Reading {
    const { spec, mapping } = this.#session;
    const written = actions.flatMap(({ name }) => spec.actions.get(name)?.writes() ?? []);
    const writesOnlyHidden = written.every((i) =>
      mapping.hidden?.includes(spec.variables[i] as string),
    );
    return actions.filter(
      (action) => (writesOnlyHidden && !action.mayStutter) || isRequired(this.#session, action),
    );
  }

  /**
   * Adds the paths that match the visible state. Returns those that match but violate an action
   * property.
   */
  #addPaths(
    actions: readonly NamedAction[],
    after: VisibleValues,
    paths: Map<State, Path>,
  ): Forbidden[] {
    if (actions.length === 0) return [];
    const violations: Forbidden[] = [];
    let frontier: readonly Path[] = this.#states.map((state) => ({ actions: [], path: [state] }));
    for (const action of actions) frontier = this.#extended(frontier, action);
    for (const candidate of frontier) {
      const state = candidate.path.at(-1) as State;
      if (!agrees(state, after) || paths.has(state)) continue;
      const violation = brokenProperty(this.#session.spec, candidate);
      if (violation === undefined) paths.set(state, candidate);
      else violations.push(violation);
    }
    return violations;
  }

  /**
   * Extends the paths by one action. Keeps one path for each state, preferring one that violates no
   * action property.
   */
  #extended(frontier: readonly Path[], action: NamedAction): readonly Path[] {
    const { spec, states } = this.#session;
    const next = new Map<State, Path>();
    for (const { actions, path } of frontier) {
      for (const step of stepsOf(spec, action, path.at(-1) as State)) {
        const state = states.canonical(step.state);
        const known = next.get(state);
        if (known !== undefined && brokenProperty(spec, known) === undefined) continue;
        next.set(state, { actions: [...actions, step.action], path: [...path, state] });
      }
    }
    return [...next.values()];
  }

  /** Keeps the states that satisfy the invariants. Returns a finding only if no state does. */
  #keep(states: readonly State[]): Finding | undefined {
    const sound = states.filter((state) => this.#session.violatedInvariant(state) === undefined);
    const [broken] = states;
    if (sound.length === 0 && broken !== undefined) {
      const name = this.#session.violatedInvariant(broken) as string;
      return violatedInvariant(this.#session.spec, name, broken);
    }
    if (sound.length > statesMax)
      this.lost = `more than ${statesMax} states of the specification are consistent with the run: the mapping hides too many variables`;
    this.#states = sound;
    return undefined;
  }

  /**
   * Reports the forbidden step from the closest candidate, and lists the attempts from the others.
   */
  #refuse(
    readings: readonly (readonly NamedAction[])[],
    after: VisibleValues,
    explained: Explained[],
  ): Finding {
    const { spec } = this.#session;
    const [actions = []] = readings;
    const attempts = this.#states.flatMap((from) => this.#attempts(from, actions, after));
    attempts.sort((a, b) => a.distance - b.distance);
    const [best] = attempts;
    const from = best?.from ?? (this.#states[0] as State);
    const to = completed(after, best?.to ?? from);
    const failing = best?.failing ?? 0;
    const forbidden = {
      kind: 'forbidden' as const,
      actions,
      failing,
      from: best?.at ?? from,
      before: from,
      after: to,
    };
    explained.push(forbidden);
    const found = forbiddenStep(spec, forbidden);
    const tried = [...new Set(attempts.map(({ text }) => text))];
    const more = tried.length > listedMax ? [`and ${tried.length - listedMax} more`] : [];
    return {
      ...found,
      tried: { states: this.#states.length, attempts: [...tried.slice(0, listedMax), ...more] },
    } as Finding;
  }

  /**
   * Takes the actions from one candidate, and describes how each outcome misses the code's state.
   */
  #attempts(
    from: State,
    actions: readonly NamedAction[],
    after: VisibleValues,
  ): readonly Attempt[] {
    let frontier: readonly Path[] = [{ actions: [], path: [from] }];
    const prefix = this.#hiddenValuesText(from);
    for (const [failing, action] of actions.entries()) {
      const next = this.#extended(frontier, action);
      const at = frontier[0]?.path.at(-1) as State;
      if (next.length === 0) {
        const text = `${prefix}${showAction(action)} is not enabled`;
        return [{ from, at, to: from, failing, distance: Number.POSITIVE_INFINITY, text }];
      }
      frontier = next;
    }
    return frontier.map((candidate) => this.#describeMiss(candidate, prefix, after));
  }

  #describeMiss({ actions, path }: Path, prefix: string, after: VisibleValues): Attempt {
    const to = path.at(-1) as State;
    const places = differences(this.#session.spec, [to, completed(after, to)]);
    const words = places.map(
      ({ path: place, values: [spec, code] }) => `${place} ${spec}, not ${code}`,
    );
    const by = actions.map(showAction).join(', then ') || 'a stutter';
    const from = path[0] as State;
    const at = path[Math.max(0, path.length - 2)] as State;
    const failing = Math.max(0, actions.length - 1);
    return {
      from,
      at,
      to,
      failing,
      distance: places.length,
      text: `${prefix}${by} makes ${words.join('; ')}`,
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

  #visibleValues(world: World): VisibleValues {
    const { spec, mapping } = this.#session;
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
}

/** A failed attempt to explain a step from one candidate state. */
interface Attempt {
  readonly from: State;
  /** Where the action at fault begins. */
  readonly at: State;
  readonly to: State;
  readonly failing: number;
  readonly distance: number;
  readonly text: string;
}

function agrees(state: State, seen: VisibleValues): boolean {
  return seen.every((value, i) => value === undefined || value === state[i]);
}

/** Fills the hidden variables with their values from `source`. */
function completed(seen: VisibleValues, source: State): State {
  return seen.map((value, i) => value ?? (source[i] as Value));
}
