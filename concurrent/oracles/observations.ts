/**
 * Validates the observed states of a run, as a trace whose actions are inferred unless the test
 * names them.
 */
import { remarksOnObjects } from '../../harness/conformance/mapping/record-or-function.ts';
import { readsOf } from '../../harness/tla/compile/reads.ts';
import { EvaluationError, orError } from '../../harness/tla/diagnostic.ts';
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import { reloaded, weightOf } from '../../harness/tla/reload.ts';
import type { State } from '../../harness/tla/spec.ts';
import type { TraceHeader } from '../../harness/validation/trace/header.ts';
import { agrees, withLogged } from '../../harness/validation/trace/logged.ts';
import { Moves, unloggedMaxDefault } from '../../harness/validation/trace/moves.ts';
import { reportObservedInvariant } from '../../harness/validation/trace/rejection.ts';
import type { Place } from '../../harness/validation/trace/state-path.ts';
import { readStart, type Trace, type TraceEvent } from '../../harness/validation/trace/trace.ts';
import { validate } from '../../harness/validation/trace/validate.ts';
import type { ValidateResult } from '../../harness/validation/trace/validate-result.ts';
import { searchWitness } from '../../harness/validation/trace/witness.ts';
import { showCall } from '../data.ts';
import { type Finding, unknown } from '../finding.ts';
import type { Test } from '../options.ts';
import { type Observation, observedInvariantsAccount, type Recording } from '../run/recording.ts';
import { changesOf as describeChange, remarksOnUndefined } from '../run/snapshot.ts';
import { atEndsOfTurns, type Change, changesOf, eventsOf, withJoinedMessages } from './changes.ts';
import { inThisRealm } from './realm.ts';
import { repeatedAction, withoutRepetitions } from './repetitions.ts';
import { wrongRepresentation } from './representation.ts';

/** The engine never frees a value, so the specification is loaded again after this many. */
const valuesMax = 300_000;
/**
 * The limit on remembered outcomes. Many schedules give the same states, above all during
 * shrinking.
 */
const outcomesMax = 2000;
/** The limit on the states that a rejected one is compared with, to find a wrong type. */
const successorsMax = 20_000;
const candidatesMax = 1000;

interface Outcome extends Partial<ValidateResult> {
  /** The steps that an accepted run needs, although the test neither observed nor declared them. */
  readonly assumptions?: readonly string[];
  /** Set if the search reached its limit on time or states. */
  readonly advice?: string;
  /** With `advice`: the line of the first change that the search has not explained. */
  readonly unexplained?: number;
  /** The line of a change that an accepted run explains only by repeating an action. */
  readonly repeatedAt?: number | undefined;
  /** The failure is a false invariant of observed variables. */
  readonly isObservedInvariant?: boolean;
}

const isAccepted = ({ failure, error }: Outcome): boolean => (failure ?? error) === undefined;

/** What the test has said about a change. */
function describeNames(
  { call, allowed, namedActions }: Partial<Observation>,
  run: Recording,
): string | undefined {
  const listed = (actions: readonly string[]): string =>
    actions
      .map((text) => JSON.parse(text))
      .map(([name, ...args]) => (args.length > 0 ? showCall(name, args) : name))
      .join(', ');
  if (namedActions !== undefined)
    return `env.step says that this change is ${listed(namedActions)}.`;
  if (call === undefined || allowed === undefined) return undefined;
  const text = showCall(call.input.type, run.argumentsOf.get(call.input)!);
  return `The change was made for ${text} of ${call.process}, which spec.actions allows only: ${listed(allowed) || 'nothing'}.`;
}

/** A search that runs out of time is often stuck at a change that is not allowed. */
function describeUnexplained({ observations }: Recording, line: number): string {
  const change = describeChange(observations[line - 1]!.values, observations[line]!.values);
  return `The search did not get past the change to state:${line}, so check whether the specification allows it:\n  ${change}`;
}

export class ObservationChecker {
  #spec: LoadedSpec;
  readonly #header: TraceHeader;
  readonly #test: Test;
  readonly #seconds: number;
  readonly #outcomes = new Map<string, Outcome>();
  /** The variables that each invariant reads. */
  readonly #reads: readonly (readonly [invariant: string, variables: readonly number[]])[];

  /** Throws TypeError if the header names an unknown action. */
  constructor(spec: LoadedSpec, header: TraceHeader, test: Test, seconds: number) {
    readStart(spec, header);
    this.#test = test;
    this.#seconds = seconds;
    this.#spec = spec;
    this.#header = header;
    this.#reads = spec.specification.invariants.map(({ name, expr }) => [
      name,
      [...readsOf([expr], 'current').current],
    ]);
  }

  /** Throws TypeError if the observations are not states of the specification. */
  check(recording: Recording, infers: boolean): Finding | undefined {
    if (this.#outcomes.size > outcomesMax) this.#outcomes.clear();
    if (weightOf(this.#spec) > valuesMax) {
      this.#spec = reloaded(this.#spec, []).spec;
      this.#outcomes.clear();
    }
    const places = this.#placesOf(recording);
    const changes = changesOf(recording.observations);
    recording.observedInvariants = this.#observedInvariants(places);
    const direct = infers ? undefined : this.#outcomeWithoutInference(changes, places, recording);
    const start = performance.now();
    const outcome = direct ?? this.#lenient(changes, (read) => this.#outcomeOf(read, places));
    if (direct === undefined) recording.inferenceMillis = performance.now() - start;
    recording.hasFalseInvariant = outcome.isObservedInvariant === true;
    if (recording.observedInvariants.length > 0 && (outcome.events ?? 0) > 1)
      recording.tried.add(observedInvariantsAccount);
    if (!isAccepted(outcome)) return this.#findingOf(outcome, recording, places);
    if (direct !== undefined) return undefined;
    const { steps } = this.#spec;
    const { events = 0 } = outcome;
    if (events > 1) recording.tried.add('spec');
    for (const name of Object.keys(outcome.actions ?? {})) recording.tried.add(`action ${name}`);
    recording.declaredActions = steps;
    if (outcome.repeatedAt !== undefined)
      recording.doubt ??= repeatedAction(recording, outcome.repeatedAt);
    recording.remarks.push(...(outcome.assumptions ?? []));
    if (this.#test.object === undefined)
      recording.remarks.push(...this.#untied(outcome, recording));
    return undefined;
  }

  #observedInvariants(places: readonly Place[]): readonly string[] {
    const isObserved = (read: number): boolean => places.some(({ variable }) => variable === read);
    const observed = this.#reads.filter(([, reads]) => reads.length > 0 && reads.every(isObserved));
    return [...new Set(observed.map(([name]) => name))];
  }

  /**
   * Checks only the invariants of observed variables. Returns undefined if one of them has no
   * value, since the search of the steps explains such an error.
   */
  #outcomeWithoutInference(
    changes: readonly Change[],
    places: readonly Place[],
    { isDetailed }: Recording,
  ): Outcome | undefined {
    const outcome = orError(() =>
      this.#lenient(changes, (read) => {
        const { events } = eventsOf({ spec: this.#spec, header: this.#header, places }, read);
        const found = this.#falseInvariant(this.#traceOf(events), places, true) ?? {};
        const examined = isDetailed ? this.#withWrongType(found, events, places) : found;
        return { ...examined, events: events.length };
      }),
    );
    return outcome instanceof EvaluationError ? undefined : outcome;
  }

  /** The stricter reading is cheaper, and is enough for most runs. */
  #lenient(changes: readonly Change[], outcomeOf: (read: readonly Change[]) => Outcome): Outcome {
    const strict = outcomeOf(changes);
    if (isAccepted(strict) || strict.advice !== undefined) return strict;
    const joined = withJoinedMessages(changes);
    const lenient = this.#test.microtasks === false ? atEndsOfTurns(joined) : joined;
    if (lenient.every(({ count }) => count === 1)) return strict;
    return outcomeOf(lenient);
  }

  /** What ties no inferred step to the call that took it. */
  #untied({ actions = {} }: Outcome, { argumentsOf, history }: Recording): readonly string[] {
    const { spec = { file: '' } } = this.#test;
    const hasArguments = Object.keys(actions).some(
      (name) => this.#spec.actions.get(name)?.parameters.length,
    );
    const knowsCaller = history.some(({ input, process }) =>
      argumentsOf.get(input)?.includes(process),
    );
    return hasArguments && knowsCaller && spec.actions === undefined
      ? [
          'The arguments of each action were inferred, so a step in the name of another caller would pass. Name them with spec.actions.',
        ]
      : [];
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

  #outcomeOf(changes: readonly Change[], places: readonly Place[]): Outcome {
    const { events, key } = eventsOf({ spec: this.#spec, header: this.#header, places }, changes);
    const outcome = this.#outcomes.get(key) ?? {
      ...this.#judge(events, places),
      events: events.length,
    };
    this.#outcomes.set(key, outcome);
    return outcome;
  }

  #judge(events: readonly TraceEvent[], places: readonly Place[]): Outcome {
    const outcome = this.#validate(events, places);
    if (isAccepted(outcome))
      return {
        ...outcome,
        assumptions: this.#assumptionsOf(events),
        repeatedAt: this.#repetitionIn(outcome, events, places),
      };
    if (outcome.reasonCode !== 'trace-limit') return this.#withWrongType(outcome, events, places);
    const { line } = events[outcome.explained ?? 0] ?? {};
    const isStuck = line !== undefined && line > 0 && outcome.suspect === undefined;
    const advice = this.#adviceOnLimit(places);
    return { ...outcome, advice, ...(isStuck && { unexplained: line }) };
  }

  /** A test that sets `unloggedMax` has said how many steps a change may take. */
  #repetitionIn(
    { unlogged = 0 }: Outcome,
    events: readonly TraceEvent[],
    places: readonly Place[],
  ): number | undefined {
    if (unlogged === 0 || this.#header.unloggedMax !== undefined) return undefined;
    const header = { ...this.#header, unloggedMax: unloggedMaxDefault };
    const trace = { ...this.#traceOf(withoutRepetitions(events, places)), header };
    return validate(this.#spec, trace, { seconds: this.#seconds }).failure?.line;
  }

  /** Blames a failure on `observe` if the rejected state differs only in type from a right one. */
  #withWrongType(
    outcome: Outcome,
    events: readonly TraceEvent[],
    places: readonly Place[],
  ): Outcome {
    const { line } = outcome.failure ?? outcome.suspect ?? {};
    const at = events.findLastIndex((event) => event.line === line);
    if (at < 0) return outcome;
    const error = orError(() =>
      wrongRepresentation(
        this.#statesAfter(events.slice(0, at)),
        this.#stateOf(events[at]!),
        places,
      ),
    );
    return typeof error === 'string'
      ? { ...outcome, error, reasonCode: 'observe-mismatch' }
      : outcome;
  }

  /** Some of the states that may follow these events. */
  #statesAfter(events: readonly TraceEvent[]): readonly State[] {
    const spec = this.#spec;
    if (events.length === 0) return spec.initialStates();
    const moves = new Moves(spec, this.#traceOf(events), candidatesMax, () => {});
    const { furthest } = searchWitness(moves, moves.first(spec.initialStates()));
    if (furthest?.cut.size !== events.length) return [];
    return spec.successors(furthest.state, successorsMax).map(({ state }) => state);
  }

  #adviceOnLimit(places: readonly Place[]): string {
    const hidden = this.#hidden(places);
    const { unlogged, unloggedMax } = this.#header;
    const ways = [
      ...(hidden.length > 0
        ? [
            `observe more of the hidden variables (${hidden.join(', ')}), or use a specification without them`,
          ]
        : []),
      ...(unlogged === undefined
        ? ['list in unlogged the few actions that may precede the last step of a change']
        : []),
      ...(unloggedMax === 0 ? [] : ['lower unloggedMax']),
      'name the actions of each call with spec.actions or env.step',
      'choose smaller constants',
    ];
    return `One run may take ${this.#seconds} s to validate, which millisMax sets. To infer fewer steps: ${ways.join('; ')}.`;
  }

  #hidden(places: readonly Place[]): readonly string[] {
    return this.#spec.variables.filter((name) => !places.some(({ text }) => text === name));
  }

  #traceOf(events: readonly TraceEvent[]): Trace {
    const header = this.#header;
    return { file: 'state', header, events, isObserved: true, ...readStart(this.#spec, header) };
  }

  #assumptionsOf([first]: readonly TraceEvent[]): readonly string[] {
    const spec = this.#spec;
    const assumptions: string[] = [];
    if (first && !spec.initialStates().some((state) => agrees(first.after, state, state)))
      assumptions.push(
        `The first observed state is not an initial state of ${spec.module}, so create was assumed to have taken steps. If create takes none, correct the code's initial state, or the specification's.`,
      );
    return assumptions;
  }

  /** Hidden variables have a placeholder. */
  #stateOf({ after }: TraceEvent): State {
    const blank = this.#spec.variables.map(() => 0);
    return withLogged(after, blank)!;
  }

  #validate(events: readonly TraceEvent[], places: readonly Place[]): Outcome {
    const trace = this.#traceOf(events);
    const search = (): Outcome => validate(this.#spec, trace, { seconds: this.#seconds });
    if (this.#header.unloggedMax === undefined)
      return this.#falseInvariant(trace, places) ?? search();
    // A forbidden step is nearer to the cause than the invariant that it breaks.
    const result = search();
    return (result.verdict === 'unknown' && this.#falseInvariant(trace, places)) || result;
  }

  /**
   * An invariant of observed variables is false whatever the steps were, so no limit of the search
   * bears on it. An invariant that has no value throws if `isStrict`, and is otherwise left to the
   * search.
   */
  #falseInvariant(trace: Trace, places: readonly Place[], isStrict = false): Outcome | undefined {
    const spec = this.#spec;
    const observed = places.map(({ variable }) => variable);
    for (const event of trace.events) {
      if (event.after.length === 0) continue;
      const state = this.#stateOf(event);
      const name = orError(() => spec.violatedInvariant(state, observed));
      if (isStrict && name instanceof EvaluationError) throw name;
      if (typeof name !== 'string') continue;
      const fault = { kind: 'invariant', name, spec, state, event, position: event.line } as const;
      return { failure: reportObservedInvariant(trace, fault), isObservedInvariant: true };
    }
    return undefined;
  }

  /**
   * The ways in which `observe`, and not the code, may have caused a rejection. Only the run for
   * the report looks for them.
   */
  #adviceOnObserve(run: Recording, places: readonly Place[]): string | undefined {
    const spec = this.#spec;
    const header = this.#header;
    const seconds = this.#seconds;
    const passes = (changes: readonly Change[]): boolean => {
      const trace = this.#traceOf(eventsOf({ spec, header, places }, changes).events);
      const isWhole = changes.every(({ holes }) => holes === undefined);
      if (isWhole && this.#falseInvariant(trace, places) !== undefined) return false;
      return isAccepted(validate(spec, trace, { seconds }));
    };
    const isNamed = run.observations.some(({ namedActions, allowed }) => namedActions ?? allowed);
    const variables = [...run.undefinedVariables].join(', ');
    if (variables !== '' && !isNamed && passes(changesOf(run.partialObservations)))
      run.suspicion ??= unknown(
        'spec',
        'observe-mismatch',
        `Where observe returned undefined for ${variables}, the last value was assumed, and the run passes with another. If a crash loses that value, or undefined means nobody, return a value for it, as in app?.role ?? 'None'.`,
      );
    const turns = atEndsOfTurns(changesOf(run.observations));
    if (
      this.#test.microtasks === false ||
      turns.length === run.observations.length ||
      !passes(turns)
    )
      return undefined;
    return 'That state lasts only until a later microtask of its turn, where another call could see it. To check only the ends of turns, set microtasks: false.';
  }

  #findingOf(outcome: Outcome, run: Recording, places: readonly Place[]): Finding {
    const { failure, suspect, error, unexplained, remarks = [] } = outcome;
    const spec = this.#spec;
    const found = failure ?? suspect;
    const observation: Partial<Observation> = run.observations[found?.line ?? 0] ?? {};
    const { values = {}, where } = observation;
    const isCertain = error === undefined && failure?.kind !== 'evaluation';
    const advice =
      outcome.advice ??
      (isCertain && run.isDetailed ? this.#adviceOnObserve(run, places) : undefined);
    const explain = (): string =>
      [
        error,
        outcome.advice && advice,
        unexplained && describeUnexplained(run, unexplained),
        found?.story,
        found && describeNames(observation, run),
        where && `The code made the change ${where}.`,
        !outcome.advice && advice,
        ...remarksOnObjects(spec, inThisRealm(values) as typeof values),
        ...remarksOnUndefined(run.undefinedVariables),
        ...remarks.map((remark) => `Note: ${remark}.`),
      ]
        .filter(Boolean)
        .join('\n\n');
    const finding = { kind: 'spec', explain, ...(found && { line: found.line }) };
    return isCertain
      ? { ...finding, verdict: 'violation' }
      : { ...finding, verdict: 'unknown', reasonCode: outcome.reasonCode ?? 'spec-error' };
  }
}
