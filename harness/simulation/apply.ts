/**
 * The simulator's transition function. `apply(world, event)` is pure, and returns `undefined` if
 * the event is not enabled. That is not an error, because an event list must still run after
 * shrinking has removed some of its events.
 */
import type { Effect, Envelope, NodeId } from '../../impl/protocol.ts';
import { trueTime } from './clock.ts';
import { applyClockEvent, atStep } from './clock-events.ts';
import { endSync, filesOf, flipBit } from './disk.ts';
import type { Event } from './event.ts';
import { begin, openOperation } from './history.ts';
import { uncachedKeyOf } from './key.ts';
import { linkBetween } from './link.ts';
import { frozenArray } from './long-lists.ts';
import { memoized } from './memoize.ts';
import { deliverable, dropCopy, duplicateCopy, takeCopy } from './network.ts';
import { checkCompacted, checkValid } from './runtime-limits.ts';
import { powerOn } from './start.ts';
import { type Answer, ask, crash, nodeOf, perform, receive, withNode } from './step.ts';
import { deepFreeze } from './strict.ts';
import { changed, changedNode, type NodeWorld, type World } from './world.ts';

/** An applied event, with the worlds before and after it and its effects. */
export interface Applied<E extends Event = Event> {
  readonly event: E;
  readonly before: World;
  readonly after: World;
  /**
   * The node that takes the step. For a drop or a duplicate, the destination; for an event of the
   * whole system, ''.
   */
  readonly node: NodeId;
  /** The effects that were executed, in order. */
  readonly effects: readonly Effect[];
  /** The effects that `crashAfter` prevented. */
  readonly skipped: readonly Effect[];
  /**
   * Whether the handler returned `undefined`. The message or timer is then consumed without any
   * other change.
   */
  readonly ignored: boolean;
  /** Messages lost with a connection, see network.ts. */
  readonly lost: readonly Envelope[];
}

/**
 * Applies one event to a world.
 *
 * @param world The current world, which is not modified.
 * @param event The event to apply.
 * @returns The next world, or undefined if the event is not enabled.
 * @throws ProgramError if a program throws or breaks the rules of impl/protocol.ts.
 * @example
 * const next = apply(createWorld(protocol), { type: 'crash', node: 's1' });
 */
export function apply(world: World, event: Event): World | undefined {
  return applyDetailed(world, event)?.after;
}

/** Applies an event list. Events that are not enabled are skipped, and their indices returned. */
export function applyAll(
  world: World,
  events: readonly Event[],
): { readonly world: World; readonly rejected: readonly number[] } {
  const rejected: number[] = [];
  let current = world;
  for (const [index, event] of events.entries()) {
    const next = apply(current, event);
    if (next === undefined) rejected.push(index);
    else current = next;
  }
  return { world: current, rejected };
}

/** Like `applyAll`, but returns the details of every step. */
export function run(world: World, events: readonly Event[]): readonly Applied[] {
  const steps: Applied[] = [];
  let current = world;
  for (const event of events) {
    const step = applyDetailed(current, event);
    if (step === undefined) continue;
    steps.push(step);
    current = step.after;
  }
  return steps;
}

/**
 * Like `apply`, but returns the details of the step. An `elapse` that stopped early is returned
 * with its actual ticks.
 */
export function applyDetailed<E extends Event>(world: World, event: E): Applied<E> | undefined {
  const change = changeOf(world, event);
  if (change === undefined) return undefined;
  const { effects = [], skipped = [], lost = [], ignored = false } = change;
  const after = changed(change.world, { time: world.time + 1 });
  const isTimed = event.type === 'elapse' && world.clock !== undefined;
  const taken = isTimed ? { ...event, ticks: trueTime(after) - trueTime(world) } : event;
  return { event: taken, before: world, after, node: change.node, effects, skipped, ignored, lost };
}

/** Runs the event's handler and returns its result, without executing any effect. */
export function trial(world: World, event: Event): Answer {
  return stepOf(world, event)?.answer;
}

type Change = { readonly world: World; readonly node: NodeId } & Partial<
  Pick<Applied, 'effects' | 'skipped' | 'ignored' | 'lost'>
>;

function changeOf(world: World, event: Event): Change | undefined {
  switch (event.type) {
    case 'drop':
      return only(dropCopy(world, event.message), event.message.dest);
    case 'duplicate':
      return only(duplicateCopy(world, event.message), event.message.dest);
    case 'crash':
    case 'loseDisk': {
      if (world.nodes.get(event.node)?.up !== true) return undefined;
      const kept = event.type === 'crash' ? event.kept : 'nothing';
      return { node: event.node, ...crash(world, event.node, kept) };
    }
    case 'rot':
      return only(rot(world, event), event.node);
    case 'rollBack':
      return only(rollBack(world, event.node, event.records), event.node);
    case 'partition':
      return only(partition(world, event.from, event.to), '');
    case 'heal':
      return only(heal(world), '');
    case 'startClock':
    case 'elapse':
      return only(applyClockEvent(world, event), '');
    case 'drift':
    case 'jump':
    case 'pause':
      return only(applyClockEvent(world, event), event.node);
    default:
      return changeByStep(world, event);
  }
}

function only(world: World | undefined, node: NodeId): Change | undefined {
  return world === undefined ? undefined : { world, node };
}

/** The events that make a node take a step. */
type StepEvent = Extract<Event, { readonly crashAfter?: number }>;

/**
 * A step before its effects are executed: the world with the input consumed, and the handler's
 * result.
 */
interface Taken {
  readonly world: World;
  readonly node: NodeId;
  readonly answer: Answer;
}

function changeByStep(world: World, event: StepEvent): Change | undefined {
  const { crashAfter, kept } = event;
  if (crashAfter !== undefined && !(Number.isInteger(crashAfter) && crashAfter >= 0))
    return undefined;
  checkValid(world, event);
  const taken = stepOf(world, event);
  if (taken === undefined) return undefined;
  const { node, answer } = taken;
  const done = perform(taken.world, node, { answer, crashAfter, kept });
  const { effects, skipped, lost } = done;
  return { world: done.world, node, effects, skipped, lost, ignored: answer === undefined };
}

function stepOf(world: World, event: Event): Taken | undefined {
  if (world.clock === undefined && world.protocol.readsClock !== true) return handle(world, event);
  const node = event.type === 'deliver' ? event.message.dest : 'node' in event ? event.node : '';
  const ready = atStep(world, node, event);
  return ready && handle(ready, event);
}

function handle(world: World, event: Event): Taken | undefined {
  switch (event.type) {
    case 'deliver':
      return deliver(world, event.message);
    case 'timer':
      return fire(world, event.node, event.timer);
    case 'sync':
      return sync(world, event);
    case 'call':
      return call(world, event.node, event.operation);
    case 'input':
      return decide(world, event.node, event.input);
    case 'restart':
      return restart(world, event.node);
    default:
      return undefined;
  }
}

function deliver(world: World, named: Envelope): Taken | undefined {
  const message = deliverable(world, named);
  if (message === undefined) return undefined;
  const node = message.dest;
  const before = nodeOf(world, node);
  const answer = memoized(world, before, message, () => receive(world, before.state, message));
  return { world: takeCopy(world, message), node, answer };
}

function fire(world: World, node: NodeId, timer: string): Taken | undefined {
  const before = world.nodes.get(node);
  if (before?.up !== true || !before.timers.has(timer)) return undefined;
  const [after, answer] = memoized(world, before, `timer ${timer}`, () => {
    const timers = new Map(before.timers);
    timers.delete(timer);
    const asked = ask(world, node, (program, now) => program.timeout?.(before.state, timer, now));
    const { state, records, disk } = before;
    return [changedNode(before, state, { records, disk, timers }), asked] as const;
  });
  return { world: withNode(world, node, after), node, answer };
}

function sync(world: World, event: Extract<Event, { type: 'sync' }>): Taken | undefined {
  const { node, tag, outcome = 'ok' } = event;
  const before = world.nodes.get(node);
  if (before?.up !== true) return undefined;
  const ended = memoized(world, before, `sync ${outcome} ${tag}`, () => {
    const disk = endSync(before.disk, tag, outcome === 'ok' ? 'ok' : 'failed');
    if (disk === undefined) return undefined;
    const asked = ask(world, node, (program, now) =>
      program.synced?.(before.state, tag, outcome, now),
    );
    const after = outcome === 'ok' ? { ...before, disk } : faulty({ ...before, disk });
    return [after, asked] as const;
  });
  if (ended === undefined) return undefined;
  const [after, answer] = ended;
  return { world: withNode(world, node, after), node, answer };
}

function rot(world: World, event: Extract<Event, { type: 'rot' }>): World | undefined {
  const { node, file, offset, bit } = event;
  const before = world.nodes.get(node);
  const disk = before === undefined ? undefined : flipBit(before.disk, file, offset, bit);
  if (before === undefined || disk === undefined) return undefined;
  return withNode(world, node, faulty({ ...before, disk }));
}

function rollBack(world: World, node: NodeId, count: number): World | undefined {
  const before = world.nodes.get(node);
  if (before === undefined || before.up || !Number.isInteger(count)) return undefined;
  if (count < 0 || count >= before.records.length) return undefined;
  const records = before.records.slice(0, count);
  return withNode(world, node, faulty({ ...before, records }));
}

function faulty(node: NodeWorld): NodeWorld {
  return { ...node, diskFaults: (node.diskFaults ?? 0) + 1 };
}

// A refused call or input consumes nothing, so it counts as not enabled.
function call(world: World, node: NodeId, operation: unknown): Taken | undefined {
  const before = world.nodes.get(node);
  if (before?.up !== true || !world.protocol.clients.includes(node)) return undefined;
  if (openOperation(world, node) !== undefined) return undefined;
  if (world.options.strict === true) deepFreeze(operation);
  const answer = memoized(
    world,
    before,
    world.options.remembers && `call ${uncachedKeyOf(operation)}`,
    () => ask(world, node, (program, now) => program.call?.(before.state, operation, now)),
  );
  if (answer === undefined) return undefined;
  const entry = { process: node, operation, invoke: world.time };
  return { world: changed(world, { history: begin(world.history, entry) }), node, answer };
}

function decide(world: World, node: NodeId, input: unknown): Taken | undefined {
  const before = world.nodes.get(node);
  if (before?.up !== true) return undefined;
  if (world.options.strict === true) deepFreeze(input);
  const answer = memoized(
    world,
    before,
    world.options.remembers && `input ${uncachedKeyOf(input)}`,
    () => ask(world, node, (program, now) => program.input?.(before.state, input, now)),
  );
  return answer === undefined ? undefined : { world, node, answer };
}

function restart(world: World, node: NodeId): Taken | undefined {
  const before = world.nodes.get(node);
  if (before === undefined || before.up) return undefined;
  const answer = memoized(world, before, 'start', () => {
    const records = frozenArray(before.records);
    let compacted: readonly unknown[] | undefined;
    const started = ask(world, node, (program, now) => {
      // A real disk compacts its records occasionally. The simulator does so at every second
      // restart.
      const fewer = before.crashes % 2 === 1 ? program.compacted : undefined;
      compacted = fewer?.(node, records);
      return program.start(node, compacted ?? records, filesOf(before.disk), now);
    });
    checkCompacted(world, node, compacted ?? []);
    return started;
  });
  return { world: powerOn(world, node), node, answer };
}

/** A partition that blocks no new link is not enabled, because it would only lengthen runs. */
function partition(
  world: World,
  from: readonly NodeId[],
  to: readonly NodeId[],
): World | undefined {
  if (![...from, ...to].every((node) => world.nodes.has(node))) return undefined;
  const blocked = new Set(world.network.blocked);
  for (const source of from) {
    for (const dest of to) if (source !== dest) blocked.add(linkBetween(source, dest));
  }
  if (blocked.size === world.network.blocked.size) return undefined;
  return { ...world, network: { ...world.network, blocked } };
}

function heal(world: World): World | undefined {
  if (world.network.blocked.size === 0) return undefined;
  return { ...world, network: { ...world.network, blocked: new Set() } };
}
