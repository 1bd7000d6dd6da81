/**
 * The properties that a soak checks after every step: invariants, step properties, timed properties
 * and compaction.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import { supervised } from '../../lib/supervised.ts';
import { filesOf } from '../../simulation/disk.ts';
import { wrapped } from '../mapping/dictionary.ts';
import { failureOf, problemOf } from '../model/check-results.ts';
import { compactionProblem } from '../model/compaction.ts';
import { comparisonLines, forgetComparison } from '../model/compared.ts';
import type { NodeInvariant } from '../model/node-invariant.ts';
import type { NodeStep, StepProperty } from '../model/step-property.ts';
import type { TimedObserver, TimedProperty, TimedStep } from '../model/timed/timed-property.ts';
import type { Driver } from './driver.ts';
import { type Plan, resolved } from './plan.ts';

type OnViolation = (name: string, problem: string, node?: NodeId) => void;

const handled: readonly string[] = ['deliver', 'timer', 'sync', 'call', 'input'];

export class StepChecks {
  /** Faults may delay or lose messages up to this time. */
  disturbedUntil = Number.NEGATIVE_INFINITY;
  readonly #applied = new Set<string>();
  readonly #invariants: readonly NodeInvariant[];
  readonly #ofCluster: readonly NodeInvariant[];
  readonly #stepProperties: readonly StepProperty[];
  readonly #timed: readonly TimedProperty[];
  #observers: readonly { readonly name: string; readonly observer: TimedObserver }[] = [];
  #disturbances = 0;
  readonly #plan: Plan;
  readonly #driver: Driver;
  readonly #onViolation: OnViolation;

  constructor(plan: Plan, driver: Driver, onViolation: OnViolation) {
    const { model, setting } = plan;
    const { soak } = model;
    this.#plan = plan;
    this.#driver = driver;
    this.#onViolation = onViolation;
    const invariants = resolved(soak.invariants, setting) ?? model.invariants ?? [];
    this.#invariants = invariants.filter(({ ofCluster }) => !ofCluster);
    this.#ofCluster = invariants.filter(({ ofCluster }) => ofCluster);
    this.#stepProperties = resolved(soak.stepProperties, setting) ?? model.stepProperties ?? [];
    this.#timed = resolved(soak.timed, setting) ?? model.timed ?? [];
  }

  /**
   * The names of all properties, and whether each has applied to a state or a step. A timed one
   * must be decided.
   */
  coverage(): readonly (readonly [name: string, hasApplied: boolean])[] {
    for (const { name, observer } of this.#observers)
      if (observer.counts?.().decided !== 0) this.#applied.add(name);
    const stated = [...this.#invariants, ...this.#stepProperties, ...this.#timed];
    const names = new Set([...stated.map(({ name }) => name), ...this.#applied]);
    return [...names].map((name) => [name, this.#applied.has(name)]);
  }

  /** Call it after the nodes have started. */
  start(): void {
    const initial = new Map([...this.#driver.machines].map(([node, { state }]) => [node, state]));
    this.#observers = this.#timed.map(({ name, observe }) => ({
      name,
      observer: observe(initial, { reportsDisturbances: true }),
    }));
    for (const [node, state] of initial) this.#checkState(node, state);
    this.#checkCluster();
  }

  step(step: TimedStep): void {
    const { node, before, after } = step;
    if (after === undefined) this.checkCompaction(node);
    else if (after !== before) this.#checkState(node, after);
    if (this.#stepProperties.length > 0 && after !== undefined) this.#checkStep(step);
    this.#checkCluster();
    this.#observe(step);
  }

  /** Tells the timed properties that a node takes no step for this long. */
  pause(node: NodeId, ticks: number): void {
    const { state } = this.#driver.machine(node);
    const event = { type: 'pause', node, ticks } as const;
    const at = this.#driver.agenda.now;
    this.#observe({ at, node, event, effects: [], before: state, after: state });
  }

  /** Tells the timed properties that time has passed. */
  advance(): void {
    if (this.#observers.length === 0) return;
    const { now } = this.#driver.agenda;
    const disturbed = this.#isDisturbed() ? this.#plan.protocol.nodes : [];
    for (const { name, observer } of this.#observers) {
      for (const node of disturbed) observer.disturbed?.(now, [node]);
      const problem = problemOf(observer.advance(now), name);
      if (problem !== undefined) this.#onViolation(name, problem);
    }
  }

  checkCompaction(node: NodeId): void {
    const { program, records, disk } = this.#driver.machine(node);
    if (program.compacted === undefined || records.length === 0) return;
    this.#applied.add('compaction');
    const now = { monotonic: 0, wall: Math.floor(this.#driver.agenda.now) };
    const stored = { records, files: filesOf(disk), now };
    const lines = compactionProblem(program, node, stored, this.#plan.model.compaction);
    if (lines !== undefined) this.#onViolation('compaction', lines.join('\n'), node);
  }

  /** Any fault counts as a disturbance of all nodes. That can only extend a deadline. */
  #isDisturbed(): boolean {
    const { network, agenda, protocol } = this.#driver;
    const hasMissed = network.disturbed > this.#disturbances;
    this.#disturbances = network.disturbed;
    if (hasMissed || network.blocked.size > 0 || agenda.now <= this.disturbedUntil) return true;
    return !protocol.nodes.every((node) => this.#driver.isRunning(node));
  }

  #observe(step: TimedStep): void {
    // The node was down up to this moment.
    if (step.event.type === 'restart') this.disturbedUntil = Math.max(this.disturbedUntil, step.at);
    this.advance();
    for (const { name, observer } of this.#observers) {
      const problem = problemOf(observer.step(step), name);
      if (problem !== undefined) this.#onViolation(name, problem, step.node);
    }
  }

  #checkState(node: NodeId, state: unknown): void {
    if (state !== undefined) this.#checkInvariants(this.#invariants, state, node);
  }

  #checkCluster(): void {
    if (this.#ofCluster.length > 0) this.#checkInvariants(this.#ofCluster, this.#driver.world());
  }

  /** Reports the first violation. Without a node, the state is the world. */
  #checkInvariants(invariants: readonly NodeInvariant[], state: unknown, node?: NodeId): void {
    let violated: readonly [name: string, problem: string] | undefined;
    for (const { name, appliesTo, violation } of invariants) {
      try {
        if (!this.#applied.has(name) && supervised(() => appliesTo?.(state, node ?? '')) !== false)
          this.#applied.add(name);
        if (violated !== undefined) continue;
        forgetComparison();
        const problem = problemOf(
          supervised(() => violation(state, node ?? '')),
          name,
        );
        if (problem !== undefined) violated = [name, withValues(problem)];
      } catch (error) {
        throw wrapped(error, `the invariant '${name}'`);
      }
    }
    if (violated !== undefined) this.#onViolation(...violated, node);
  }

  #checkStep(given: TimedStep): void {
    const { node, event } = given;
    if (!handled.includes(event.type)) return;
    const step = new SoakStep(given, this.#driver);
    for (const property of this.#stepProperties) {
      const problem = this.#problemIn(step, property);
      if (problem !== undefined) this.#onViolation(property.name, withValues(problem), node);
    }
  }

  #problemIn(step: NodeStep, { name, appliesTo, holds }: StepProperty): string | undefined {
    try {
      if (!supervised(() => appliesTo(step))) return undefined;
      this.#applied.add(name);
      forgetComparison();
      return failureOf(
        supervised(() => holds(step)),
        name,
      );
    } catch (error) {
      throw wrapped(error, `the step property '${name}'`);
    }
  }
}

/**
 * A step whose world is built on demand. An object literal with a getter would make all its fields
 * slow to read.
 */
class SoakStep implements NodeStep {
  readonly node: NodeId;
  readonly event: NodeStep['event'];
  readonly effects: NodeStep['effects'];
  readonly before: unknown;
  readonly after: unknown;
  declare readonly world: NodeStep['world'];
  readonly #driver: Driver;

  /** An own property, so that a copy of the step has it. */
  static readonly #world = {
    enumerable: true,
    get(this: SoakStep): NodeStep['world'] {
      return this.#driver.world();
    },
  };

  constructor(step: TimedStep, driver: Driver) {
    this.node = step.node;
    this.event = step.event;
    this.effects = step.effects;
    this.before = step.before;
    this.after = step.after;
    this.#driver = driver;
    Object.defineProperty(this, 'world', SoakStep.#world);
  }
}

function withValues(problem: string): string {
  return [problem, ...comparisonLines()].join('\n');
}
