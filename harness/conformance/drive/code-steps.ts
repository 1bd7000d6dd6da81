/**
 * The steps that the code can take in a world, each with the spec actions that it maps to. Drive
 * searches them for the step that it wants. Every enabled event is tried, because the action is
 * known only after the step has run.
 */
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import type { Event, EventType } from '../../simulation/event.ts';
import { worldKey } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { World } from '../../simulation/world.ts';
import { EvaluationError } from '../../tla/diagnostic.ts';
import type { State } from '../../tla/spec.ts';
import { isInterrupted, MappingError } from '../mapping/dictionary.ts';
import { type Explained, namesAt } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import type { Edge } from '../refine/edges.ts';
import { eventsIn } from '../refine/worlds.ts';

export interface Option {
  readonly event: Event;
  readonly step: Applied;
  readonly from: State;
  readonly to: State;
  readonly answer: Explained;
}

/**
 * Tries every enabled event. `thrown` is the first event at which the program, the mapping or the
 * spec throws.
 */
export function optionsIn(session: Session, world: World): Options {
  return optionsOf(session, world, eventsIn(session.scope, world));
}

export interface Options {
  readonly options: readonly Option[];
  readonly thrown: Event | undefined;
}

function optionsOf(session: Session, world: World, events: readonly Event[]): Options {
  const options: Option[] = [];
  let thrown: Event | undefined;
  for (const event of events) {
    const option = optionFor(session, world, event);
    if (option === 'thrown') thrown ??= event;
    else if (option !== undefined) options.push(option);
  }
  return { options, thrown };
}

/**
 * Applies one event. Returns undefined if it is not enabled, such as a call that the program
 * refuses.
 */
export function optionFor(
  session: Session,
  world: World,
  event: Event,
): Option | 'thrown' | undefined {
  try {
    const step = applyDetailed(world, event);
    if (step === undefined) return undefined;
    const from = session.stateOf(world);
    const to = session.stateOf(step.after);
    return { event, step, from, to, answer: session.explainsBetween(step, from, to) };
  } catch (error) {
    if (!isModelError(error)) throw error;
    return 'thrown';
  }
}

function isModelError(error: unknown): boolean {
  return (
    error instanceof ProgramError ||
    error instanceof MappingError ||
    error instanceof EvaluationError
  );
}

/** Whether the first action of the event takes this edge. Further actions may follow it. */
export function takes({ answer }: Option, edge: Edge): boolean {
  if (answer.kind !== 'actions') return false;
  return namesAt(answer, 0).includes(edge.action) && answer.path[1] === edge.target;
}

export interface StutterWorld extends Options {
  readonly path: readonly Event[];
}

/**
 * Yields this world, then the worlds that the code reaches from it by stuttering steps. For
 * example, a message may be in flight only after a client has retried. Deliveries and restarts are
 * tried first; timers and client calls cost more. Faults are injected only in the first world,
 * because they would make the search infinite.
 */
export function* stutterWorlds(
  session: Session,
  world: World,
  worldsMax: number,
): Generator<StutterWorld> {
  const waiting: QueueEntry[] = [{ world, path: [], cost: 0 }];
  const seen = new Set<string>();
  // A declared stutter takes no edge. If it is also a fault, it is not followed to another world
  // either.
  const isOfUse = ({ type }: Event): boolean =>
    session.mapping.actions[type] !== 'stutter' || costs[type] !== undefined;
  for (let count = 0; count < worldsMax && waiting.length > 0; count++) {
    const { world: here, path, cost } = takeCheapest(waiting);
    const scope = count === 0 ? session.scope : { ...session.scope, faults: [] };
    const found = optionsOf(session, here, eventsIn(scope, here).filter(isOfUse));
    yield { path, ...found };
    for (const { event, step, answer } of found.options) {
      const more = answer.kind === 'stutter' ? costs[event.type] : undefined;
      if (more === undefined || isInterrupted(event)) continue;
      const key = worldKey(step.after);
      if (seen.has(key)) continue;
      seen.add(key);
      waiting.push({ world: step.after, path: [...path, event], cost: cost + more });
    }
  }
}

interface QueueEntry {
  readonly world: World;
  readonly path: readonly Event[];
  readonly cost: number;
}

const costs: Readonly<Partial<Record<EventType, number>>> = {
  deliver: 1,
  sync: 1,
  restart: 1,
  heal: 1,
  timer: 3,
  input: 4,
  call: 4,
};

/** Removes and returns the first entry with the lowest cost. */
function takeCheapest(waiting: QueueEntry[]): QueueEntry {
  let best = 0;
  for (const [i, { cost }] of waiting.entries()) {
    if (cost < (waiting[best] as QueueEntry).cost) best = i;
  }
  return waiting.splice(best, 1)[0] as QueueEntry;
}
