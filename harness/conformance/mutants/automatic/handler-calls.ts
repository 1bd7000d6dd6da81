/**
 * The distinct handler calls of a run, with the results of the unmutated code. Handlers are pure,
 * so a mutant that gives the same result for every call of a run produces the same run.
 */
import type { Effect, Protocol } from '../../../../impl/protocol.ts';
import { trial } from '../../../simulation/apply.ts';
import type { Event } from '../../../simulation/event.ts';
import { keyOf } from '../../../simulation/key.ts';
import { sameData } from '../../../simulation/same.ts';
import { deepFreeze } from '../../../simulation/strict.ts';
import type { World } from '../../../simulation/world.ts';

/** One handler call, identified by a world and an event, with its result. */
export interface HandlerCall {
  readonly before: World;
  readonly event: Event;
  readonly answer: Answer;
}

/** A step, `undefined` if the input is ignored, or a description of what was thrown. */
type Answer = ReturnType<typeof trial> | string;

/** `durations`: the results differ only in unobservable details of timers. */
export type Difference = 'same' | 'durations' | 'other';

export interface HandlerCalls {
  readonly all: readonly HandlerCall[];
  /**
   * The ID of the handler call that this event makes, assigned on first use; -1 if no handler runs.
   */
  numberOf(before: World, event: Event): number;
}

/** The event without the crash that interrupts it. The handler call is the same. */
export function whole(event: Event): Event {
  if (!('crashAfter' in event)) return event;
  const { crashAfter: _, ...uncut } = event;
  return uncut as Event;
}

export function createHandlerCalls(): HandlerCalls {
  const all: HandlerCall[] = [];
  const known = new Map<string, number>();
  const number = createNumbering();
  return {
    all,
    numberOf(before, event) {
      const key = callKey(before, event, number);
      if (key === undefined) return -1;
      let index = known.get(key);
      if (index === undefined) {
        index = all.length;
        known.set(key, index);
        all.push({ before, event: whole(event), answer: answerOf(before, event) });
        // A mutant that modifies a state in place must not corrupt it for other mutants.
        for (const { state } of before.nodes.values()) deepFreeze(state);
      }
      return index;
    },
  };
}

/** Compares the protocol's result with the recorded one. */
export function compareResult(
  { before, event, answer }: HandlerCall,
  protocol: Protocol,
): Difference {
  const options = { ...before.options, strict: false };
  const other = answerOf({ ...before, protocol, options }, event);
  if (typeof answer !== 'object' || typeof other !== 'object')
    return answer === other ? 'same' : 'other';
  if (!isSame(answer.state, other.state)) return 'other';
  if (isSame(answer.effects, other.effects)) return 'same';
  return isSame(timeless(answer.effects), timeless(other.effects)) ? 'durations' : 'other';
}

/** A mutant may return something that is not plain data, which counts as different. */
function isSame(baseline: unknown, other: unknown): boolean {
  try {
    return sameData(baseline, other);
  } catch {
    return false;
  }
}

type NumberOf = (value: unknown) => number;

/** Identifies a call by the node, its state and its input. */
function callKey(world: World, event: Event, number: NumberOf): string | undefined {
  const ofState = (node: string, what: string, given: unknown): string =>
    `${node} ${what} ${number(world.nodes.get(node)?.state)} ${number(given)}`;
  switch (event.type) {
    case 'deliver':
      return ofState(event.message.dest, 'deliver', event.message);
    case 'timer':
      return ofState(event.node, 'timer', event.timer);
    case 'sync':
      return ofState(event.node, `sync ${event.tag}`, event.outcome ?? 'ok');
    case 'call':
      return ofState(event.node, 'call', event.operation);
    case 'input':
      return ofState(event.node, 'input', event.input);
    case 'restart': {
      const node = world.nodes.get(event.node);
      return `${event.node} restart ${number(node?.records)} ${number(node?.disk)}`;
    }
    default:
      return undefined;
  }
}

function createNumbering(): NumberOf {
  const numbers = new Map<string, number>();
  const known = new WeakMap<object, number>();
  const ofText = (text: string): number => {
    let number = numbers.get(text);
    if (number === undefined) {
      number = numbers.size;
      numbers.set(text, number);
    }
    return number;
  };
  return (value) => {
    if (typeof value !== 'object' || value === null) return ofText(keyOf(value));
    let number = known.get(value);
    if (number === undefined) {
      number = ofText(keyOf(value));
      known.set(value, number);
    }
    return number;
  };
}

function answerOf(world: World, event: Event): Answer {
  try {
    return trial(world, event);
  } catch (error) {
    // Only a mutant throws, and all that matters is that its result differs.
    return `throws ${String(error)}`;
  }
}

/**
 * The observable effects in order, and the timers that are set at the end. The simulator ignores
 * the durations of timers. Their position among the effects is unobservable too, because a crash in
 * between clears them.
 */
function timeless(effects: readonly Effect[]): readonly [readonly Effect[], unknown] {
  const timers = new Map<string, string>();
  const seen: Effect[] = [];
  for (const effect of effects) {
    if (effect.kind === 'setTimer' || effect.kind === 'cancelTimer')
      timers.set(effect.timer, effect.kind);
    else seen.push(effect);
    // Effects after a halt are not executed.
    if (effect.kind === 'halt') break;
  }
  return [seen, timers];
}
