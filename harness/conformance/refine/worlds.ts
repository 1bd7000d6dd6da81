/**
 * Breadth-first search of all worlds that the code can reach in a scope, so the first path to a
 * world or a spec state is a shortest one. Worlds are compared by exact keys. Each step is passed
 * to a visitor, and expanded worlds are released.
 */

import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { crashPointsOf, enabledEvents } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { WorldNumbering } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { World } from '../../simulation/world.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Scope } from '../model/model.ts';

/** The visitor's decision: continue, do not expand the resulting world, or end the search. */
export type Answer = 'go on' | 'turn back' | 'stop';

export interface Visitor {
  /** Called for each new world, before the step that led to it. */
  world(id: number, world: World): Answer;
  /** For a world with the key of the world `id`: a number if it must be kept apart from that. */
  variantOf(id: number, world: World): number | undefined;
  /** Called for every step, including one that leads to a known world. */
  step(from: number, step: Applied, to: number): Answer;
  /** The program threw at this event. */
  thrown(from: number, event: Event, error: unknown): Answer;
}

export interface Walk {
  readonly worlds: number;
  readonly steps: number;
  /** False when the limit was reached: some worlds were not expanded. */
  readonly complete: boolean;
  /** The shortest list of events to this world. */
  eventsTo(id: number): readonly Event[];
}

export interface WalkOptions {
  readonly worldsMax: number;
  /** The worlds that are equivalent to this one by symmetry. Default: none. */
  readonly twinsOf?: ((world: World) => readonly World[]) | undefined;
  readonly onProgress?: ((worlds: number, queued: number) => void) | undefined;
}

export function walkWorlds(
  scope: Scope,
  initial: World,
  visitor: Visitor,
  options: WalkOptions,
): Walk {
  const numbering = new WorldNumbering();
  const ownKey = (world: World): string => numbering.keyOf(world);
  const { twinsOf } = options;
  // The smallest key of all permutations is the same for each of them.
  const keyOf = (world: World): string =>
    twinsOf === undefined ? ownKey(world) : leastOf([world, ...twinsOf(world)].map(ownKey));
  const ids = new Map<string, number>([[keyOf(initial), 0]]);
  const waiting: (World | undefined)[] = [initial];
  const cameFrom: number[] = [-1];
  const cameBy: (Event | undefined)[] = [undefined];
  const closed = new Set<number>();
  let steps = 0;
  let complete = true;

  const visit = (from: number, step: Applied, common: string): Answer => {
    const first = ids.get(common);
    const variant = first === undefined ? undefined : visitor.variantOf(first, step.after);
    const key = variant === undefined ? common : `${variant}\n${common}`;
    const known = variant === undefined ? first : ids.get(key);
    if (known !== undefined) return visitor.step(from, step, known);
    const id = waiting.length;
    ids.set(key, id);
    const after = numbering.shared(step.after);
    waiting.push(after);
    cameFrom.push(from);
    cameBy.push(step.event);
    const answers = [visitor.world(id, after), visitor.step(from, step, id)];
    // Only the first step to a world can prune it. A world first reached by an allowed step is
    // always expanded.
    if (answers.includes('turn back')) closed.add(id);
    return answers.includes('stop') ? 'stop' : 'go on';
  };
  const expand = (from: number, world: World): boolean => {
    const fromKey = keyOf(world);
    for (const event of eventsIn(scope, world)) {
      const step = attempt(world, event);
      if (step === undefined) continue; // a call or an input that the program refuses
      if ('error' in step) {
        if (visitor.thrown(from, event, step.error) === 'stop') return false;
        continue;
      }
      steps += 1;
      const key = changesNothing(step) ? fromKey : keyOf(step.after);
      if (visit(from, step, key) === 'stop') return false;
    }
    return true;
  };

  let going = visitor.world(0, initial) === 'go on';
  for (let at = 0; going && at < waiting.length; at++) {
    const world = waiting[at] as World;
    waiting[at] = undefined;
    if (closed.has(at)) continue;
    if (at >= options.worldsMax) {
      complete = false;
      break;
    }
    going = expand(at, world);
    if (at % 1024 === 1023) options.onProgress?.(at + 1, waiting.length - at - 1);
  }
  return {
    worlds: waiting.length,
    steps,
    complete: complete && going,
    eventsTo: (id) => pathTo(id, cameFrom, cameBy),
  };
}

/** That is so for most steps in a `set` network, which delivers each message again and again. */
function changesNothing({ before, after }: Applied): boolean {
  return (
    before.nodes === after.nodes &&
    before.network === after.network &&
    before.history === after.history &&
    before.clock === after.clock
  );
}

function leastOf(texts: readonly string[]): string {
  return [...texts].sort()[0] as string;
}

// Finding the crash points of a step runs its handler. If that throws, only uninterrupted steps are
// returned.
export function eventsIn(scope: Scope, world: World): readonly Event[] {
  try {
    return eventsOf(scope, world);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const faults = scope.faults.filter((fault) => fault !== 'crash in the middle of a step');
    return eventsOf({ ...scope, faults }, world);
  }
}

/**
 * All enabled events: the world's own, the workload's, and their variants interrupted by a crash.
 */
export function eventsOf(scope: Scope, world: World): readonly Event[] {
  const events = enabledEvents(world, scope);
  for (const event of callWorkload(scope, world))
    events.push(event, ...crashPointsOf(world, event, scope));
  return events;
}

function attempt(world: World, event: Event): Applied | { readonly error: unknown } | undefined {
  try {
    return applyDetailed(world, event);
  } catch (error) {
    return { error };
  }
}

function pathTo(
  id: number,
  cameFrom: readonly number[],
  cameBy: readonly (Event | undefined)[],
): readonly Event[] {
  const events: Event[] = [];
  for (let at = id; at > 0; at = cameFrom[at] as number) events.unshift(cameBy[at] as Event);
  return events;
}
