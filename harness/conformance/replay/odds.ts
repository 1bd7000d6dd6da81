/**
 * What can happen next in a random history, and how likely each event is before its rarity counts. Most of the time the
 * network works: each message has a weight of its own, and timers mostly wait for it. With one weight for all deliveries,
 * retries outrun their answers and the protocol never gets far. The trouble comes from the few messages that are held back.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import { enabledEvents } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperation } from '../../simulation/history.ts';
import { linkOf } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model.ts';
import type { Weights } from './plan.ts';

export interface Odds {
  readonly event: Event;
  readonly weight: number;
}

export interface Conditions {
  readonly weights: Weights;
  /** The message is held back. */
  isLate(message: Envelope): boolean;
  /** Its receiver would do nothing about the event. */
  isIdle(event: Event): boolean;
}

const lateWeight = 0.02;
const rareWeight = 0.015;

/** Deliveries come first, the oldest ahead. Cuts of steps are not among the events. */
export function oddsOf(scope: Scope, world: World, conditions: Conditions): readonly Odds[] {
  const { weights, isLate, isIdle } = conditions;
  const faults = scope.faults.filter((fault) => fault !== 'crash in the middle of a step');
  const groups = new Map<Group, Event[]>();
  for (const event of enabledEvents(world, { ...scope, faults })) {
    const group = groupOf(scope, event);
    const events = groups.get(group);
    if (events === undefined) groups.set(group, [event]);
    else events.push(event);
  }
  const of = (group: Group): readonly Event[] => groups.get(group) ?? [];
  const odds: Odds[] = [];
  const share = (events: readonly Event[], weight: number): void => {
    for (const event of events) odds.push({ event, weight: weight / events.length });
  };
  const deliveries = of('deliver') as readonly Delivery[];
  const overtakers = overtaking(deliveries);
  for (const event of deliveries) {
    const more = overtakers.has(event) ? weights.overtaking / overtakers.size : 0;
    odds.push({ event, weight: isLate(event.message) ? lateWeight : 1 + more });
  }
  const isBusy =
    groups.has('sync') || deliveries.some((event) => !isLate(event.message) && !isIdle(event));
  const outside = scope.outside(world).filter((event) => isOpenTo(world, event));
  share(outside, weights.outside);
  share(of('timer'), weights.timer * (isBusy ? weights.hasty : 1));
  share(of('rare timer'), rareWeight);
  share(of('restart'), 1);
  share(of('sync'), of('sync').length);
  share(of('failed sync'), weights.crash);
  share(of('rot'), weights.loss);
  share(of('rollBack'), 1);
  share(of('drop'), weights.loss);
  share(of('duplicate'), weights.duplication);
  share(of('crash'), weights.crash);
  share(of('loseDisk'), weights.crash);
  // A partition matters where there is traffic.
  const busy = of('partition').filter((event) => holdsUp(event, deliveries));
  share(busy, weights.partition);
  share(of('partition'), weights.partition / 10);
  share(of('heal'), weights.heal);
  return odds;
}

type Group = Event['type'] | 'rare timer' | 'failed sync';
type Delivery = Extract<Event, { readonly type: 'deliver' }>;

function groupOf(scope: Scope, event: Event): Group {
  if (event.type === 'timer' && scope.isRare?.(event.timer) === true) return 'rare timer';
  return event.type === 'sync' && event.outcome !== undefined ? 'failed sync' : event.type;
}

function holdsUp(event: Event, deliveries: readonly Delivery[]): boolean {
  if (event.type !== 'partition') return false;
  const { from, to } = event;
  return deliveries.some(
    ({ message }) => from.includes(message.source) && to.includes(message.dest),
  );
}

// Deliveries come oldest first, so whatever is not the first of its link overtakes another. Two messages on one link at
// the same time are rare where clients wait for answers; without a weight of its own, reordering would hardly ever bite.
function overtaking(deliveries: readonly Delivery[]): ReadonlySet<Delivery> {
  const links = new Set<string>();
  const overtakers = new Set<Delivery>();
  for (const event of deliveries) {
    const link = linkOf(event.message);
    if (links.has(link)) overtakers.add(event);
    links.add(link);
  }
  return overtakers;
}

/** A node that is down, or a client that still waits, would refuse the call; other reasons are the program's own. */
function isOpenTo(world: World, event: Event): boolean {
  if (event.type !== 'call' && event.type !== 'input') return true;
  if (world.nodes.get(event.node)?.up !== true) return false;
  return event.type === 'input' || openOperation(world, event.node) === undefined;
}
