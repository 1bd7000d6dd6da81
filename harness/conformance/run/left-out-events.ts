/**
 * Lists the events that were skipped when an event list was replayed, with reasons. An event is
 * skipped either because it is no longer enabled (the code has changed, as it should if the list
 * shows a bug), or because the code could take it but the model does not offer it.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { apply } from '../../simulation/apply.ts';
import { isPaused } from '../../simulation/clock.ts';
import { describeEvent } from '../../simulation/describe.ts';
import { actsOn, type Event } from '../../simulation/event.ts';
import { openOperation } from '../../simulation/history.ts';
import { candidates, indexOfMessage } from '../../simulation/network.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import { mayHappen } from './run.ts';

export interface LeftOut {
  /** Its position in the list, from 1. */
  readonly event: number;
  /** `deliver Reply store -> b`. */
  readonly what: string;
  readonly why: string;
  /** The code could have taken it, but the model's workload or bounds exclude it. */
  readonly possible: boolean;
}

/**
 * `happenedMax` is the number of events of a run that ended early. Throws ProgramError, as the run
 * does.
 */
export function leftOut(
  scope: Scope,
  events: readonly Event[],
  happenedMax = Number.POSITIVE_INFINITY,
): readonly LeftOut[] {
  const skippedEvents: LeftOut[] = [];
  let world = createWorld(scope.protocol, scope.options);
  for (const [index, event] of events.entries()) {
    const happened = index - skippedEvents.length;
    if (happened >= happenedMax) break;
    const isOffered = mayHappen(scope, world, event);
    const next = isOffered ? apply(world, event) : undefined;
    if (next !== undefined) {
      world = next;
      continue;
    }
    const possible = !isOffered && isEnabled(world, event);
    const why = possible ? whyNotOffered(event) : whyImpossible(world, event);
    skippedEvents.push({ event: index + 1, what: describeEvent(event), why, possible });
  }
  return skippedEvents;
}

/** The run has skipped the event, so an exception of its handler is no finding. */
function isEnabled(world: World, event: Event): boolean {
  try {
    return apply(world, event) !== undefined;
  } catch (error) {
    if (error instanceof ProgramError) return true;
    throw error;
  }
}

function whyNotOffered({ type }: Event): string {
  if (actsOn({ type }, 'clock')) return "it exceeds the bounds of the model's clock";
  return type === 'call' || type === 'input'
    ? "the model's workload does not offer it here"
    : 'the model allows no further crash';
}

function whyImpossible(world: World, event: Event): string {
  const nodes = nodesOf(event);
  const unknown = nodes.find((node) => !world.nodes.has(node));
  if (unknown !== undefined) return `there is no node ${unknown}`;
  const paused = nodes.find((node) => isPaused(world, node));
  if (paused !== undefined) return `${paused} is paused`;
  if ('message' in event) return whyNoMessage(world, event);
  const [node = ''] = nodes;
  const isUp = world.nodes.get(node)?.up === true;
  if (actsOn(event, 'clock') && event.type !== 'startClock' && world.clock === undefined)
    return 'the run has no clock';
  switch (event.type) {
    case 'partition':
      return 'these links are already blocked';
    case 'heal':
      return 'no link is blocked';
    case 'startClock':
      return 'the clock can start only as the first event, in a network of copies';
    case 'elapse':
      return 'a timer or a sync is due';
    case 'restart':
    case 'rollBack':
      return isUp ? `${node} is up` : `${node} has no such backup`;
    case 'rot':
      return `${node} has no such byte on its disk`;
    default:
      if (!actsOn(event, 'step', 'node')) return `it has no effect on ${node} now`;
      return isUp ? whyNoStep(world, node, event) : `${node} is down`;
  }
}

function nodesOf(event: Event): readonly NodeId[] {
  if ('message' in event) return [event.message.dest];
  if ('node' in event) return [event.node];
  return event.type === 'partition' ? [...event.from, ...event.to] : [];
}

function whyNoMessage(world: World, event: Extract<Event, { message: unknown }>): string {
  const { message, type } = event;
  if (indexOfMessage(candidates(world), message) < 0) return 'no such message is in flight';
  if (type !== 'deliver') return `the network does not ${type} messages on this link`;
  if (world.nodes.get(message.dest)?.up !== true) return `${message.dest} is down`;
  return 'the link is blocked, or an earlier message must be delivered first';
}

function whyNoStep(world: World, node: NodeId, event: Event): string {
  switch (event.type) {
    case 'timer':
      return world.nodes.get(node)?.timers.has(event.timer) === true
        ? 'the timer is not due'
        : `${node} has not set this timer`;
    case 'sync':
      return `${node} has no such pending sync`;
    case 'call':
      if (!world.protocol.clients.includes(node)) return `${node} is not a client`;
      return openOperation(world, node) === undefined
        ? `${node} does not accept it in this state`
        : `${node} still has an operation in progress`;
    default:
      return `${node} does not accept it in this state`;
  }
}
