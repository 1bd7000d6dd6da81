/** Checks timed properties in the histories that run on a clock. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import { isPaused } from '../../simulation/clock.ts';
import { actsOn } from '../../simulation/event.ts';
import { linkBetween } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import { callModel } from '../mapping/dictionary.ts';
import { type Finding, violatedProperty } from '../mapping/finding.ts';
import { problemOf } from '../model/check-results.ts';
import type { TimedObserver, TimedProperty, TimedStep } from '../model/timed/timed-property.ts';
import { type CopyTimes, copyTimes } from './copy-times.ts';
import type { StartMonitor } from './monitor.ts';

export function timedMonitors(properties: readonly TimedProperty[]): readonly StartMonitor[] {
  if (properties.length === 0) return [];
  const start: StartMonitor = () => {
    const run = new ObservedRun(properties);
    return (step) => callModel('a timed property', () => run.take(step));
  };
  return [start];
}

/**
 * Feeds the steps of one run to an observer of each property. A run without a clock is not
 * observed.
 */
export class ObservedRun {
  /** In the order of the properties. Empty until the clock has started. */
  observers: readonly TimedObserver[] = [];
  readonly #properties: readonly TimedProperty[];
  /** The time at which each message in flight was sent. */
  #sendTimes: CopyTimes = new Map();

  constructor(properties: readonly TimedProperty[]) {
    this.#properties = properties;
  }

  take(step: Applied): Finding | undefined {
    const { event, before, after } = step;
    if (after.clock === undefined) return undefined;
    const { now } = after.clock;
    if (before.clock === undefined) this.#start(after);
    if (before.clock === undefined || before.network.inFlight !== after.network.inFlight)
      this.#sendTimes = copyTimes(this.#sendTimes, after.network.inFlight, () => now);
    const disturbances = this.#disturbances(step, now - after.clock.delay);
    const isNodeStep = step.node !== '' && !actsOn(event, 'message', 'durable data');
    let found: Finding | undefined;
    for (const [index, observer] of this.observers.entries()) {
      for (const nodes of disturbances) observer.disturbed?.(now, nodes);
      const { name } = this.#properties[index] as TimedProperty;
      let problem: string | undefined;
      if (event.type === 'elapse') problem = problemOf(observer.advance(now), name);
      else if (isNodeStep) problem = problemOf(observer.step(nodeStep(step, now)), name);
      if (problem === undefined) continue;
      found ??= violatedProperty(name, `timed property "${name}" is violated: ${problem}`);
    }
    return found;
  }

  #start({ nodes }: World): void {
    const states = new Map<NodeId, unknown>();
    for (const [node, { state }] of nodes) states.set(node, state);
    this.observers = this.#properties.map(({ observe }) =>
      observe(states, { reportsDisturbances: true }),
    );
  }

  /**
   * The disturbances during the step, each as the nodes that it affects. A disturbance is one of:
   *
   * - a message that is lost, or is still in flight although it was sent before `lateBefore`;
   * - a node that is down or paused;
   * - a link that is blocked.
   */
  #disturbances(
    { event, before, after, lost }: Applied,
    lateBefore: number,
  ): readonly (readonly NodeId[])[] {
    const missed = event.type === 'drop' ? [event.message] : [...lost];
    for (const [message, [oldestSendTime = lateBefore]] of this.#sendTimes)
      if (oldestSendTime < lateBefore) missed.push(message);
    const disturbances = missed.map(({ source, dest }) => [source, dest]);
    const { blocked } = before.network;
    for (const [node, { up }] of after.nodes) {
      if (!up || isPaused(before, node)) disturbances.push([node]);
      if (blocked.size === 0) continue;
      for (const dest of after.nodes.keys())
        if (blocked.has(linkBetween(node, dest))) disturbances.push([node, dest]);
    }
    return disturbances;
  }
}

function nodeStep({ node, event, effects, before, after }: Applied, at: number): TimedStep {
  const was = before.nodes.get(node)?.state;
  const is = after.nodes.get(node)?.state;
  return { at, node, event, effects, before: was, after: is };
}
