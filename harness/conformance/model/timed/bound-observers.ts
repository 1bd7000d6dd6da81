/**
 * The observers of `within` and `notBefore`. They share the bookkeeping of obligations, and differ
 * in the verdict.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import { synchronous } from '../check-results.ts';
import type { BoundRule, Keys, NotBeforeRule, WithinRule } from './bound-rule.ts';
import type { ObservedDriver, TimedCounts, TimedObserver, TimedStep } from './timed-property.ts';
import { Tolerance } from './tolerance.ts';

interface Obligation {
  /** The node that opened it. */
  readonly node: NodeId;
  readonly key: string;
  readonly openedAt: number;
  readonly ticks: number;
  /** The time from which `ticks` count: the opening, or the last disturbance. */
  from: number;
  /** The ticks of pauses since then. */
  paused: number;
}

function listOf(keys: Keys): readonly string[] {
  if (keys === undefined || typeof keys === 'boolean') return keys === true ? [''] : [];
  return typeof keys === 'object' ? [...synchronous(keys, 'timed')].map(String) : [String(keys)];
}

abstract class BoundObserver<State, Rule extends BoundRule<State>> implements TimedObserver {
  protected readonly rule: Rule;
  protected readonly open = new Map<string, Obligation>();
  /** The selected nodes that are down. */
  protected readonly down = new Set<NodeId>();
  protected tolerance = new Tolerance([], false);
  protected decided = 0;
  #triggered = 0;
  readonly #driver: ObservedDriver;

  constructor(rule: Rule, driver: ObservedDriver) {
    this.rule = rule;
    this.#driver = driver;
  }

  start(initial: ReadonlyMap<NodeId, State>): this {
    const { clock, pending } = this.rule;
    this.tolerance = new Tolerance(initial.keys(), clock === 'wall', this.#driver.drift);
    for (const [node, state] of initial) {
      if (state === undefined || !this.#selects(state, node)) continue;
      for (const key of listOf(pending?.(state, node))) this.#begin(node, key, 0, state);
    }
    return this;
  }

  step(given: TimedStep): string | undefined {
    const step = given as TimedStep<State>;
    const { node, event, at, before, after } = step;
    if (event.type === 'pause') this.#pause(node, event.ticks);
    if (this.tolerance.note(step)) return undefined;
    const state = after ?? before;
    if (state === undefined) return undefined;
    if (!this.#selects(state, node)) {
      // A node that leaves the selected role is no longer bound.
      this.down.delete(node);
      if (before !== undefined && this.#selects(before, node)) this.cancel(node);
      return undefined;
    }
    if (after !== undefined) this.down.delete(node);
    const { pending, opens, cancels } = this.rule;
    for (const key of listOf(cancels?.(step))) this.open.delete(this.idOf(node, key));
    let problem = this.judge(step);
    for (const key of listOf(opens?.(step))) this.#begin(node, key, at, state);
    if (after === undefined) {
      this.down.add(node);
      this.crashed(node);
    } else if (pending !== undefined) {
      const early = this.#follow(step, after, new Set(listOf(pending(after, node))));
      problem ??= early;
    }
    return problem;
  }

  counts(): TimedCounts {
    return { triggered: this.#triggered, decided: this.decided };
  }

  abstract advance(now: number): string | undefined;
  /** Applies `closes` or `forbids`. */
  protected abstract judge(step: TimedStep<State>): string | undefined;
  /** The obligation's key has left the pending keys. */
  protected abstract ended(obligation: Obligation, step: TimedStep<State>): string | undefined;
  protected abstract crashed(node: NodeId): void;
  /** Whether a new obligation is to be kept, given the open one with its key, if any. */
  protected abstract admits(next: Obligation, open: Obligation | undefined): boolean;

  protected idOf(node: NodeId, key: string): string {
    return this.rule.acrossNodes === true ? key : `${node}\n${key}`;
  }

  /** The node on whose clock a duration runs, or undefined if it may be any node. */
  protected clockOf(node: NodeId): NodeId | undefined {
    return this.rule.acrossNodes === true || this.rule.needsNetwork ? undefined : node;
  }

  /** Whether the bound depends on this node or link. */
  protected needs(nodes: readonly NodeId[]): boolean {
    const { needsNetwork = false } = this.rule;
    return typeof needsNetwork === 'boolean'
      ? needsNetwork
      : nodes.every((node) => needsNetwork.includes(node));
  }

  protected cancel(node: NodeId): void {
    for (const [id, obligation] of this.open) if (obligation.node === node) this.open.delete(id);
  }

  #selects(state: State, node: NodeId): boolean {
    // Without reports of disturbances, a lost message would look like a violation.
    if (this.rule.needsNetwork && this.#driver.reportsDisturbances !== true) return false;
    return this.rule.appliesTo?.(state, node) ?? true;
  }

  #pause(node: NodeId, ticks: number): void {
    for (const obligation of this.open.values())
      if ((this.clockOf(obligation.node) ?? node) === node) obligation.paused += ticks;
  }

  #follow(step: TimedStep<State>, state: State, keys: ReadonlySet<string>): string | undefined {
    const { node, at } = step;
    let problem: string | undefined;
    for (const [id, obligation] of this.open) {
      if (obligation.node !== node || keys.has(obligation.key)) continue;
      this.open.delete(id);
      const early = this.ended(obligation, step);
      problem ??= early;
    }
    for (const key of keys)
      if (!this.open.has(this.idOf(node, key)) && this.reopens(step, key))
        this.#begin(node, key, at, state);
    return problem;
  }

  /** Whether a pending key without an obligation gets one at this step. */
  protected abstract reopens(step: TimedStep<State>, key: string): boolean;

  #begin(node: NodeId, key: string, at: number, state: State): void {
    const { ticks: duration } = this.rule;
    const ticks = typeof duration === 'number' ? duration : duration(state, key);
    if (!(ticks >= 0)) throw new RangeError(`the duration of a timed property is ${ticks}`);
    const paused = this.tolerance.pauseLeft(at, this.clockOf(node));
    const next = { node, key, openedAt: at, ticks, from: at, paused };
    const id = this.idOf(node, key);
    if (!this.admits(next, this.open.get(id))) return;
    this.open.set(id, next);
    this.#triggered += 1;
  }
}

export class DeadlineObserver<State> extends BoundObserver<State, WithinRule<State>> {
  advance(now: number): string | undefined {
    for (const [id, obligation] of this.open) {
      const { node, ticks, from, paused, openedAt } = obligation;
      if (now <= from + ticks) continue;
      const due = from + this.tolerance.longest(ticks, this.clockOf(node)) + paused;
      if (now <= due) continue;
      this.open.delete(id);
      this.decided += 1;
      const since = from === openedAt ? '' : ` from the last disturbance at t=${from}`;
      const terms = `${ticks} ticks${since}${toleranceOf(due - from - ticks)}`;
      return `${openingOf(obligation)} and was due by t=${due} (${terms}), but is still open at t=${now}`;
    }
    return undefined;
  }

  disturbed(at: number, nodes: readonly NodeId[]): void {
    if (!this.needs(nodes)) return;
    for (const obligation of this.open.values()) {
      obligation.from = at;
      obligation.paused = this.tolerance.pauseLeft(at, undefined);
    }
  }

  protected judge(step: TimedStep<State>): undefined {
    for (const key of listOf(this.rule.closes?.(step)))
      if (this.open.delete(this.idOf(step.node, key))) this.decided += 1;
  }

  protected ended(): undefined {
    this.decided += 1;
  }

  /** Across nodes, the node that crashed may be the one that had to act. */
  protected crashed(node: NodeId): void {
    if (this.rule.acrossNodes === true) this.open.clear();
    else this.cancel(node);
  }

  protected admits(_next: Obligation, open: Obligation | undefined): boolean {
    return open === undefined && (this.rule.acrossNodes !== true || this.down.size === 0);
  }

  protected reopens(): boolean {
    return true;
  }
}

export class WaitObserver<State> extends BoundObserver<State, NotBeforeRule<State>> {
  advance(): undefined {}

  disturbed(_at: number, nodes: readonly NodeId[]): void {
    if (this.needs(nodes)) this.open.clear();
  }

  protected judge(step: TimedStep<State>): string | undefined {
    let problem: string | undefined;
    for (const key of listOf(this.rule.forbids?.(step))) {
      const id = this.idOf(step.node, key);
      const obligation = this.open.get(id);
      if (obligation === undefined) continue;
      this.open.delete(id);
      const early = this.#verdict(obligation, step);
      problem ??= early;
    }
    return problem;
  }

  protected ended(obligation: Obligation, step: TimedStep<State>): string | undefined {
    return this.rule.forbids === undefined ? this.#verdict(obligation, step) : undefined;
  }

  protected crashed(node: NodeId): void {
    if (this.rule.survivesCrash !== true) this.cancel(node);
  }

  protected admits(next: Obligation, open: Obligation | undefined): boolean {
    return open === undefined || next.from + next.ticks >= open.from + open.ticks;
  }

  /**
   * A wait opens only when its key becomes pending. One that was cancelled must not start again
   * later.
   */
  protected reopens({ before, node }: TimedStep<State>, key: string): boolean {
    return before === undefined || !listOf(this.rule.pending?.(before, node)).includes(key);
  }

  #verdict(obligation: Obligation, { at, node, event }: TimedStep<State>): string | undefined {
    const { from, ticks } = obligation;
    this.decided += 1;
    const end = from + this.tolerance.shortest(ticks, this.clockOf(obligation.node));
    if (at >= end) return undefined;
    const terms = `${ticks} ticks${toleranceOf(end - from - ticks)}`;
    return `${openingOf(obligation)} and lasts until t=${end} (${terms}), but ${node} acted at t=${at}, on the event '${event.type}'`;
  }
}

function openingOf({ node, key, openedAt }: Obligation): string {
  const subject = key === '' ? 'the obligation' : `the obligation for ${JSON.stringify(key)}`;
  return `${subject} opened on ${node} at t=${openedAt}`;
}

function toleranceOf(ticks: number): string {
  if (ticks === 0) return '';
  return `, ${ticks > 0 ? 'plus' : 'minus'} ${Math.abs(ticks)} for faults of clocks`;
}
