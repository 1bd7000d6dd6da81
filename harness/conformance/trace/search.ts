/**
 * Searches for the behaviours of a spec that explain a trace. The search is breadth-first over (cut, state) pairs
 * and visits each pair once. A cut is the set of events so far (event-order.ts), and its size is the position.
 * It takes linear time in the length of the trace while the frontier (the states that match
 * at one position) stays bounded. The frontier and the number of unlogged steps both have limits.
 */
import type { Spec, State } from '../../tla/spec.ts';
import type { StateTable } from '../mapping/state-table.ts';
import { type Cut, emptyCut, nextEvents } from './event-order.ts';
import { agrees } from './logged.ts';
import { stepsOf, type TakenAction, unknownArguments } from './steps.ts';
import type { Trace, TraceEvent } from './trace.ts';

/** A state that the spec may be in at a position of the trace. */
export interface Candidate {
  readonly state: State;
  readonly cut: Cut;
  /** The last event on the way through the first of `from`. Undefined at position 0. */
  readonly event: TraceEvent | undefined;
  /** Every candidate, of this position or the one before, from which a step leads here. */
  readonly from: Candidate[];
  /** The actions that led here from the first of `from`. Undefined for an initial state. */
  readonly by: readonly TakenAction[] | undefined;
  /** Whether the step is unlogged. */
  readonly isHidden: boolean;
}

export interface Searched {
  /** By position: 0 is before the first event. Hidden steps are taken before the event they precede. */
  readonly layers: readonly (readonly Candidate[])[];
  /** How many events were explained. */
  readonly explained: number;
  /** The number of (position, state) pairs explored. */
  readonly states: number;
  /** The largest frontier. */
  readonly widest: number;
  /** Whether a frontier exceeded the limit. */
  readonly overflow: boolean;
}

export interface SearchOptions {
  /** The limit on matching states at one position. */
  readonly frontierMax: number;
  readonly onProgress?: (events: number, frontier: number) => void;
}

export const unloggedMaxDefault = 3;

export function searchTrace(
  spec: Spec,
  trace: Trace,
  states: StateTable,
  options: SearchOptions,
): Searched {
  const search = new Search(spec, trace, states, options.frontierMax);
  const layers = [search.first()];
  let count = 0;
  let widest = 0;
  for (const index of trace.events.keys()) {
    const layer = search.withUnlogged(layers[index] as readonly Candidate[]);
    layers[index] = layer;
    count += layer.length;
    widest = Math.max(widest, layer.length);
    const next = layer.length > options.frontierMax ? undefined : search.after(layer);
    if (next === undefined || next.length === 0 || next.length > options.frontierMax) {
      const overflow = next === undefined || next.length > 0;
      return { layers, explained: index, states: count, widest, overflow };
    }
    layers.push(next);
    if (index % 256 === 255) options.onProgress?.(index + 1, next.length);
  }
  const last = layers.at(-1) as readonly Candidate[];
  return {
    layers,
    explained: layers.length - 1,
    states: count + last.length,
    widest: Math.max(widest, last.length),
    overflow: false,
  };
}

class Search {
  readonly #spec: Spec;
  readonly #trace: Trace;
  readonly #states: StateTable;
  readonly #limit: number;

  constructor(spec: Spec, trace: Trace, states: StateTable, limit: number) {
    this.#spec = spec;
    this.#trace = trace;
    this.#states = states;
    this.#limit = limit;
  }

  first(): readonly Candidate[] {
    const { initial } = this.#trace;
    const states = this.#spec.initialStates().map((state) => this.#states.canonical(state));
    const cut = emptyCut(this.#trace);
    return [...new Set(states)]
      .filter((state) => agrees(initial, state, state))
      .map((state) => ({ state, cut, event: undefined, from: [], by: undefined, isHidden: false }));
  }

  /** Extends a layer by the states that a bounded number of unlogged steps reach. */
  withUnlogged(layer: readonly Candidate[]): readonly Candidate[] {
    const { unlogged = [], unloggedMax = unloggedMaxDefault } = this.#trace.header;
    if (unlogged.length === 0) return layer;
    const known = new Map(layer.map((candidate) => [this.#key(candidate), candidate]));
    let outermost = layer;
    for (let step = 0; step < unloggedMax && outermost.length > 0; step++) {
      const next = new Map<string, Candidate>();
      for (const from of outermost) this.#takeUnlogged(from, unlogged, known, next);
      for (const [key, candidate] of next) known.set(key, candidate);
      outermost = [...next.values()];
      if (known.size > this.#limit) break;
    }
    return [...known.values()];
  }

  #takeUnlogged(
    from: Candidate,
    unlogged: readonly string[],
    known: ReadonlyMap<string, Candidate>,
    next: Map<string, Candidate>,
  ): void {
    for (const name of unlogged) {
      const unknown = unknownArguments(this.#spec, name);
      for (const step of this.#spec.inferredSuccessors(name, unknown, from.state)) {
        const state = this.#states.canonical(step.state);
        if (state === from.state) continue;
        const reached = {
          state,
          cut: from.cut,
          event: from.event,
          by: [{ name, args: step.args }],
          isHidden: true,
        };
        // A step to a known candidate adds only a predecessor link, so that the source survives if the target does.
        const same = known.get(this.#key(reached));
        if (same === undefined) this.#add(next, from, reached);
        else same.from.push(from);
      }
    }
  }

  /** The next layer; empty when no candidate can take an event. */
  after(layer: readonly Candidate[]): readonly Candidate[] {
    const next = new Map<string, Candidate>();
    for (const from of layer) {
      for (const { event, cut } of nextEvents(this.#trace, from.cut)) {
        if (!agrees(event.before, from.state, from.state)) continue;
        const found = stepsOf(this.#spec, this.#trace, this.#states, event, from.state);
        for (const { state, by } of found)
          this.#add(next, from, { state, cut, event, by, isHidden: false });
      }
      if (next.size > this.#limit) break;
    }
    return [...next.values()];
  }

  #add(layer: Map<string, Candidate>, from: Candidate, reached: Omit<Candidate, 'from'>): void {
    const key = this.#key(reached);
    const known = layer.get(key);
    if (known === undefined) layer.set(key, { ...reached, from: [from] });
    // All steps from one candidate are added in a row.
    else if (known.from.at(-1) !== from) known.from.push(from);
  }

  #key({ cut, state }: Pick<Candidate, 'cut' | 'state'>): string {
    return `${cut.key} ${this.#states.idOf(state)}`;
  }
}

/** A behaviour that ends here, first step first. */
export function pathTo(end: Candidate): readonly Candidate[] {
  const path: Candidate[] = [];
  for (let at: Candidate | undefined = end; at?.by !== undefined; at = at.from[0]) path.push(at);
  return path.reverse();
}
