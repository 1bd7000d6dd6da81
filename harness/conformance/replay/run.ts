/**
 * One checked run of the code. Every step is checked against the spec, and every state against its invariants. At the
 * end the world is settled, and the client history and the final condition are checked. A run stops at its first
 * finding. The caller supplies the events, from a random plan, a stored list or the shrinker.
 */
import type { SequentialObject } from '../../consistency/history.ts';
import { checkLinearizable } from '../../consistency/linearizability/linearizability.ts';
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { crashCount } from '../../simulation/enabled.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperations } from '../../simulation/history.ts';
import { keyOf } from '../../simulation/key.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { type Settled, settle } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import { EvaluationError } from '../../tla/diagnostic.ts';
import type { Condition, FinishedRun } from '../condition.ts';
import { type Finding, forbiddenStep, thrown, violatedInvariant } from '../explain/finding.ts';
import { isInterrupted, MappingError } from '../mapping/dictionary.ts';
import { CandidateStates } from '../mapping/hidden-variables.ts';
import type { Explained, Session } from '../mapping/session.ts';
import type { Model, Scope } from '../model.ts';
import { timedMonitors } from '../timed/monitor.ts';
import { type StartMonitor, startMonitors } from './monitor.ts';
import { toHistory } from './operations.ts';

/** The checks that apply to a run. */
export interface Checks {
  /** Whether steps are compared with the spec's actions. */
  readonly steps: boolean;
  readonly invariants: boolean;
  readonly monitors: readonly StartMonitor[];
  readonly object: SequentialObject | undefined;
  readonly condition: Condition | undefined;
  readonly settled: Model['replay']['settled'];
  /** The model, for further runs in the replay scope: random ones and scenarios. */
  readonly model: Model;
  /** The length of the histories that are generated to investigate a failure. */
  readonly eventsMax: number;
}

export function checksOf(model: Model): Checks {
  const { object, condition, replay } = model;
  const { settled = allOperationsComplete, eventsMax } = replay;
  const monitors = timedMonitors(model.timed ?? []);
  return { steps: true, invariants: true, monitors, object, condition, settled, model, eventsMax };
}

/** Turns the checks off, for runs that are only executed. The model's condition still applies. */
export function unchecked(checks: Checks): Checks {
  return {
    ...checks,
    steps: false,
    invariants: false,
    monitors: [],
    object: undefined,
    settled: undefined,
  };
}

/** The default condition after settling. Without it, a protocol that does nothing would pass every check. */
function allOperationsComplete(world: World): string | undefined {
  const [open] = openOperations(world);
  return open && `${open.process} waits for an answer`;
}

export interface Run {
  readonly initial: World;
  readonly world: World;
  readonly steps: readonly Applied[];
  /** The spec's verdict on each step. The last one is missing if that step threw. */
  readonly explained: readonly Explained[];
  readonly found: Finding | undefined;
  /** How many of the steps came before settling began. */
  readonly chosen: number;
  /** Set if a checker ran out of budget, so that the result is unknown. */
  readonly unjudged: string | undefined;
}

/** A run in progress, which takes one event at a time. */
export interface OpenRun {
  readonly world: World;
  readonly found: Finding | undefined;
  /**
   * Applies an event. Returns false, and changes nothing, if it is not enabled or is outside the scope. With
   * `scripted`, the scope's bounds and workload do not apply.
   */
  take(event: Event, scripted?: 'scripted'): boolean;
  /** Ends the run and checks the client history. With `settles`, the faults stop and the world is settled first. */
  finish(settles: boolean): Run;
}

/** How many events the settling of a run may take. */
const settlingMax = 1_000;
/** How many steps the linearizability checker may take for one history. */
const checkerStepsMax = 2_000_000;

export function startRun(session: Session, checks: Checks, from: readonly Applied[] = []): OpenRun {
  const { scope, initial } = session;
  const steps: Applied[] = [...from];
  const explained: Explained[] = from.map(() => ({ kind: 'stutter' }));
  const candidates = session.infers && checks.steps ? new CandidateStates(session) : undefined;
  let found = from.length === 0 ? checkInitial(session, checks, candidates) : undefined;
  let world = from.at(-1)?.after ?? initial;
  let unjudged: string | undefined;
  const monitor = startMonitors(checks.monitors, initial, from);

  const accept = (step: Applied): void => {
    steps.push(step);
    world = step.after;
    try {
      found =
        candidates === undefined
          ? checkStep(session, checks, step, explained)
          : candidates.take(step, explained);
      found ??= monitor(step);
    } catch (error) {
      found = blame(error);
    }
  };
  const take = (event: Event, scripted?: 'scripted'): boolean => {
    if (scripted === undefined && !mayHappen(scope, world, event)) return false;
    let step: Applied | undefined;
    try {
      step = applyDetailed(world, event);
    } catch (error) {
      found = blame(error);
      steps.push(notTaken(world, event));
      return true;
    }
    if (step === undefined) return false;
    accept(step);
    return true;
  };
  const settleAndCheck = (): Settled['end'] | undefined => {
    try {
      const rest = settle(world, { eventsMax: settlingMax });
      for (const step of rest.steps) if (found === undefined) accept(step);
      return rest.end;
    } catch (error) {
      found = blame(error);
      return undefined;
    }
  };
  const finish = (settles: boolean): Run => {
    const chosen = steps.length;
    const end = settles && found === undefined ? settleAndCheck() : undefined;
    if (found === undefined) ({ found, unjudged } = checkHistory(checks, world));
    if (found === undefined && unjudged === undefined)
      ({ found, unjudged } = checkCondition(checks, { world, steps }));
    if (found === undefined && end !== undefined)
      found = checkSettled(checks, { world, steps }, end);
    return {
      initial,
      world,
      steps,
      explained,
      found,
      chosen,
      unjudged: unjudged ?? candidates?.lost,
    };
  };
  return {
    get world() {
      return world;
    },
    get found() {
      return found;
    },
    take,
    finish,
  };
}

/**
 * Runs an event list, skipping events that are not enabled. If the events themselves show no failure, the run is
 * settled and checked again, because a stored list may need that.
 */
export function runEvents(session: Session, checks: Checks, events: readonly Event[]): Run {
  const run = opened(session, checks, events);
  const unsettled = run.finish(false);
  return unsettled.found === undefined ? run.finish(true) : unsettled;
}

export function runOnce(
  session: Session,
  checks: Checks,
  events: readonly Event[],
  settles: boolean,
  scripted?: 'scripted',
): Run {
  return opened(session, checks, events, scripted).finish(settles);
}

function opened(
  session: Session,
  checks: Checks,
  events: readonly Event[],
  scripted?: 'scripted',
): OpenRun {
  const run = startRun(session, checks);
  for (const event of events) {
    if (run.found !== undefined) break;
    run.take(event, scripted);
  }
  return run;
}

/**
 * Whether the event is within the scope: a call or input must be offered by the workload, and a crash must be within
 * the budget. This keeps a shrunk list from reaching states that generation could never reach.
 */
export function mayHappen(scope: Scope, world: World, event: Event): boolean {
  const crashes = event.type === 'crash' || event.type === 'loseDisk' || isInterrupted(event);
  if (crashes && crashCount(world) >= scope.crashesMax) return false;
  if (event.type !== 'call' && event.type !== 'input') return true;
  const { crashAfter: _, ...uncut } = event;
  const key = keyOf(uncut);
  return scope.outside(world).some((offered) => offered === event || keyOf(offered) === key);
}

function checkInitial(
  session: Session,
  checks: Checks,
  candidates: CandidateStates | undefined,
): Finding | undefined {
  if (!checks.steps) return undefined;
  try {
    if (candidates !== undefined) return candidates.begin();
    const state = session.stateOf(session.initial);
    if (!session.startsInInit()) return { kind: 'initial', name: 'Init', class: 'initial', state };
    return checkState(session, session.initial);
  } catch (error) {
    return blame(error);
  }
}

function checkStep(
  session: Session,
  checks: Checks,
  step: Applied,
  explained: Explained[],
): Finding | undefined {
  if (!checks.steps) return checks.invariants ? checkState(session, step.after) : undefined;
  const answer = session.explains(step);
  explained.push(answer);
  if (answer.kind === 'forbidden') return forbiddenStep(session.spec, answer);
  if (answer.kind === 'stutter' || !checks.invariants) return undefined;
  return checkState(session, step.after);
}

function checkState(session: Session, world: World): Finding | undefined {
  if (session.infers) return undefined; // With hidden variables, a world does not determine its state.
  const state = session.stateOf(world);
  const name = session.violatedInvariant(state);
  return name === undefined ? undefined : violatedInvariant(session.spec, name, state);
}

interface CheckOutcome {
  readonly found: Finding | undefined;
  readonly unjudged: string | undefined;
}

function checkCondition({ condition }: Checks, run: FinishedRun): CheckOutcome {
  const verdict = condition?.judge(run) ?? { verdict: 'ok' };
  if (verdict.verdict === 'ok') return { found: undefined, unjudged: undefined };
  if (verdict.verdict === 'unknown') return { found: undefined, unjudged: verdict.reason };
  const { broken, words } = verdict;
  const name = condition?.name ?? '';
  return {
    found: { kind: 'condition', name, class: `condition|${broken}`, broken, words },
    unjudged: undefined,
  };
}

function checkHistory(checks: Checks, world: World): CheckOutcome {
  const { object } = checks;
  if (object === undefined) return { found: undefined, unjudged: undefined };
  const history = toHistory(world.history);
  const verdict = checkLinearizable(history, object, { stepsMax: checkerStepsMax });
  if (verdict.verdict === 'ok') return { found: undefined, unjudged: undefined };
  if (verdict.verdict === 'unknown') return { found: undefined, unjudged: verdict.reason };
  const { name } = object;
  const found: Finding = {
    kind: 'consistency',
    name,
    class: 'consistency',
    history,
    verdict,
    object,
  };
  return { found, unjudged: undefined };
}

function checkSettled(checks: Checks, run: FinishedRun, end: Settled['end']): Finding | undefined {
  const problem = checks.settled?.(run.world, run);
  if (problem === undefined) return undefined;
  const message =
    end === 'quiet' ? problem : `${problem} (the system does not become quiescent: ${end})`;
  // A message may end in a property name (`...: EventuallyDecidedProp`), which then identifies the failure.
  const [property] = /(?<=: )\w+$/.exec(problem) ?? [];
  const name = property ?? 'settled';
  return { kind: 'settled', name, class: `settled|${name}`, message };
}

/**
 * Attributes an error to the code, the mapping or the spec. Any other error is a bug in the harness, and is rethrown.
 */
function blame(error: unknown): Finding {
  if (error instanceof ProgramError) return thrown(error, 'implementation');
  if (error instanceof MappingError) return thrown(error, 'mapping');
  if (error instanceof EvaluationError) return thrown(error, 'specification');
  throw error;
}

/** A placeholder for the step at which a program threw, so that the report can show it. */
function notTaken(world: World, event: Event): Applied {
  const nothing = { effects: [], skipped: [], lost: [], ignored: true };
  return { event, before: world, after: world, node: '', ...nothing };
}
