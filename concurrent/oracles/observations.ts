/** Validates the observed states of a run, as a trace whose lines name no action. */
import { remarksOnObjects } from '../../harness/conformance/mapping/record-or-function.ts';
import { orError } from '../../harness/tla/diagnostic.ts';
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import { reloaded, valueCount } from '../../harness/tla/reload.ts';
import type { State } from '../../harness/tla/spec.ts';
import { codeOf } from '../../harness/tla/values/intern.ts';
import type { Value } from '../../harness/tla/values/value.ts';
import type { TraceHeader } from '../../harness/validation/trace/header.ts';
import { agrees, withLogged } from '../../harness/validation/trace/logged.ts';
import { reportObservedInvariant } from '../../harness/validation/trace/rejection.ts';
import type { Place } from '../../harness/validation/trace/state-path.ts';
import { readStart, type Trace, type TraceEvent } from '../../harness/validation/trace/trace.ts';
import { validate } from '../../harness/validation/trace/validate.ts';
import type { ValidateResult } from '../../harness/validation/trace/validate-result.ts';
import type { Finding } from '../finding.ts';
import type { Recording } from '../run/recording.ts';
import { remarksOnUndefined } from '../run/snapshot.ts';
import { inThisRealm } from './realm.ts';
import { wrongRepresentation } from './representation.ts';

/** The engine never frees a value, so the specification is loaded again after this many. */
const valuesMax = 300_000;
/** The limit on remembered outcomes. Many schedules give the same states, above all during shrinking. */
const outcomesMax = 2000;
/** The limit on the states that a rejected one is compared with, to find a wrong type. */
const successorsMax = 20_000;

const withinChanges = 'The state was observed only when the code yielded to the event loop.';

interface Outcome extends Partial<ValidateResult> {
  /** The steps that an accepted run needs, although the test neither observed nor declared them. */
  readonly assumptions?: readonly string[];
}

export class ObservationChecker {
  #spec: LoadedSpec;
  readonly #header: TraceHeader;
  readonly #outcomes = new Map<string, Outcome>();

  /** Throws TypeError if the header names an unknown action. */
  constructor(spec: LoadedSpec, header: TraceHeader) {
    readStart(spec, header);
    this.#spec = spec;
    this.#header = header;
  }

  /** Throws TypeError if the observations are not states of the specification. */
  check(recording: Recording): Finding | undefined {
    if (this.#outcomes.size > outcomesMax) this.#outcomes.clear();
    if (valueCount(this.#spec) > valuesMax) {
      this.#spec = reloaded(this.#spec, []).spec;
      this.#outcomes.clear();
    }
    const places = this.#placesOf(recording);
    const { events, key } = this.#eventsOf(recording, places);
    const outcome = this.#outcomes.get(key) ?? this.#outcomeOf(events, places);
    this.#outcomes.set(key, outcome);
    if (outcome.failure ?? outcome.error) return this.#findingOf(outcome, recording);
    const { module, variables, steps } = this.#spec;
    if (events.length > 1) recording.tried.add('spec');
    for (const name of Object.keys(outcome.actions ?? {})) recording.tried.add(`action ${name}`);
    recording.declaredActions = steps;
    recording.remarks.push(withinChanges, ...(outcome.assumptions ?? []));
    const hidden = variables.filter((name) => !places.some(({ text }) => text === name));
    if (hidden.length > 0 && events.length > 0)
      recording.remarks.push(`Not observed, but inferred: ${hidden.join(', ')} of ${module}.`);
    return undefined;
  }

  #placesOf({ observations }: Recording): readonly Place[] {
    const { module, variables } = this.#spec;
    const names = new Set(observations.flatMap(({ values }) => Object.keys(values)));
    return [...names].map((text) => {
      if (!variables.includes(text))
        throw new TypeError(
          `observe: ${module} has no variable ${text}; it has ${variables.join(', ')}`,
        );
      if (!observations.every(({ values }) => Object.hasOwn(values, text)))
        throw new TypeError(`observe must return ${text} always or never`);
      return { text, variable: variables.indexOf(text), steps: [] };
    });
  }

  /** A Set in another order is a new snapshot, but no event. */
  #eventsOf(
    { observations }: Recording,
    places: readonly Place[],
  ): { events: readonly TraceEvent[]; key: string } {
    const events: TraceEvent[] = [];
    const keys = places.map(({ text }) => text);
    let last: readonly Value[] = [];
    for (const [line, { values }] of observations.entries()) {
      const earlier = observations[line - 1]?.values;
      const state = places.map(({ text }, at) =>
        values[text] === earlier?.[text] ? last[at]! : this.#valueOf(text, values[text]),
      );
      if (state.every((value, at) => value === last[at])) continue;
      last = state;
      keys.push(`${line}:${state.map(codeOf)}`);
      const after = places.map((place, at) => ({ place, is: state[at]! }));
      events.push({ line, actions: undefined, before: [], after });
    }
    return { events, key: keys.join(' ') };
  }

  #valueOf(name: string, plain: unknown): Value {
    try {
      return this.#spec.toValue(inThisRealm(plain));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw new TypeError(`observe returned an invalid value for ${name}: ${error.message}`);
    }
  }

  #outcomeOf(events: readonly TraceEvent[], places: readonly Place[]): Outcome {
    const outcome = this.#validate(events, places);
    if ((outcome.failure ?? outcome.error) === undefined)
      return { ...outcome, assumptions: this.#assumptionsOf(outcome, events) };
    const at = events.findIndex(({ line }) => line === (outcome.failure ?? outcome.suspect)?.line);
    const spec = this.#spec;
    // With hidden variables, the state before a later change is not known here.
    if (at < 0 || (at > 0 && places.length < spec.variables.length)) return outcome;
    const error = orError(() => {
      const allowed =
        at === 0
          ? spec.initialStates()
          : spec
              .successors(this.#stateOf(events[at - 1]!), successorsMax)
              .map(({ state }) => state);
      return wrongRepresentation(allowed, this.#stateOf(events[at]!), places);
    });
    return typeof error === 'string' ? { ...outcome, error } : outcome;
  }

  #assumptionsOf({ unlogged = 0 }: Outcome, [first]: readonly TraceEvent[]): readonly string[] {
    const spec = this.#spec;
    const assumptions: string[] = [];
    if (first && !spec.initialStates().some((state) => agrees(first.after, state, state)))
      assumptions.push(
        `The first observed state is not an initial state of ${spec.module}, so create was assumed to have taken steps.`,
      );
    if (unlogged > 0 && this.#header.unloggedMax === undefined)
      assumptions.push(
        `A change was explained by several steps of ${spec.module}. To require single steps, set unloggedMax: 0.`,
      );
    return assumptions;
  }

  /** Hidden variables have a placeholder. */
  #stateOf({ after }: TraceEvent): State {
    const blank = this.#spec.variables.map(() => 0);
    return withLogged(after, blank)!;
  }

  #validate(events: readonly TraceEvent[], places: readonly Place[]): Outcome {
    const [spec, header] = [this.#spec, this.#header];
    const trace = { file: 'state', header, events, isObserved: true, ...readStart(spec, header) };
    if (header.unloggedMax === undefined)
      return this.#falseInvariant(trace, places) ?? validate(spec, trace);
    // A forbidden step is nearer to the cause than the invariant that it breaks.
    const result = validate(spec, trace);
    return (result.verdict === 'unknown' && this.#falseInvariant(trace, places)) || result;
  }

  /** An invariant of observed variables is false whatever the steps were, so no limit of the search bears on it. */
  #falseInvariant(trace: Trace, places: readonly Place[]): Outcome | undefined {
    const spec = this.#spec;
    const observed = places.map(({ variable }) => variable);
    for (const event of trace.events) {
      const state = this.#stateOf(event);
      const name = orError(() => spec.violatedInvariant(state, observed));
      if (typeof name !== 'string') continue;
      const fault = { kind: 'invariant', name, spec, state, event, position: event.line } as const;
      return { failure: reportObservedInvariant(trace, fault) };
    }
    return undefined;
  }

  #findingOf({ failure, suspect, error, remarks = [] }: Outcome, run: Recording): Finding {
    const spec = this.#spec;
    const found = failure ?? suspect;
    const { values = {}, where } = run.observations[found?.line ?? 0] ?? {};
    const isCertain = error === undefined && failure?.kind !== 'evaluation';
    const explain = (): string =>
      [
        error,
        found?.story,
        where && `The code made the change ${where}.`,
        ...remarksOnObjects(spec, inThisRealm(values) as typeof values),
        ...remarksOnUndefined(run.undefinedVariables),
        ...remarks.map((remark) => `Note: ${remark}.`),
      ]
        .filter(Boolean)
        .join('\n\n');
    const verdict = isCertain ? 'violation' : 'unknown';
    return { verdict, kind: 'spec', explain, ...(found && { line: found.line }) };
  }
}
