/**
 * The base weights of the enabled events in a random history, before novelty is applied. The
 * network mostly works: each message has its own weight, and timers mostly wait for deliveries.
 * With one weight for all deliveries, retries would outrun their replies and the protocol would
 * make little progress. Bugs are exposed by the few delayed messages.
 */
import type { Envelope } from '../../../impl/protocol.ts';
import { enabledEvents, isAwake } from '../../simulation/enabled.ts';
import type { ClockEvent, Event } from '../../simulation/event.ts';
import { openOperation } from '../../simulation/history.ts';
import { linkOf } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import { offeredIn } from '../run/offered.ts';
import type { Weights } from './plan.ts';

export interface WeightedEvent {
  readonly event: Event;
  readonly weight: number;
}

export interface Conditions {
  readonly weights: Weights;
  /** Whether the message is delayed. */
  isLate(message: Envelope): boolean;
  /** Whether the receiver would ignore the event. */
  isIdle(event: Event): boolean;
}

/** The weights of a delayed message and of all rare timers, relative to an ordinary delivery. */
const lateWeight = 0.02;
const rareWeight = 0.015;

/** Deliveries come first, oldest first. The scope must not have interrupted steps. */
export function weightedEvents(
  scope: Scope,
  world: World,
  conditions: Conditions,
): readonly WeightedEvent[] {
  const { weights, isLate, isIdle } = conditions;
  const groups = new Map<Group, Event[]>();
  for (const event of enabledEvents(world, scope)) {
    const group = groupOf(scope, world, event);
    const events = groups.get(group);
    if (events === undefined) groups.set(group, [event]);
    else events.push(event);
  }
  const eventsIn = (group: Group): readonly Event[] => groups.get(group) ?? [];
  const weighted: WeightedEvent[] = [];
  // A group has one weight, which its events share equally.
  const distribute = (events: readonly Event[], weight: number): void => {
    for (const event of events) weighted.push({ event, weight: weight / events.length });
  };
  const deliveries = eventsIn('deliver') as readonly Delivery[];
  const overtakers = overtaking(deliveries);
  for (const event of deliveries) {
    const bonus = overtakers.has(event) ? weights.overtaking / overtakers.size : 0;
    weighted.push({ event, weight: isLate(event.message) ? lateWeight : 1 + bonus });
  }
  const isBusy =
    groups.has('sync') || deliveries.some((event) => !isLate(event.message) && !isIdle(event));
  distribute(workloadOf(scope, world), weights.workload);
  // Keep the order of these groups. Another order would change the history that each seed gives.
  const groupWeights: Record<Exclude<Group, WeightedElsewhere>, number> = {
    timer: weights.timer * (isBusy ? weights.earlyTimer : 1),
    'rare timer': rareWeight,
    restart: 1,
    sync: eventsIn('sync').length,
    'failed sync': weights.crash,
    rot: weights.loss,
    rollBack: 1,
    drop: weights.loss,
    duplicate: weights.duplication,
    crash: weights.crash,
    loseDisk: weights.crash,
  };
  let group: keyof typeof groupWeights;
  for (group in groupWeights) distribute(eventsIn(group), groupWeights[group]);
  // Prefer partitions that block a message in flight.
  const effectivePartitions = eventsIn('partition').filter((event) =>
    blocksDelivery(event, deliveries),
  );
  distribute(effectivePartitions, weights.partition);
  distribute(eventsIn('partition'), weights.partition / 10);
  distribute(eventsIn('heal'), weights.heal);
  return weighted;
}

type Group = Event['type'] | 'rare timer' | 'failed sync';
type WeightedElsewhere = 'deliver' | 'call' | 'input' | 'partition' | 'heal' | ClockEvent['type'];
type Delivery = Extract<Event, { readonly type: 'deliver' }>;

function groupOf(scope: Scope, { clock }: World, event: Event): Group {
  // On a clock, a long timer is rare by itself.
  if (event.type === 'timer' && clock === undefined && scope.isRare?.(event.timer) === true)
    return 'rare timer';
  return event.type === 'sync' && event.outcome !== undefined ? 'failed sync' : event.type;
}

function blocksDelivery(event: Event, deliveries: readonly Delivery[]): boolean {
  if (event.type !== 'partition') return false;
  const { from, to } = event;
  return deliveries.some(
    ({ message }) => from.includes(message.source) && to.includes(message.dest),
  );
}

const none: ReadonlySet<Delivery> = new Set();

// Deliveries are ordered oldest first, so any but the first on a link overtakes another. Clients
// wait for replies, so a link rarely carries two messages. Without its own weight, reordering would
// hardly ever be effective.
function overtaking(deliveries: readonly Delivery[]): ReadonlySet<Delivery> {
  if (deliveries.length < 2) return none;
  const links = new Set<string>();
  const overtakers = new Set<Delivery>();
  for (const event of deliveries) {
    const link = linkOf(event.message);
    if (links.has(link)) overtakers.add(event);
    links.add(link);
  }
  return overtakers;
}

/**
 * The workload without events for a node that is down or paused, and calls of a busy
 * client. A program may refuse more.
 */
export function workloadOf(scope: Scope, world: World): readonly Event[] {
  return offeredIn(scope, world).filter((event) => isOpenTo(world, event) && isAwake(world, event));
}

function isOpenTo(world: World, event: Event): boolean {
  if (event.type !== 'call' && event.type !== 'input') return true;
  if (world.nodes.get(event.node)?.up !== true) return false;
  return event.type === 'input' || openOperation(world, event.node) === undefined;
}
