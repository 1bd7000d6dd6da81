/**
 * A worker's side of a parallel search: it compiles the specification for itself, and evaluates the
 * batches of its lane.
 */
import type { Memory } from '../explore/limits.ts';
import { planSearch } from '../explore/plan.ts';
import { Simulation } from '../explore/simulation.ts';
import { StateTable } from '../explore/state-table.ts';
import { setHost, silentHost } from '../modules/host.ts';
import type { Expr } from '../semantics/ir.ts';
import type { Specification } from '../specification.ts';
import { modelValue, str } from '../values/make.ts';
import { type Evaluator, refusalOf, refusals, speculatively } from './batch.ts';
import { behaviourEvaluator } from './behaviours.ts';
import { Expansion } from './expansion.ts';
import { Lane, Status } from './lane.ts';
import type { Opening, Update } from './pool.ts';
import { SharedStates } from './shared-states.ts';
import type { Channel } from './threads.ts';

/**
 * Works until the main thread closes the lane. A worker that cannot go on sends the reason and
 * leaves, and the main thread does its share. `load` must give the main thread's specification.
 */
export function serve(
  load: () => Specification,
  opening: Opening,
  channel: Channel,
  memory: Memory,
): void {
  const lane = new Lane(opening.lane);
  try {
    setHost({ ...silentHost(), environment: () => opening.environment });
    const reason = new Worker(load(), lane, channel).run(opening, memory);
    if (reason !== undefined) channel.send(reason);
  } catch (error) {
    channel.send(`it failed: ${error instanceof Error ? error.message : String(error)}`);
  } finally {
    lane.advanceTo(Status.closed);
  }
}

class Worker {
  private readonly spec: Specification;
  private readonly lane: Lane;
  private readonly channel: Channel;
  private states: SharedStates | undefined;
  private nameCount = 0;
  private visible = 0;

  constructor(spec: Specification, lane: Lane, channel: Channel) {
    this.spec = spec;
    this.lane = lane;
    this.channel = channel;
  }

  /** Returns the reason if it leaves early. */
  run({ task, update }: Opening, memory: Memory): string | undefined {
    const { lane, channel } = this;
    let evaluator: Evaluator;
    this.addNames(update);
    try {
      evaluator = speculatively(
        () => 0,
        () => this.evaluatorOf(task, memory),
      );
    } catch (error) {
      return refusals[refusalOf(error)];
    }
    this.addRows(update);
    lane.advanceTo(Status.ready);
    for (let batch = lane.take(); batch !== undefined; batch = lane.take()) {
      // Read first: the messages for these rows have been sent by then.
      this.visible = lane.visible;
      for (let next = channel.receive(); next !== undefined; next = channel.receive()) {
        this.addNames(next as Update);
        this.addRows(next as Update);
      }
      // The main thread has run an earlier batch itself, and will not read its result.
      if (batch.from >= lane.position) batch.evaluate(evaluator);
      lane.finish();
      const full = memory.isFull();
      if (full !== undefined) return full;
    }
    return undefined;
  }

  private evaluatorOf(task: Opening['task'], memory: Memory): Evaluator {
    const { spec } = this;
    const plan = planSearch(spec, spec.init as Expr, spec.next as Expr);
    if (task.mode === 'breadthFirst') {
      this.states = new SharedStates(spec, task.memory, false);
      if (task.isOnDisk) this.states.useFingerprints('reader');
      return new Expansion(plan, this.states, task.withSteps, () => this.visible);
    }
    const resources = { table: new StateTable(0), clock: () => 0 };
    const depth = task.depth === undefined ? {} : { depth: task.depth };
    const scratch = new Simulation(plan, resources, { seed: task.seed, ...depth, memory });
    scratch.collectInitial();
    return behaviourEvaluator(scratch);
  }

  private addNames({ names }: Update): void {
    for (const { text, isString } of names)
      if ((isString ? str(text) : modelValue(text)).order !== this.nameCount++)
        throw new Error('its strings are in another order than those of the main thread');
  }

  private addRows({ rows, keys }: Update): void {
    if (rows !== undefined) this.states?.rows.adopt(rows);
    if (keys !== undefined) this.states?.keys.adopt(keys);
  }
}
