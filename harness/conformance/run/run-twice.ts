/**
 * Detects nondeterminism by running the same events again from a new initial world. The events must determine the run.
 * If the worlds differ, the code depends on something outside its state: a module-level variable, a clock, random
 * numbers, or the order of a Set of objects.
 */
import { type Applied, apply } from '../../simulation/apply.ts';
import { describeEvent } from '../../simulation/describe.ts';
import type { Event } from '../../simulation/event.ts';
import { keyOf, worldKey } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import type { Failure } from '../result/result.ts';

/** The first difference, as a failure; undefined if there is none. */
export function hiddenNondeterminism(
  { protocol, options }: Scope,
  initial: World,
  steps: readonly Applied[],
): Failure | undefined {
  try {
    let world = createWorld(protocol, options);
    const atStart = difference(initial, world);
    if (atStart !== undefined) return failureOf([], 'startup', atStart);
    for (const [index, { event, after }] of steps.entries()) {
      const again = apply(world, event);
      const found = again === undefined ? 'the event is not enabled' : difference(after, again);
      if (again === undefined || found !== undefined) {
        const events = steps.slice(0, index + 1).map((step) => step.event);
        return failureOf(events, `event ${index}, ${describeEvent(event)}`, found ?? '');
      }
      world = again;
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const events = steps.map(({ event }) => event);
    return failureOf(events, 'some step', `the program throws: ${error.message}`);
  }
}

function difference(first: World, second: World): string | undefined {
  if (worldKey(first) === worldKey(second)) return undefined;
  const node = [...first.nodes].find(([name, was]) => keyOf(was) !== keyOf(second.nodes.get(name)));
  return node === undefined
    ? 'the messages in flight or the client history differ'
    : `node ${node[0]} is in a different state`;
}

function failureOf(events: readonly Event[], when: string, what: string): Failure {
  const summary = `the code is not deterministic: a second run of the same events diverged: at ${when}, ${what}`;
  const report = [
    `${summary}.`,
    'Look for a module-level variable, a clock or random numbers.',
    '',
    ...events.map((event, index) => `  ${index}  ${describeEvent(event)}`),
  ].join('\n');
  const blame = {
    party: 'implementation',
    reason: 'a run must depend on its events alone',
  } as const;
  return {
    kind: 'nondeterminism',
    name: 'nondeterminism',
    summary,
    story: report,
    events,
    guilty: blame,
  };
}
