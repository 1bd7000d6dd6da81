/**
 * Detects nondeterminism by running the same events again from a new initial world. Shrinking and
 * replaying a failure work only if the events determine the run. There are two kinds of failure:
 *
 * - `nondeterminism`: the worlds differ, so the code depends on something outside its state, such
 *   as a module-level variable, a clock, random numbers, or the order of a Set of objects.
 * - `inconsistent check`: the worlds are equal, but the model's mapping or workload gives another
 *   result. Under `--twice`, the second check uses no caches, which would hide that.
 */
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { describeEvent } from '../../simulation/describe.ts';
import type { Event } from '../../simulation/event.ts';
import { keyOf, worldKey } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { alwaysEncoding } from '../../simulation/runtime-limits.ts';
import { sameData } from '../../simulation/same.ts';
import { plainCycleOf } from '../../simulation/settle.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import { withUncachedCopy } from '../../tla/variants.ts';
import { summaryOf } from '../mapping/finding.ts';
import { type Session, uncachedSession } from '../mapping/session.ts';
import { abstractionDifference } from '../mapping/uncached.ts';
import type { Scope } from '../model/model.ts';
import type { Failure } from '../result/result.ts';
import { checkFairness } from './at-rest.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';
import { StepChecker } from './step-checker.ts';

/**
 * A function gave two results for the same world while the events were chosen, after this many
 * steps.
 */
export interface Unstable {
  readonly steps: number;
  /** The event whose handler it is; undefined for the workload. */
  readonly event: Event | undefined;
}

/** Repeats a run that has passed, and checks each of its steps again without the caches. */
export function runAgain({ session, checks }: Stage, run: Run): Failure | undefined {
  const { steps, further = [] } = run;
  const sessions = checks.steps ? [session, ...further.map((checker) => checker.session)] : [];
  const scope = { ...session.scope, options: alwaysEncoding(session.scope.options) };
  // Equal worlds must also be mapped to equal states, by every mapping.
  const compareMappings = (index: number, secondWorld: World): Failure | undefined => {
    const firstWorld = (steps[index] as Applied).after;
    for (const mappingSession of sessions) {
      const mismatch = abstractionDifference(mappingSession, firstWorld, secondWorld);
      if (mismatch !== undefined) return inconsistency(steps.slice(0, index + 1), mismatch);
    }
    return undefined;
  };
  const divergence = hiddenNondeterminism(scope, session.initial, steps, compareMappings);
  if (divergence !== undefined) return divergence;
  for (const mappingSession of sessions) {
    // Only the main mapping is checked for fair actions at rest.
    const rest = mappingSession === session && run.isFairnessChecked ? run.rest : undefined;
    const failure =
      changedAtStart(mappingSession) ??
      withUncachedCopy(mappingSession.spec, (spec) =>
        checkAgain({ session: uncachedSession(mappingSession, spec), checks }, steps, rest),
      );
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/**
 * The first check of these steps has passed, so a finding here shows that the check is unstable.
 */
function checkAgain(
  { session, checks }: Stage,
  steps: readonly Applied[],
  rest: Run['rest'],
): Failure | undefined {
  const checker = new StepChecker(session, checks, []);
  let found = checker.begin();
  let taken = 0;
  while (found === undefined && taken < steps.length)
    found = checker.take(steps[taken++] as Applied);
  found ??= rest && checkFairness(checker, checks.model, { steps, rest }).found;
  return (
    found && inconsistency(steps.slice(0, taken), `only in the second check, ${summaryOf(found)}`)
  );
}

/**
 * Settling finds a cycle by short keys of worlds, and this confirms it with the full keys. No code
 * of the model runs here, so a difference is a bug in the harness, and not a verdict.
 */
export function checkCycles({ settlings = [] }: Run): void {
  for (const settled of settlings)
    if (plainCycleOf(settled) !== settled.cycle)
      throw new Error('the short and the full keys of worlds disagree on the cycle of settling');
}

/**
 * The failure for a handler or a workload that gave two results. It takes precedence over a finding
 * of the run: previews run handlers too, so they may have changed the hidden state and caused it.
 */
export function unstableFailure(run: Run, { steps: count, event: next }: Unstable): Failure {
  const steps = run.steps.slice(0, count);
  if (next === undefined)
    return inconsistency(
      steps,
      'the workload gave two lists of events',
      'a workload that keeps a counter or draws random numbers. It must depend on the world alone',
    );
  const events = [...steps.map(({ event }) => event), next];
  const when = `event ${steps.length}, ${describeEvent(next)}`;
  return nondeterminism(events, when, 'the same input led to two different steps');
}

/**
 * A mapping that keeps state makes correct steps fail. It shows when the initial world is mapped
 * again after the run.
 */
export function statefulMapping(main: Session, { found, further = [] }: Run): Failure | undefined {
  if (found?.kind !== 'step' && found?.kind !== 'invariant') return undefined;
  const furtherMapping = found.further && further[found.further.index];
  return changedAtStart(furtherMapping?.session ?? main);
}

/**
 * Maps the initial world again, and compares the result with the state that the session has cached.
 */
function changedAtStart(session: Session): Failure | undefined {
  const what = abstractionDifference(session, session.initial, session.initial);
  return what === undefined ? undefined : inconsistency([], what);
}

/** Applies the same events to a new world, and returns the first difference as a failure. */
export function hiddenNondeterminism(
  { protocol, options }: Scope,
  initial: World,
  steps: readonly Applied[],
  afterStep?: (index: number, again: World) => Failure | undefined,
): Failure | undefined {
  try {
    let world = createWorld(protocol, options);
    const atStart = difference(initial, world);
    if (atStart !== undefined) return nondeterminism([], 'startup', atStart);
    for (const [index, step] of steps.entries()) {
      const { event } = step;
      const again = applyDetailed(world, event);
      const mismatch = again && stepDifference(step, again);
      if (again === undefined || mismatch !== undefined) {
        const events = steps.slice(0, index + 1).map((step) => step.event);
        const when = `event ${index}, ${describeEvent(event)}`;
        return nondeterminism(events, when, mismatch ?? 'the event is not enabled');
      }
      const failure = afterStep?.(index, again.after);
      if (failure !== undefined) return failure;
      world = again.after;
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const events = steps.map(({ event }) => event);
    return nondeterminism(events, 'some step', `the program throws: ${error.message}`);
  }
}

/**
 * The worlds before the two steps are equal. If the steps also give the same node and the same
 * effects, the worlds after them are equal too, and the slow comparison of whole worlds is skipped.
 */
function stepDifference(first: Applied, second: Applied): string | undefined {
  const nodeKey = ({ after, node }: Applied): string => keyOf(after.nodes.get(node));
  const isSame = nodeKey(first) === nodeKey(second) && sameData(first.effects, second.effects);
  return isSame ? undefined : difference(first.after, second.after);
}

function difference(first: World, second: World): string | undefined {
  if (worldKey(first) === worldKey(second)) return undefined;
  const node = [...first.nodes].find(([name, was]) => keyOf(was) !== keyOf(second.nodes.get(name)));
  return node === undefined
    ? 'the messages in flight or the client history differ'
    : `node ${node[0]} is in a different state`;
}

function nondeterminism(events: readonly Event[], when: string, what: string): Failure {
  const summary = `the code is not deterministic: a second run of the same events diverged: at ${when}, ${what}`;
  const advice = 'Look for a module-level variable, a clock or random numbers';
  return codeFailure(summary, reportOf(summary, advice, events), events);
}

/** The code has given two results for the same events. */
export function codeFailure(summary: string, report: string, events: readonly Event[]): Failure {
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

const mappingMistakes =
  'a mapping that keeps state, modifies data that it has returned or compares messages by identity, and for random values in the specification';

/** The model, and not the code, has given two results for the same events. */
function inconsistency(
  steps: readonly Applied[],
  what: string,
  suspects: string = mappingMistakes,
): Failure {
  const events = steps.map(({ event }) => event);
  const when = events.length === 0 ? 'startup' : `event ${events.length - 1}`;
  const summary = `a check of the model gave different results for the same events: at ${when}, ${what}`;
  const reason = `the code was in the same state both times. Look for ${suspects}`;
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
