/**
 * The steps that both searches of a trace take. A candidate carries all that the result says about
 * the behaviour that led to it, so a search can forget its past. A false invariant or property does
 * not end a behaviour. It is noted, and counts only if the behaviour explains the whole trace,
 * because the system was never in the states of a dead end.
 */
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { codeOf } from '../../tla/values/intern.ts';
import { type Cut, emptyCut, type NextEvent, nextEvents } from './event-order.ts';
import { beginsLate } from './start-states.ts';
import { stepsOf, type Taken, unknownArguments } from './steps.ts';
import type { Trace, TraceEvent } from './trace.ts';

/** An invariant or property that is false, or that has no value. */
export interface Fault {
  readonly kind: 'invariant' | 'property';
  readonly name: string;
  readonly error?: EvaluationError;
  /** The copy of the specification that the states belong to. */
  readonly spec: Spec;
  readonly state: State;
  /** The state before, for a property of steps. */
  readonly before?: State;
  /** The last event before the state, and the number of events so far. */
  readonly event: TraceEvent | undefined;
  readonly position: number;
}

/** A state that the specification may be in after the events of a cut. */
export interface Candidate {
  /** Replaced when the specification is renewed. */
  state: State;
  readonly cut: Cut;
  /**
   * The first fault on the way here. A state that is reached both with and without one is two
   * candidates.
   */
  fault: Fault | undefined;
  /** The candidates from which a step leads here, as far as the search remembers them. */
  from: Candidate[];
  /**
   * Of the first way here: its last events, how often it takes each action, and its number of
   * unlogged steps.
   */
  readonly recent: readonly TraceEvent[];
  readonly actions: Readonly<Record<string, number>>;
  readonly unlogged: number;
}

/** Candidates by `keyOf`. */
type Layer = Map<string, Candidate>;

export const unloggedMaxDefault = 3;
/** The number of explained events that a report shows. */
const recentMax = 6;
const stepsPerPoll = 256;

export function keyOf({ cut, state, fault }: Candidate): string {
  return `${cut.key}${fault === undefined ? ' ' : '!'}${state.map(codeOf).join()}`;
}

export class Moves {
  spec: Spec;
  trace: Trace;
  /** The limit on the candidates at one position. */
  readonly limit: number;
  /**
   * The most events that were explained, the pairs of cut and state explored, and the most at one
   * position.
   */
  readonly counts = { explained: 0, states: 0, widest: 0 };
  /** The event that was tried last. */
  tried: TraceEvent | undefined;
  /** The state whose steps were computed last. */
  expanded: State | undefined;
  /** Whether the limit on unlogged steps has stopped a search that still found new states. */
  isCutShort = false;
  /** The first event that the specification took only with other types than the likeliest. */
  retyped: TraceEvent | undefined;
  readonly #poll: () => void;
  #steps = 0;

  /** `poll` is called at short intervals, and may throw to end the search. */
  constructor(spec: Spec, trace: Trace, limit: number, poll: () => void) {
    this.spec = spec;
    this.trace = trace;
    this.limit = limit;
    this.#poll = poll;
  }

  first(states: readonly State[]): readonly Candidate[] {
    const start = { cut: emptyCut(this.trace), recent: [], actions: {}, unlogged: 0 };
    const all = states.map((state) => {
      const fault = this.#faultOf(undefined, state, undefined, 0);
      return { ...start, state, fault, from: [] };
    });
    return [...new Map(all.map((candidate) => [keyOf(candidate), candidate])).values()];
  }

  /** `undefined` stands for every action. */
  get #unlogged(): readonly (string | undefined)[] {
    return this.trace.header.unlogged ?? (this.trace.isObserved ? [undefined] : []);
  }

  get unloggedMax(): number {
    return this.#unlogged.length === 0 ? 0 : (this.trace.header.unloggedMax ?? unloggedMaxDefault);
  }

  /** Extends a layer by the states that a bounded number of unlogged steps reach. */
  withUnlogged(layer: readonly Candidate[], steps = this.unloggedMax): readonly Candidate[] {
    const unlogged = this.#unlogged;
    if (unlogged.length === 0) return layer;
    const known: Layer = new Map(layer.map((candidate) => [keyOf(candidate), candidate]));
    let outermost = layer;
    for (let step = 0; step < steps && outermost.length > 0; step++) {
      const size = known.size;
      for (const from of outermost) {
        for (const name of unlogged) this.#takeUnlogged(known, from, name);
        if (known.size > this.limit) return [...known.values()];
      }
      outermost = [...known.values()].slice(size);
    }
    this.isCutShort ||= steps === this.unloggedMax && outermost.length > 0;
    return [...known.values()];
  }

  /** The candidates after one unlogged step. */
  afterUnlogged(from: Candidate): readonly Candidate[] {
    const into: Layer = new Map();
    for (const name of this.#unlogged) this.#takeUnlogged(into, from, name);
    return [...into.values()];
  }

  #takeUnlogged(into: Layer, from: Candidate, name: string | undefined): void {
    this.#count();
    const { spec } = this;
    this.expanded = from.state;
    const steps =
      name === undefined
        ? spec.successors(from.state)
        : spec.inferredSuccessors(name, unknownArguments(spec, name), from.state);
    for (const { state, action, args } of steps)
      this.#add(into, from, { state, by: [{ name: name ?? action, args }] }, undefined);
  }

  /**
   * The next layer, by the one event or else by all that may come next. Empty if no candidate can
   * take one.
   */
  after(layer: readonly Candidate[], only?: NextEvent): readonly Candidate[] {
    const into: Layer = new Map();
    for (const from of layer) {
      for (const next of only === undefined ? nextEvents(this.trace, from.cut) : [only])
        for (const taken of this.#stepsOf(next.event, from.state))
          this.#add(into, from, taken, next);
      if (into.size > this.limit) break;
    }
    return [...into.values()];
  }

  /**
   * The steps of the first reading that has any. Throws EvaluationError if no reading can be
   * evaluated.
   */
  #stepsOf(event: TraceEvent, state: State): readonly Taken[] {
    this.#count();
    this.tried = event;
    this.expanded = state;
    const attempt = (reading: TraceEvent): readonly Taken[] | EvaluationError =>
      orError(() => stepsOf(this.spec, this.trace, reading, state));
    let found = attempt(event);
    if (!(found instanceof EvaluationError) && found.length > 0) return found;
    for (const reading of event.readings?.() ?? []) {
      const other = attempt(reading);
      if (other instanceof EvaluationError) continue;
      found = other;
      if (other.length === 0) continue;
      this.retyped ??= reading;
      break;
    }
    if (found instanceof EvaluationError) throw found;
    return found;
  }

  /** `next` is undefined for an unlogged step. */
  #add(into: Layer, from: Candidate, taken: Taken, next: NextEvent | undefined): void {
    const { state, by, via = [] } = taken;
    const event = this.trace.isObserved ? this.trace.events.at(from.cut.size) : undefined;
    if (event?.permits?.(from.state, taken, next === undefined) === false) return;
    const cut = next?.cut ?? from.cut;
    const recent =
      next === undefined ? from.recent : [...from.recent.slice(1 - recentMax), next.event];
    let { fault, state: before } = from;
    for (const after of by.length === 0 ? [] : [...via, state]) {
      fault ??= this.#faultOf(before, after, recent.at(-1), cut.size);
      before = after;
    }
    const actions = { ...from.actions };
    for (const { name } of by) actions[name] = (actions[name] ?? 0) + 1;
    const unlogged = from.unlogged + (next === undefined ? 1 : 0);
    const reached = { state, cut, fault, from: [from], recent, actions, unlogged };
    const key = keyOf(reached);
    const known = into.get(key);
    if (known === undefined) into.set(key, reached);
    else {
      // All steps from one candidate are added in a row.
      if (known.from.at(-1) !== from) known.from.push(from);
      if ((fault?.position ?? 0) < (known.fault?.position ?? 0)) known.fault = fault;
    }
  }

  /** `before` is undefined for the first state. */
  #faultOf(
    before: State | undefined,
    state: State,
    event: TraceEvent | undefined,
    position: number,
  ): Fault | undefined {
    const { spec } = this;
    try {
      const invariant = spec.invariants.length === 0 ? undefined : spec.violatedInvariant(state);
      if (invariant !== undefined)
        return { kind: 'invariant', name: invariant, spec, state, event, position };
      if (spec.properties.length === 0 || (before === undefined && beginsLate(this.trace)))
        return undefined;
      const name =
        before === undefined ? spec.violatedInitially(state) : spec.violatedStep(before, state);
      if (name === undefined) return undefined;
      return { kind: 'property', name, spec, state, ...(before && { before }), event, position };
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return {
        kind: 'invariant',
        name: '',
        error,
        spec,
        state,
        event,
        position,
      };
    }
  }

  #count(): void {
    if (this.#steps++ % stepsPerPoll === 0) this.#poll();
  }

  /**
   * Frees the values that no live candidate has, if there are many. Returns whether it did, which
   * changes all keys.
   */
  renew(live: () => Iterable<Candidate>): boolean {
    const { renewal } = this.trace;
    if (renewal?.isDue() !== true) return false;
    const candidates = [...new Set(live())];
    const { spec, trace, states } = renewal.renew(candidates.map(({ state }) => state));
    this.spec = spec;
    this.trace = trace;
    this.expanded = undefined;
    for (const [i, candidate] of candidates.entries()) candidate.state = states[i] as State;
    return true;
  }
}
