/**
 * Differential refinement check of a mutant. The baseline graph is traversed by ID, and code runs
 * only where the mutant's result differs, and in worlds that only the mutant reaches. The search
 * ends at the first forbidden step, or at an edge of the spec that the baseline covers and the
 * mutant does not.
 */
import { applyDetailed } from '../../../simulation/apply.ts';
import { crashPointsOf } from '../../../simulation/enabled.ts';
import type { Event } from '../../../simulation/event.ts';
import { keyOf, numberedWorldKeys } from '../../../simulation/key.ts';
import { ProgramError } from '../../../simulation/program-error.ts';
import type { World } from '../../../simulation/world.ts';
import { EvaluationError } from '../../../tla/diagnostic.ts';
import type { State } from '../../../tla/spec.ts';
import { MappingError } from '../../mapping/dictionary.ts';
import { namesAt } from '../../mapping/explained.ts';
import type { Session } from '../../mapping/session.ts';
import { createEdgeCoverage } from '../../refine/edges.ts';
import { eventsOf } from '../../refine/worlds.ts';
import { type BaselineGraph, type BaselineStep, coveredBy } from './baseline-graph.ts';
import { whole } from './handler-calls.ts';

export type Discovery =
  /** These events end in a forbidden step. */
  | { readonly kind: 'wrong'; readonly events: readonly Event[] }
  /** The code never takes this action where the spec allows it. */
  | { readonly kind: 'uncovered'; readonly action: string }
  /** No failure. `complete` if all worlds of the mutant were explored. */
  | { readonly kind: 'nothing'; readonly complete: boolean };

export interface ExploreOptions {
  /** The IDs of the handler calls whose results differ in the mutant. */
  readonly infected: ReadonlySet<number>;
  /** The limit on expanded worlds that the baseline does not reach. */
  readonly newWorldsMax: number;
  /** Actions whose edges may stay uncovered. */
  readonly waived: readonly string[];
}

/** `session` is the mutant's, with the baseline's caches. Both must have the same initial world. */
export function explore(
  graph: BaselineGraph,
  session: Session,
  options: ExploreOptions,
): Discovery {
  return new Explorer(graph, session, options).run();
}

class Explorer {
  readonly #graph: BaselineGraph;
  readonly #session: Session;
  readonly #options: ExploreOptions;
  readonly #seen: Uint8Array;
  /**
   * World IDs. Those of the baseline come first, followed by those of worlds that only the mutant
   * reaches.
   */
  readonly #queue: number[] = [];
  readonly #cameFrom = new Map<number, number>();
  readonly #cameBy = new Map<number, Event>();
  readonly #newWorlds: World[] = [];
  readonly #newWorldIds = new Map<string, number>();
  readonly #newWorldKey = numberedWorldKeys();
  readonly #covered = new Set<number>();
  readonly #coverage;
  readonly #newStates = new Set<State>();
  #wrong: readonly Event[] | undefined;
  /** Whether the search for the actions of some step was cut, which proves nothing. */
  #isCut = false;

  constructor(graph: BaselineGraph, session: Session, options: ExploreOptions) {
    this.#graph = graph;
    this.#session = session;
    this.#options = options;
    this.#seen = new Uint8Array(graph.worlds.length);
    this.#coverage = createEdgeCoverage(session.states);
  }

  run(): Discovery {
    this.#seen[0] = 1;
    this.#queue.push(0);
    const baseline = this.#graph.worlds.length;
    let newWorlds = 0;
    let complete = this.#graph.complete;
    for (let next = 0; next < this.#queue.length; next++) {
      const at = this.#queue[next] as number;
      if (at < baseline) this.#expandKnown(at);
      else if (newWorlds < this.#options.newWorldsMax) {
        newWorlds += 1;
        this.#expandNew(at);
      } else complete = false;
      if (this.#wrong !== undefined) return { kind: 'wrong', events: this.#wrong };
    }
    complete &&= !this.#isCut;
    const action = complete ? this.#missing() : undefined;
    return action === undefined ? { kind: 'nothing', complete } : { kind: 'uncovered', action };
  }

  #expandKnown(at: number): void {
    const steps = this.#graph.steps[at];
    if (steps === undefined) return;
    const again: Event[] = [];
    for (const step of steps) {
      if (this.#options.infected.has(step.call)) again.push(whole(step.event));
      else this.#follow(at, step);
    }
    if (again.length === 0) return;
    const world = this.#mutated(this.#graph.worlds[at] as World);
    // The interrupted variants of an event are recomputed with it.
    const distinct = new Map(again.map((event) => [keyOf(event), event]));
    for (const event of distinct.values()) {
      this.#take(at, world, event);
      for (const cut of this.#crashPointsOf(world, event)) this.#take(at, world, cut);
    }
  }

  #follow(at: number, { event, to, edges }: BaselineStep): void {
    if (to < 0) return;
    for (const edge of edges) this.#covered.add(edge);
    this.#enter(at, event, to);
  }

  #expandNew(at: number): void {
    const world = this.#newWorlds[at - this.#graph.worlds.length] as World;
    const state = this.#stateOf(world);
    if (state === undefined || !this.#session.spec.withinConstraints(state)) return;
    this.#newStates.add(state);
    for (const event of this.#eventsOf(world)) this.#take(at, world, event);
  }

  /** Runs the mutant's code, and checks the step against the spec. */
  #take(at: number, world: World, event: Event): void {
    if (this.#wrong !== undefined) return;
    try {
      const step = applyDetailed(world, event);
      if (step === undefined) return;
      const source = this.#session.stateOf(world);
      const target = this.#session.stateOf(step.after);
      const answer = this.#session.explainsBetween(step, source, target);
      const isCut = answer.kind === 'forbidden' && answer.isCut === true;
      const isRefused = answer.kind === 'forbidden' && !isCut;
      if (isRefused || this.#session.violatedInvariant(target) !== undefined) {
        this.#fail(at, event);
        return;
      }
      this.#isCut ||= isCut;
      if (answer.kind === 'actions') {
        for (const edge of coveredBy(answer, this.#graph.edges.find)) this.#covered.add(edge);
        const { actions, path } = answer;
        for (const index of actions.keys())
          for (const name of namesAt(answer, index))
            this.#coverage.cover(path[index] as State, name, path[index + 1] as State);
      }
      this.#enter(at, event, this.#numberOf(step.after));
    } catch (error) {
      if (!isMutantError(error)) throw error;
      this.#fail(at, event);
    }
  }

  #numberOf(world: World): number {
    const known = this.#graph.idOf(world);
    if (known !== undefined && this.#graph.steps[known] !== undefined) return known;
    const key = this.#newWorldKey(world);
    let id = this.#newWorldIds.get(key);
    if (id === undefined) {
      id = this.#graph.worlds.length + this.#newWorlds.length;
      this.#newWorldIds.set(key, id);
      this.#newWorlds.push(world);
    }
    return id;
  }

  #enter(from: number, event: Event, to: number): void {
    if (to < this.#seen.length) {
      if (this.#seen[to] === 1) return;
      this.#seen[to] = 1;
    } else if (this.#cameFrom.has(to)) return;
    this.#cameFrom.set(to, from);
    this.#cameBy.set(to, event);
    this.#queue.push(to);
  }

  #fail(from: number, event: Event): void {
    const events = [event];
    for (let at = from; at !== 0; at = this.#cameFrom.get(at) as number)
      events.unshift(this.#cameBy.get(at) as Event);
    this.#wrong = events;
  }

  /**
   * The first action with an edge that the mutant does not cover: in a baseline state, or else in a
   * new state.
   */
  #missing(): string | undefined {
    const graph = this.#graph;
    const { waived } = this.#options;
    const known = new Set<State>();
    for (let at = 0; at < this.#seen.length; at++) {
      if (this.#seen[at] !== 1 || graph.steps[at] === undefined) continue;
      const state = graph.states[at] as State;
      if (known.has(state)) continue;
      known.add(state);
      const lost = graph.edges.from(state).find((edge) => !this.#covered.has(edge));
      if (lost !== undefined && !waived.includes(graph.edges.actionOf(lost)))
        return graph.edges.actionOf(lost);
    }
    const fresh = [...this.#newStates].filter((state) => graph.edges.from(state).length === 0);
    const { missing } = this.#coverage.compare(
      this.#session.spec,
      fresh.filter((state) => !known.has(state)),
    );
    return missing.find(({ action }) => !waived.includes(action))?.action;
  }

  #mutated(world: World): World {
    return { ...world, protocol: this.#session.scope.protocol };
  }

  #stateOf(world: World): State | undefined {
    try {
      return this.#session.stateOf(world);
    } catch (error) {
      if (isMutantError(error)) return undefined;
      throw error;
    }
  }

  #crashPointsOf(world: World, event: Event): readonly Event[] {
    try {
      return crashPointsOf(world, event, this.#session.scope);
    } catch (error) {
      if (error instanceof ProgramError) return [];
      throw error;
    }
  }

  #eventsOf(world: World): readonly Event[] {
    const { scope } = this.#session;
    try {
      return eventsOf(scope, world);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      const faults = scope.faults.filter((fault) => fault !== 'crash in the middle of a step');
      return eventsOf({ ...scope, faults }, world);
    }
  }
}

/** The errors that a mutant can cause. Any other error is a bug in the harness. */
function isMutantError(error: unknown): boolean {
  return [ProgramError, MappingError, EvaluationError, TypeError, RangeError].some(
    (kind) => error instanceof kind,
  );
}
