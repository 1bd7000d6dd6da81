/**
 * Detects nondeterminism by running the same events again from a new initial world. The events must determine the run.
 * If the worlds differ, the code depends on something outside its state: a module-level variable, a clock, random
 * numbers, or the order of a Set of objects. Under `--twice`, the second run also tests the caches of the first.
 */
import { type Applied, apply } from '../../simulation/apply.ts';
import { describeEvent } from '../../simulation/describe.ts';
import type { Event } from '../../simulation/event.ts';
import { keyOf, worldKey } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import type { Session } from '../mapping/session.ts';
import { abstractionDifference, uncachedDifference } from '../mapping/uncached.ts';
import type { Scope } from '../model/model.ts';
import type { Failure } from '../result/result.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

/** Without the caches a step costs as much as its whole state, so only one in this many is compared. */
const uncachedStride = 16;

/** Repeats a run that has passed. The last step is among those that are checked without the caches. */
export function runAgain({ session, checks }: Stage, run: Run): Failure | undefined {
  const { steps, further = [] } = run;
  const sessions = checks.steps ? [session, ...further.map((each) => each.session)] : [];
  return hiddenNondeterminism(session.scope, session.initial, steps, (index, again) => {
    if ((steps.length - 1 - index) % uncachedStride !== 0) return undefined;
    for (const each of sessions) {
      const found = uncachedDifference(each, steps[index] as Applied, again);
      if (found !== undefined) return inconsistency(steps.slice(0, index + 1), found);
    }
    return undefined;
  });
}

/** A mapping that keeps state makes correct steps fail. It shows when the initial world is mapped again after the run. */
export function statefulMapping(main: Session, { found, further = [] }: Run): Failure | undefined {
  if (found?.kind !== 'step' && found?.kind !== 'invariant') return undefined;
  const session = further[found.further?.index ?? -1]?.session ?? main;
  const what = abstractionDifference(session, session.initial, session.initial);
  return what === undefined ? undefined : inconsistency([], what);
}

/** The first difference, as a failure; undefined if there is none. */
export function hiddenNondeterminism(
  { protocol, options }: Scope,
  initial: World,
  steps: readonly Applied[],
  afterStep?: (index: number, again: World) => Failure | undefined,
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
      const failure = afterStep?.(index, again);
      if (failure !== undefined) return failure;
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
  const report = reportOf(
    summary,
    'Look for a module-level variable, a clock or random numbers',
    events,
  );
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

function inconsistency(steps: readonly Applied[], what: string): Failure {
  const events = steps.map(({ event }) => event);
  const when = events.length === 0 ? 'startup' : `event ${events.length - 1}`;
  const summary = `a check of the model gave different results for the same events: at ${when}, ${what}`;
  const reason =
    'the code was in the same state both times. Look for a mapping that keeps state, modifies data that it has returned or compares messages by identity, and for random values in the specification';
  return {
    kind: 'inconsistent check',
    summary,
    story: reportOf(summary, `The code is not at fault: ${reason}`, events),
    events,
    guilty: { party: 'undecided', reason },
  };
}

function reportOf(summary: string, advice: string, events: readonly Event[]): string {
  const lines = events.map((event, index) => `  ${index}  ${describeEvent(event)}`);
  return [`${summary}.`, `${advice}.`, '', ...lines].join('\n');
}
