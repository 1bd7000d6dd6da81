/**
 * Edge coverage of a spec's state graph by the code. In every state that the code has reached, each
 * outgoing edge is searched for among the enabled events, and taken. Worlds are immutable, so
 * backtracking is free. Usually one world covers all edges of its state. Otherwise more worlds are
 * tried, and an edge is uncovered only when none is left.
 */
import type { Event } from '../../simulation/event.ts';
import { numberedWorldKeys } from '../../simulation/key.ts';
import type { World } from '../../simulation/world.ts';
import type { State } from '../../tla/spec.ts';
import type { Session } from '../mapping/session.ts';
import { edgesTaken } from '../mapping/session.ts';
import type { Edge } from '../refine/edges.ts';
import { type Option, optionsIn } from './code-steps.ts';
import type { SpecGraph } from './spec-graph.ts';

export interface Cover {
  /** The number of worlds explored, and of events tried in them. */
  readonly worlds: number;
  readonly steps: number;
  /** Uncovered edges out of states that the code reached. */
  readonly untaken: readonly Edge[];
  /** The number of edges out of states that the code never reached. */
  readonly unreached: number;
  /** False if the search stopped early. The code may then be able to take an edge in `untaken`. */
  readonly complete: boolean;
  /** The actions that any event mapped to, regardless of the resulting state. */
  readonly named: ReadonlySet<string>;
  /** The worlds of a state that has an uncovered edge. */
  worldsOf(state: State): readonly World[];
  /** The events with which the code first reached this state. */
  pathTo(state: State): readonly Event[];
  /** The events up to and including the first step that failed a check. */
  readonly wrong: readonly Event[] | undefined;
}

export interface CoverOptions {
  readonly worldsMax: number;
  /**
   * How many edges of an action may stay uncovered. Its edges are searched for only while more are
   * open.
   */
  readonly waived: (action: string) => number;
  readonly onProgress?: ((taken: number, total: number) => void) | undefined;
}

/** A world that the code reached, with its predecessor. */
interface Visit {
  readonly world: World;
  readonly state: State;
  readonly from: Visit | undefined;
  readonly event: Event | undefined;
}

export function coverEdges(session: Session, graph: SpecGraph, options: CoverOptions): Cover {
  return new Coverer(session, graph, options).run();
}

class Coverer {
  readonly #session: Session;
  readonly #options: CoverOptions;
  readonly #keyOf = numberedWorldKeys();
  /** By state, because a mapping may read the order of calls, which the keys leave out. */
  readonly #seen = new Map<State, Set<string>>();
  /** The edges that are not covered yet. */
  readonly #open: Map<State, Map<string, Edge>>;
  readonly #total: number;
  readonly #visits = new Map<State, Visit[]>();
  readonly #named = new Set<string>();
  /**
   * `#waiting` has worlds of states with uncovered edges. `#spare` has worlds that may lead to more
   * of them.
   */
  readonly #waiting: Visit[] = [];
  readonly #spare: Visit[] = [];
  /** The number of uncovered edges out of the reached states, by action. */
  readonly #missing = new Map<string, number>();
  #taken = 0;
  #worlds = 0;
  #steps = 0;
  /** Whether the search for the actions of some step was cut. */
  #isCut = false;
  #wrong: readonly Event[] | undefined;

  constructor(session: Session, { edges }: SpecGraph, options: CoverOptions) {
    this.#session = session;
    this.#options = options;
    this.#open = new Map([...edges].map(([state, found]) => [state, new Map(found)]));
    this.#total = [...edges.values()].reduce((sum, { size }) => sum + size, 0);
  }

  run(): Cover {
    const { initial } = this.#session;
    this.#arrive({
      world: initial,
      state: this.#session.stateOf(initial),
      from: undefined,
      event: undefined,
    });
    let complete = true;
    let waiting = 0;
    let spare = 0;
    while (this.#wrong === undefined) {
      const visit = this.#waiting[waiting];
      if (visit !== undefined) {
        waiting += 1;
        if (!this.#hasWantedEdge(visit.state)) {
          this.#spare.push(visit);
          continue;
        }
      }
      const next = visit ?? (this.#wantsMore() ? this.#spare[spare++] : undefined);
      if (next === undefined) break;
      if (this.#worlds >= this.#options.worldsMax) {
        complete = false;
        break;
      }
      this.#expand(next);
    }
    return this.#result(complete && !this.#isCut);
  }

  #expand(visit: Visit): void {
    this.#worlds += 1;
    const { options, thrown } = optionsIn(this.#session, visit.world);
    if (thrown !== undefined) this.#fail(visit, thrown);
    for (const option of options) {
      this.#steps += 1;
      this.#take(visit, option);
    }
    if (this.#worlds % 256 === 0) this.#options.onProgress?.(this.#taken, this.#total);
  }

  #take(visit: Visit, { event, step, to, answer }: Option): void {
    if (answer.kind === 'forbidden' && answer.isCut) {
      this.#isCut = true;
      return;
    }
    if (answer.kind === 'forbidden') {
      for (const { name } of answer.actions) this.#named.add(name);
      return this.#fail(visit, event);
    }
    if (answer.kind === 'actions') {
      for (const { name } of answer.actions) this.#named.add(name);
      for (const { source, key } of edgesTaken(this.#session, answer)) this.#close(source, key);
      if (this.#session.violatedInvariant(to) !== undefined) return this.#fail(visit, event);
    }
    if (!this.#open.has(to)) return; // beyond the constraints
    this.#arrive({ world: step.after, state: to, from: visit, event });
  }

  #arrive(visit: Visit): void {
    const key = this.#keyOf(visit.world);
    const seen = this.#seen.get(visit.state) ?? new Set();
    if (seen.has(key)) return;
    this.#seen.set(visit.state, seen.add(key));
    const known = this.#visits.get(visit.state);
    if (known === undefined) {
      this.#visits.set(visit.state, [visit]);
      for (const { action } of this.#openIn(visit.state)) this.#count(action, 1);
    } else if (this.#hasWantedEdge(visit.state)) known.push(visit);
    this.#waiting.push(visit);
  }

  #close(source: State, key: string): void {
    const open = this.#open.get(source);
    const edge = open?.get(key);
    if (open === undefined || edge === undefined) return;
    open.delete(key);
    this.#taken += 1;
    if (this.#visits.has(source)) this.#count(edge.action, -1);
  }

  #count(action: string, change: number): void {
    this.#missing.set(action, (this.#missing.get(action) ?? 0) + change);
  }

  #openIn(state: State): readonly Edge[] {
    return [...(this.#open.get(state)?.values() ?? [])];
  }

  #isWanted(action: string): boolean {
    return (this.#missing.get(action) ?? 0) > this.#options.waived(action);
  }

  #hasWantedEdge(state: State): boolean {
    return this.#openIn(state).some(({ action }) => this.#isWanted(action));
  }

  #wantsMore(): boolean {
    return [...this.#missing.keys()].some((action) => this.#isWanted(action));
  }

  #fail(visit: Visit, event: Event): void {
    this.#wrong ??= [...pathTo(visit), event];
  }

  #result(complete: boolean): Cover {
    const untaken: Edge[] = [];
    let unreached = 0;
    for (const [state, open] of this.#open) {
      if (this.#visits.has(state)) untaken.push(...open.values());
      else unreached += open.size;
    }
    return {
      worlds: this.#worlds,
      steps: this.#steps,
      untaken,
      unreached,
      complete: complete && this.#wrong === undefined,
      named: this.#named,
      worldsOf: (state) => (this.#visits.get(state) ?? []).map(({ world }) => world),
      pathTo: (state) => pathTo(this.#visits.get(state)?.[0]),
      wrong: this.#wrong,
    };
  }
}

function pathTo(visit: Visit | undefined): readonly Event[] {
  const events: Event[] = [];
  for (let at = visit; at?.event !== undefined; at = at.from) events.push(at.event);
  return events.reverse();
}
