/**
 * Enumerates the enabled events in a fixed order: the protocol's own steps, then the faults that
 * the scope allows. Calls and inputs are not included, because they come from the workload.
 */

import type { Effect, Envelope, NodeId } from '../../impl/protocol.ts';
import { supervised } from '../lib/supervised.ts';
import { trial } from './apply.ts';
import { dueTime, isPaused, timeLimit, timeOf } from './clock.ts';
import { emptyDisk, type Kept, type Pending, pendingSyncs, unsynced } from './disk.ts';
import { type Event, eventTypes } from './event.ts';
import type { Fault, FaultOf, FaultScope } from './fault.ts';
import { keyOf } from './key.ts';
import { assumptionOf, linkBetween, linkOf } from './link.ts';
import { candidates, deliverable, staysDeliverable } from './network.ts';
import type { NodeWorld, World } from './world.ts';

const noFaults: FaultScope = { faults: [], crashesMax: 0 };

/**
 * Deliveries (distinct messages, oldest first), timers, restarts, syncs; then drops, duplicates,
 * crashes (of the process alone, where files are not all durable), torn writes, disk losses,
 * crashes in the middle of a step, faults of disks, partitions; `heal` whenever a link is blocked.
 * `apply` accepts every one of them. Without the fault `reordering`, copies of one link are offered
 * oldest first; a `set` network knows no order and offers all. On a clock, only due timers are
 * offered, paused nodes take no steps, and an `elapse` leads to the next due timer. Faults of
 * clocks come from the generator.
 */
export function enabledEvents(world: World, scope: FaultScope = noFaults): Event[] {
  const { faults } = scope;
  const copies = distinct(world.network.inFlight);
  const inputs = deliveries(world, copies, faults.includes('reordering'));
  inputs.push(...enabledTimers(world, scope), ...restarts(world), ...syncs(world));
  const steps =
    world.clock === undefined ? inputs : inputs.filter((event) => isAwake(world, event));
  const events = [...steps, ...waiting(world)];
  const at = { world, scope, copies, steps, crashable: crashableNodes(world, scope) };
  for (const { fault, list } of listers) if (faults.includes(fault)) events.push(...list(at));
  const ofDisks = diskListers.filter(({ fault }) => faults.includes(fault));
  if (
    ofDisks.length > 0 &&
    diskFaultCount(world) < (scope.diskFaultsMax ?? Number.POSITIVE_INFINITY)
  )
    for (const [node, own] of world.nodes)
      for (const { list } of ofDisks) events.push(...list(node, own, world));
  if (faults.includes('partition')) events.push(...partitions(world));
  if (world.network.blocked.size > 0) events.push({ type: 'heal' });
  return events;
}

interface Situation {
  readonly world: World;
  readonly scope: FaultScope;
  readonly copies: readonly Envelope[];
  readonly steps: readonly Event[];
  readonly crashable: readonly NodeId[];
}
type ListedElsewhere = keyof typeof diskFaults | 'reordering' | 'partition' | FaultOf<'clock'>;

function inOrder<List>(lists: { [F in Fault]?: List }): { fault: Fault; list: List }[] {
  return Object.entries(lists).map(([fault, list]) => ({ fault: fault as Fault, list }));
}

/** The events of each fault. Their order determines seeded runs. */
const listers = inOrder<(at: Situation) => Event[]>({
  loss: drops,
  duplication: duplicates,
  crash: crashes,
  'torn write': ({ world, scope, crashable }) =>
    crashable.flatMap((node) =>
      survivingWrites(world, node, scope.survivors).map((kept) => ({ type: 'crash', node, kept })),
    ),
  'disk loss': ({ crashable }) => crashable.map((node) => ({ type: 'loseDisk', node })),
  'crash in the middle of a step': ({ world, scope, steps }) =>
    steps.flatMap((event) => crashPointsOf(world, event, scope)),
} satisfies Record<Exclude<Fault, ListedElsewhere>, (at: Situation) => Event[]>);

/**
 * Returns the event with each distinct `crashAfter`; empty if the scope allows no such crash. Calls
 * and inputs can be interrupted too. Two crash points are omitted because other events equal them:
 * after the last observable effect (the step, then `crash`), and before the first one if only
 * volatile state was consumed (`crash` alone, or a restart that has done nothing). `known` has the
 * effects of the step, if the caller has already computed them.
 */
export function crashPointsOf(
  world: World,
  event: Event,
  scope: FaultScope,
  known?: readonly Effect[],
): Event[] {
  const node = nodeOfStep(event);
  if (node === undefined || !mayBeInterrupted(world, scope, node)) return [];
  const effects = known ?? trial(world, event)?.effects ?? [];
  return crashPlacesOf(world, event, effects).map((place) => interrupted(event, place));
}

/** The values of `crashAfter` for a step with these effects. */
export function crashPlacesOf(world: World, event: Event, effects: readonly Effect[]): number[] {
  const places: number[] = [];
  let seen = leavesTrace(world, event);
  for (let index = 0; index < effects.length; index++) {
    const { kind } = effects[index] as Effect;
    if (kind === 'setTimer' || kind === 'cancelTimer') continue; // a crash clears timers anyway
    if (seen) places.push(index);
    seen = true;
  }
  return places;
}

export function interrupted(event: Event, crashAfter: number): Event {
  return { ...event, crashAfter } as Event;
}

/** Whether a crash right after the input was consumed differs from a crash before it arrived. */
function leavesTrace(world: World, event: Event): boolean {
  if (event.type === 'call') return true;
  // A failed sync makes nothing durable, just like one that has not completed.
  if (event.type === 'sync') return event.outcome === undefined;
  return event.type === 'deliver' && !staysDeliverable(world, event.message);
}

/** The node whose program the event calls. */
export function nodeOfStep(event: Event): NodeId | undefined {
  if (!stepTypes.has(event.type)) return undefined;
  return event.type === 'deliver' ? event.message.dest : (event as { node: NodeId }).node;
}

const stepTypes: ReadonlySet<string> = new Set(
  Object.entries(eventTypes).flatMap(([type, { fields }]) => ('crashAfter?' in fields ? type : [])),
);

function deliveries(world: World, copies: readonly Envelope[], reordering: boolean): Event[] {
  const events: Event[] = [];
  const links = new Set<string>();
  for (const message of candidates(world, copies)) {
    if (!reordering && !staysDeliverable(world, message)) {
      const link = linkOf(message);
      if (links.has(link)) continue;
      links.add(link);
    }
    if (deliverable(world, message) !== undefined) events.push({ type: 'deliver', message });
  }
  return events;
}

function distinct(messages: readonly Envelope[]): readonly Envelope[] {
  if (messages.length < 2) return messages;
  const byKey = new Map<string, Envelope>();
  for (const message of messages) {
    const key = keyOf(message);
    if (!byKey.has(key)) byKey.set(key, message);
  }
  return [...byKey.values()];
}

/** Whether the node that would take this step is not paused. */
export function isAwake(world: World, event: Event): boolean {
  return world.clock === undefined || !isPaused(world, nodeOfStep(event) ?? '');
}

/** On a clock: a timer that is due, or else the wait for the next one. */
export function nextOnClock(world: World): Event | undefined {
  return enabledTimers(world, noFaults).find((event) => isAwake(world, event)) ?? waiting(world)[0];
}

function waiting(world: World): Event[] {
  const ticks = world.clock === undefined ? 0 : timeLimit(world) - world.clock.now;
  return ticks > 0 && Number.isFinite(ticks) ? [{ type: 'elapse', ticks }] : [];
}

function mayFire(world: World, node: NodeId, timer: string, { ticksMax }: FaultScope): boolean {
  const clock = world.nodes.get(node)?.clock;
  if (clock === undefined) return true;
  if (world.clock !== undefined) return dueTime(clock, timer) <= world.clock.now;
  const { monotonic, wall } = timeOf(world, node);
  const wait = Math.max(0, (clock.due.get(timer) ?? 0) - monotonic);
  return ticksMax === undefined || wall + wait <= ticksMax;
}

type Timer = Extract<Event, { type: 'timer' }>;

export function enabledTimers(world: World, scope: FaultScope): Timer[] {
  const events: Timer[] = [];
  for (const [node, { timers: set }] of world.nodes) {
    if (set.size === 0) continue;
    for (const timer of set.size === 1 ? set.keys() : [...set.keys()].sort())
      if (mayFire(world, node, timer, scope)) events.push({ type: 'timer', node, timer });
  }
  return events;
}

function restarts(world: World): Event[] {
  const events: Event[] = [];
  for (const [node, { up }] of world.nodes) if (!up) events.push({ type: 'restart', node });
  return events;
}

function syncs(world: World): Event[] {
  const events: Event[] = [];
  for (const [node, { up, disk }] of world.nodes) {
    if (!up || disk.pending.length === 0) continue;
    for (const tag of new Set(pendingSyncs(disk))) events.push({ type: 'sync', node, tag });
  }
  return events;
}

/**
 * A machine crash, which loses all unsynced data, and a process crash, which keeps it. They differ
 * only if some data is not durable, which includes data whose sync has failed.
 */
function crashes({ world, crashable }: Situation): Event[] {
  const events: Event[] = [];
  for (const node of crashable) {
    events.push({ type: 'crash', node });
    if (world.nodes.get(node)?.disk.pending.length !== 0)
      events.push({ type: 'crash', node, kept: { writes: 'cache' } });
  }
  return events;
}

/**
 * A small sample of the ways in which unsynced writes can survive a crash: each prefix, with its
 * last write whole or halved; and all writes but one, as after reordering.
 */
function survivingWrites(world: World, node: NodeId, survivors: FaultScope['survivors']): Kept[] {
  const writes = unsynced(world.nodes.get(node)?.disk ?? emptyDisk);
  if (survivors === 'all' && writes.length <= survivorsMax) return allSurvivingWrites(writes);
  const all = writes.map((_, index) => index);
  const kept: Kept[] = [];
  for (const [index, item] of writes.entries()) {
    const prefix = all.slice(0, index + 1);
    kept.push({ writes: prefix });
    const size = sizeOf(item);
    if (size > 1) kept.push({ writes: prefix, torn: size >> 1 });
    if (index < writes.length - 1) kept.push({ writes: all.filter((other) => other !== index) });
  }
  return kept;
}

/** This many writes can survive in a few thousand ways. */
const survivorsMax = 9;

/** Every non-empty subset of the writes, also with each one of them halved. */
function allSurvivingWrites(all: readonly Pending[]): Kept[] {
  const kept: Kept[] = [];
  for (let set = 1; set < 1 << all.length; set++) {
    const writes = [...all.keys()].filter((index) => (set & (1 << index)) !== 0);
    kept.push({ writes });
    for (const tornWrite of writes) {
      const size = sizeOf(all[tornWrite]);
      if (size > 1) kept.push({ writes, torn: size >> 1, tornWrite });
    }
  }
  return kept;
}

function sizeOf(item: Pending | undefined): number {
  return item?.kind === 'data' ? item.bytes.length : 0;
}

function diskFaultCount(world: World): number {
  let count = 0;
  for (const { diskFaults = 0 } of world.nodes.values()) count += diskFaults;
  return count;
}

/** The faults that count towards `diskFaultsMax`. A bit flips in the middle of a durable sector. */
const diskFaults = {
  'failed sync': (node, { up, disk }, world): Event[] =>
    [...new Set(up && !isPaused(world, node) ? pendingSyncs(disk) : [])].flatMap((tag) =>
      (['io error', 'no space'] as const).map((outcome) => ({ type: 'sync', node, tag, outcome })),
    ),
  'bit rot': (node, { disk }, { options }): Event[] =>
    [...disk.names].sort().flatMap(([file, inode]) => {
      const offsets = middles(disk.inodes.get(inode)?.length ?? 0, options.sectorBytes ?? 512);
      return offsets.map((offset) => ({ type: 'rot', node, file, offset, bit: 0 }));
    }),
  'old backup': (node, { up, records }): Event[] =>
    up ? [] : records.map((_, count) => ({ type: 'rollBack', node, records: count })),
} satisfies { [F in Fault]?: (node: NodeId, own: NodeWorld, world: World) => Event[] };
const diskListers = inOrder(diskFaults);

function middles(size: number, sectorBytes: number): number[] {
  const offsets: number[] = [];
  for (let start = 0; start < size; start += sectorBytes) {
    offsets.push((start + Math.min(size, start + sectorBytes)) >> 1);
  }
  return offsets;
}

function drops({ world, copies }: Situation): Event[] {
  const lossy = copies.filter((message) => assumptionOf(world, message).lossy);
  return lossy.map((message) => ({ type: 'drop', message }));
}

function duplicates({ world, copies }: Situation): Event[] {
  const twice = copies.filter((message) => assumptionOf(world, message).duplicating);
  return twice.map((message) => ({ type: 'duplicate', message }));
}

/** The total number of crashes of all nodes. */
export function crashCount(world: World): number {
  let count = 0;
  for (const { crashes } of world.nodes.values()) count += crashes;
  return count;
}

function crashableNodes(world: World, scope: FaultScope): NodeId[] {
  const names: NodeId[] = [];
  if (crashCount(world) >= scope.crashesMax) return names;
  for (const [name, { up }] of world.nodes)
    if (up && isCrashable(scope, name) && isCrashTolerated(world, scope, name)) names.push(name);
  return names;
}

/**
 * Whether a crash of this node satisfies `mayCrash`, and would leave at most `downMax` servers down
 * or recovering.
 */
export function isCrashTolerated(world: World, scope: FaultScope, node: NodeId): boolean {
  const { downMax, isRecovering, mayCrash } = scope;
  if (mayCrash !== undefined && supervised(() => mayCrash(world, node)) !== true) return false;
  const { clients } = world.protocol;
  if (downMax === undefined || clients.includes(node)) return true;
  let failed = 1;
  for (const [name, { up, state }] of world.nodes) {
    if (name === node || clients.includes(name)) continue;
    if (!up || (isRecovering && supervised(() => isRecovering(state, name)))) failed++;
  }
  return failed <= downMax;
}

export function mayBeInterrupted(world: World, scope: FaultScope, node: NodeId): boolean {
  if (!scope.faults.includes('crash in the middle of a step')) return false;
  const isInBudget = isCrashable(scope, node) && crashCount(world) < scope.crashesMax;
  return isInBudget && isCrashTolerated(world, scope, node);
}

function isCrashable({ crashable }: FaultScope, node: NodeId): boolean {
  return crashable === undefined || crashable.includes(node);
}

/**
 * A small sample of one-way partitions: each node against the rest, and two splits in half (by
 * position and by parity), each in both directions. Two opposite partitions isolate a node. A
 * partition that blocks no new link is not enabled.
 */
function partitions({ protocol, nodes, network: { blocked } }: World): readonly Event[] {
  if (!splitsOf.has(protocol)) splitsOf.set(protocol, splits([...nodes.keys()]));
  const events: Event[] = [];
  for (const { event, links } of splitsOf.get(protocol) ?? [])
    if (blocked.size === 0 || links.some((link) => !blocked.has(link))) events.push(event);
  return events;
}

interface Split {
  readonly event: Extract<Event, { type: 'partition' }>;
  readonly links: readonly string[];
}

const splitsOf = new WeakMap<World['protocol'], readonly Split[]>();

function splits(nodes: readonly NodeId[]): readonly Split[] {
  const family: Split[] = [];
  const split = (isLeft: (node: NodeId, index: number) => boolean) => {
    const left = nodes.filter(isLeft);
    const right = nodes.filter((node) => !left.includes(node));
    for (const [from, to] of [[left, right] as const, [right, left] as const]) {
      const isNew = !family.some(({ event }) => event.from.join() === from.join());
      const links = from.flatMap((source) => to.map((dest) => linkBetween(source, dest)));
      if (isNew && links.length > 0) family.push({ event: { type: 'partition', from, to }, links });
    }
  };
  for (const node of nodes) split((other) => other === node);
  // With three nodes or fewer, every split isolates one node.
  if (nodes.length > 3) {
    split((_, index) => index < nodes.length / 2);
    split((_, index) => index % 2 === 0);
  }
  return family;
}
