/**
 * The forward half of refinement: explores all worlds and checks every step against the spec. It
 * records what the backward half needs (covered edges, reached states and the paths to them), and
 * the first failure. refine.ts builds the report of that failure in a separate run.
 */

import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import { orderKey } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { World } from '../../simulation/world.ts';
import { EvaluationError } from '../../tla/diagnostic.ts';
import type { State } from '../../tla/spec.ts';
import { MappingError } from '../mapping/dictionary.ts';
import { type Allowed, namesAt } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { checkNodeStep, checkNodes, hasNodeProperties } from '../run/node-properties.ts';
import { createEdgeCoverage, type EdgeCoverage } from './edges.ts';
import type { OnStep } from './step-accounts.ts';
import type { Symmetry } from './symmetry.ts';
import { type Answer, type Visitor, type Walk, type WalkOptions, walkWorlds } from './worlds.ts';

export interface Forward {
  readonly walk: Walk;
  readonly coverage: EdgeCoverage;
  /** The ID of the first world of each spec state, which has a shortest path to the state. */
  readonly reached: ReadonlyMap<State, number>;
  /**
   * The states whose edges can be compared: those within the constraints that an allowed step
   * reached. In other states the spec may fail to evaluate, through no fault of its own.
   */
  readonly expanded: ReadonlySet<State>;
  readonly explained: number;
  /**
   * The world before the first failure, and the failing event. Without an event, the initial world
   * itself fails.
   */
  readonly wrong: { readonly from: number; readonly event: Event | undefined } | undefined;
  /** For each state, the actions that the mapping named for steps out of it. */
  readonly named: ReadonlyMap<State, ReadonlySet<string>>;
}

export interface ForwardOptions extends WalkOptions {
  /** Stop at the first failure, instead of counting all allowed steps. */
  readonly failFast: boolean;
  readonly symmetry?: Symmetry | undefined;
  /** The model's node invariants and step properties. */
  readonly properties?: Pick<Model, 'invariants' | 'stepProperties'>;
  /** Called with each step that the specification allows. */
  readonly onStep?: OnStep;
}

export function walkForward(session: Session, options: ForwardOptions): Forward {
  const checker = new StepChecker(session, options);
  const walked = walkWorlds(session.scope, session.initial, checker, options);
  const walk = checker.isCut ? { ...walked, complete: false } : walked;
  const { coverage, reached, expanded, explained, wrong, named } = checker;
  return { walk, coverage, reached, expanded, explained, wrong, named };
}

/**
 * The declared symmetry is tested on this many first worlds, and then on one world in this many.
 */
const triedMax = 32;

class StepChecker implements Visitor {
  readonly coverage: EdgeCoverage;
  readonly reached = new Map<State, number>();
  readonly expanded = new Set<State>();
  readonly named = new Map<State, Set<string>>();
  explained = 0;
  /** Whether the search for the actions of some step was cut, which leaves that step unchecked. */
  isCut = false;
  wrong: Forward['wrong'];
  /** The states within the constraints, however they were reached. */
  readonly #within = new Set<State>();
  readonly #session: Session;
  readonly #failFast: boolean;
  /** The state of each world, by world ID. */
  readonly #states: State[] = [];
  /** The order of each world's invocations and returns, by world ID. */
  readonly #orders: string[] = [];
  readonly #variants = new Map<State | undefined, number>();

  readonly #symmetry: Symmetry | undefined;
  readonly #properties: ForwardOptions['properties'];
  readonly #onStep: OnStep | undefined;

  constructor(session: Session, { failFast, symmetry, properties = {}, onStep }: ForwardOptions) {
    this.#onStep = onStep;
    this.#properties = hasNodeProperties(properties) ? properties : undefined;
    this.#session = session;
    this.#failFast = failFast;
    this.#symmetry = symmetry;
    this.coverage = createEdgeCoverage(session.states);
  }

  world(id: number, world: World): Answer {
    if (id < triedMax || id % triedMax === 0) this.#symmetry?.tryOn(world);
    this.#orders[id] = orderKey(world.history);
    const state = guarded(() => this.#session.stateOf(world));
    // The step that led here is checked next, and fails with the same error.
    if (state === undefined) return id === 0 ? this.#fail(0) : 'turn back';
    this.#states[id] = state;
    if (!this.reached.has(state)) {
      this.reached.set(state, id);
      if (guarded(() => this.#session.spec.withinConstraints(state)) === true)
        this.#within.add(state);
    }
    if (id === 0 && !this.#mayStartIn(state)) return this.#fail(0);
    if (id === 0 && !this.#holds((model) => checkNodes(model, world))) return this.#fail(0);
    if (id === 0 && this.#within.has(state)) this.expanded.add(state);
    return this.#within.has(state) ? 'go on' : 'turn back';
  }

  /** A mapping may read the order between clients, which the key of a world leaves out. */
  variantOf(id: number, world: World): number | undefined {
    if (this.#symmetry !== undefined || orderKey(world.history) === this.#orders[id])
      return undefined;
    const state = guarded(() => this.#session.stateOf(world));
    if (state === this.#states[id]) return undefined;
    if (!this.#variants.has(state)) this.#variants.set(state, this.#variants.size);
    return this.#variants.get(state);
  }

  step(from: number, step: Applied, to: number): Answer {
    const source = this.#states[from] as State;
    // With symmetry, `to` may be a permutation of the world that the step really leads to.
    const target =
      this.#symmetry === undefined
        ? this.#states[to]
        : guarded(() => this.#session.stateOf(step.after));
    if (target === undefined) return this.#fail(from, step.event);
    const answer = guarded(() => this.#session.explainsBetween(step, source, target));
    if (answer === undefined) return this.#fail(from, step.event);
    if (answer.kind === 'forbidden' && answer.isCut) {
      this.isCut = true;
      return 'turn back';
    }
    if (answer.kind === 'forbidden') {
      for (const { name } of answer.actions) this.#note(source, name);
      return this.#fail(from, step.event);
    }
    this.explained += 1;
    this.#onStep?.(step, answer);
    if (!this.#holds((model) => checkNodeStep(model, step))) return this.#fail(from, step.event);
    const known = this.#states[to] as State;
    if (this.#within.has(known)) this.expanded.add(known);
    if (answer.kind === 'stutter') return 'go on';
    this.#cover(answer);
    return this.#keepsInvariants(target) ? 'go on' : this.#fail(from, step.event);
  }

  thrown(from: number, event: Event, error: unknown): Answer {
    if (!(error instanceof ProgramError)) throw error;
    return this.#fail(from, event);
  }

  /** A sequence of actions covers each of its edges, although the code never stops between them. */
  #cover(answer: Allowed): void {
    for (const index of answer.actions.keys()) {
      const source = answer.path[index] as State;
      for (const name of namesAt(answer, index)) {
        this.coverage.cover(source, name, answer.path[index + 1] as State);
        this.#note(source, name);
      }
    }
  }

  #holds(check: (model: NonNullable<ForwardOptions['properties']>) => unknown): boolean {
    const model = this.#properties;
    return model === undefined || guarded(() => check(model) === undefined) === true;
  }

  #mayStartIn(state: State): boolean {
    if (!this.#session.startsInInit() || !this.#keepsInvariants(state)) return false;
    return guarded(() => this.#session.spec.violatedInitially(state) === undefined) === true;
  }

  #keepsInvariants(state: State): boolean {
    return guarded(() => this.#session.violatedInvariant(state) === undefined) === true;
  }

  #note(state: State, action: string): void {
    const names = this.named.get(state);
    if (names === undefined) this.named.set(state, new Set([action]));
    else names.add(action);
  }

  #fail(from: number, event?: Event): Answer {
    this.wrong ??= { from, event };
    return this.#failFast ? 'stop' : 'turn back';
  }
}

/**
 * Returns undefined if the mapping or the spec throws. The run that builds the report will show the
 * error.
 */
function guarded<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if ([MappingError, EvaluationError, ProgramError].some((type) => error instanceof type))
      return undefined;
    throw error;
  }
}
