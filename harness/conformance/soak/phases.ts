/**
 * The course of one run: start-up, calm, transient faults, a lasting fault, calm, rest and final
 * reads, with a recovery after each fault phase. A fault phase that the plan lacks is calm instead,
 * so every run ages about equally.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import type { SoakPhase } from '../model/soak-scope.ts';
import type { StressRun } from '../model/stress-scope.ts';
import { rounded } from './explain.ts';
import { checkHistory, checkObject, type HistoryVerdict } from './history-check.ts';
import { beginLastingFault } from './lasting-fault.ts';
import {
  isFair,
  longestWait,
  measureCost,
  measureErrors,
  measureGrowth,
  measureRate,
  measureWait,
  type SizeSample,
  sizesIn,
  stuck,
} from './measures.ts';
import type { Phase } from './meter.ts';
import { limitOf, type Plan, type PlannedFault, resolved } from './plan.ts';
import { type RunOptions, RunStopped, Session } from './session.ts';
import { applyStress, restartWithOtherOptions, restoreOptions } from './stress/conditions.ts';
import { requireRest } from './stress/episode.ts';
import { whyLeftOut } from './stress/stress-plan.ts';
import { lateTicksMax, TransientFaultInjector } from './transient-faults.ts';

/** A finished run. */
export interface Run {
  readonly session: Session;
  /** How often each fault took effect under load. */
  readonly faults: Map<string, number>;
  readonly history: HistoryVerdict[];
  /** Why the run is too little evidence. */
  readonly shortfalls: string[];
}

export function performRun(plan: Plan, options: RunOptions = {}): Run {
  const session = new Session(plan, options);
  const run: Run = { session, faults: new Map(), history: [], shortfalls: [] };
  try {
    performOrBlame(run);
  } catch (error) {
    if (!(error instanceof RunStopped)) throw error;
  }
  return run;
}

function performOrBlame(run: Run): void {
  const { session } = run;
  try {
    if (session.plan.stress === undefined) {
      underLoad(run);
      afterLoad(run);
    } else underStress(run, session.plan.stress);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const stack = error.cause instanceof Error ? (error.cause.stack ?? '').split('\n') : [];
    const details = [...session.lastSteps(error.node), '', ...stack.slice(0, 4)];
    session.violate('exception', () => ({ text: error.message, details }));
  }
}

function underLoad(run: Run): void {
  const { session } = run;
  const { transient, lasting } = session.plan;
  session.start();
  recover(session, 'the start');
  const early = calm(run, 8);
  if (transient.length === 0) calm(run);
  else withTransientFaults(run);
  if (lasting === undefined) calm(run);
  else withLastingFault(run, lasting);
  const late = calm(run, 6).slice(3);
  stopIfExhausted(session);
  measureGrowth(session, early, late);
  session.checkAt('end of load');
}

const disturbsInputs: readonly StressRun[] = ['repeated input', 'late input'];
const endsWithRestart: readonly StressRun[] = ['long delay', 'far behind'];

/**
 * The final reads follow a restart with other options, so they show whether the stored data has
 * kept its meaning.
 */
function underStress(run: Run, condition: StressRun): void {
  const { session } = run;
  const { plan } = session;
  session.start();
  if (applyStress(session, condition)) count(run, condition);
  const recoveryTicks = settle(session);
  if (disturbsInputs.includes(condition)) requireRest(session);
  const mayRestart =
    endsWithRestart.includes(condition) && !whyLeftOut(plan.model, 'other options');
  const hasRestarted = mayRestart && restartWithOtherOptions(session);
  if (plan.model.soak.finalReads !== undefined) readBack(run, 4 * recoveryTicks);
  stopIfExhausted(session);
  judgeHistory(run);
  if (!hasRestarted) return;
  count(run, 'other options');
  restoreOptions(session);
  // A condition may depend on the options, as on a quota. A sequential object does not.
  const verdict = checkObject(plan, session.driver.world());
  if (verdict !== undefined) report(session, verdict);
}

function stopIfExhausted(session: Session): void {
  if (session.isExhausted) throw new RunStopped();
}

function begin(session: Session, kind: SoakPhase): Phase {
  stopIfExhausted(session);
  return session.meter.begin(kind);
}

/** Returns the sizes at so many moments of the phase. */
function calm({ session, shortfalls }: Run, samples = 0): readonly SizeSample[] {
  const { plan } = session;
  const phase = begin(session, 'calm');
  // A shorter phase could not show a violation of the bound.
  const ticks = Math.max(plan.ticks, 2 * (limitOf(plan, 'starvationTicks') ?? 0));
  if (samples === 0) session.advance(ticks);
  const sizes = Array.from({ length: samples }, () => {
    session.advance(Math.ceil(ticks / samples));
    return {
      stateGrowth: sizesIn(session, 'stateGrowth'),
      diskGrowth: sizesIn(session, 'diskGrowth'),
    };
  });
  const when = 'without faults';
  measureWait(session, 'starvationTicks', { ...longestWait(session, true), when });
  measureErrors(session, 'errorRate', { ...phase, when });
  measureCost(session, [phase]);
  if (phase.successes === 0)
    shortfalls.push(
      `run ${plan.run} had no success in the calm phase from tick ${rounded(phase.from)}`,
    );
  return sizes;
}

/**
 * Waits for new successes, in the current phase. If there are none long after the bound, the run
 * ends.
 */
function recover(session: Session, cause: string): void {
  const { plan, meter } = session;
  const { from, recoveredAt } = meter.phase;
  const pending = (): readonly NodeId[] =>
    [...meter.waiting.keys()].filter((client) => !recoveredAt.has(client));
  const isRecovered = (): boolean =>
    recoveredAt.size > 0 && (!isFair(session) || pending().length === 0);
  const limit = limitOf(plan, 'recoveryTicks');
  // The phase also takes in the traffic with which nodes catch up.
  session.advance(Math.ceil(plan.ticks / 4));
  session.advanceUntil(isRecovered, limit === undefined ? 5 * plan.ticks : 2 * limit + 1);
  const times = [...recoveredAt].map(([client, at]) => ({ client, ticks: at - from }));
  const [client] = recoveredAt.size > 0 ? pending() : [];
  const unfinished = { ticks: session.now - from, ...(client === undefined ? {} : { client }) };
  const finished = isFair(session) ? times.at(-1) : { ticks: times[0]?.ticks ?? 0 };
  const when = `after ${cause}${isRecovered() ? '' : ', and the wait had not ended'}`;
  measureWait(session, 'recoveryTicks', { ...((isRecovered() && finished) || unfinished), when });
  if (recoveredAt.size === 0 && limit !== undefined) throw new RunStopped();
}

/** Whether there was work for a fault to disturb since this many calls had been made. */
function metLoad({ driver, meter }: Session, calls: number): boolean {
  return driver.history.length > calls || meter.waiting.size > 0 || meter.phase.successes > 0;
}

function count({ faults }: Run, name: string): void {
  faults.set(name, (faults.get(name) ?? 0) + 1);
}

function withTransientFaults(run: Run): void {
  const { session } = run;
  const { driver, plan } = session;
  const phase = begin(session, 'transient faults');
  const calls = driver.history.length;
  const struck: string[] = [];
  const injector = new TransientFaultInjector(driver, plan, (kind, detail) => {
    if (detail !== undefined)
      phase.notes.push(`tick ${Math.floor(session.now)}: ${kind} (${detail})`);
    else if (!struck.includes(kind))
      phase.notes.push(`tick ${Math.floor(session.now)}: ${kind} begins`);
    struck.push(kind);
  });
  injector.begin();
  session.stepChecks.disturbedUntil = session.now + plan.ticks + lateTicksMax;
  session.advance(plan.ticks);
  if (metLoad(session, calls)) for (const kind of struck) count(run, kind);
  begin(session, 'recovery');
  injector.end();
  recover(session, 'the transient faults');
}

/** The time in which the busiest node is determined, as a share of a phase. */
const observedShare = 1 / 8;

function withLastingFault(run: Run, fault: PlannedFault): void {
  const { session } = run;
  const { driver, plan, view } = session;
  const before = new Map([...driver.machines].map(([node, { steps }]) => [node, steps]));
  session.advance(Math.ceil(plan.ticks * observedShare));
  const busy = (node: NodeId): number => driver.machine(node).steps - (before.get(node) ?? 0);
  const phase = begin(session, 'lasting fault');
  const calls = driver.history.length;
  const limit = fault.failoverTicks ?? limitOf(plan, 'failoverTicks');
  const ticks = Math.max(fault.ticks ?? plan.ticks, fault.isSurvived ? 2 * (limit ?? 0) : 0);
  session.stepChecks.disturbedUntil = session.now + ticks + (fault.delayTicks ?? lateTicksMax);
  const { targets, end } = beginLastingFault(driver, { ...plan, lasting: fault }, { view, busy });
  session.faulty = targets;
  if (fault.kind === 'hung node') for (const node of targets) session.stepChecks.pause(node, ticks);
  phase.served = plan.protocol.clients.filter(
    (client) => fault.serves?.(client, view()) ?? !targets.includes(client),
  );
  const named = targets.length === 0 ? fault.name : `${fault.name} (${targets.join(' ')})`;
  phase.notes.push(`tick ${Math.floor(phase.from)}: ${named}, until the next recovery`);
  if (fault.isSurvived && phase.served.length === 0 && plan.model.soak.isProgress === undefined)
    run.shortfalls.push(`run ${plan.run} had no client to serve during "${named}"`);
  if (fault.isSurvived) survive(run, { ticks, limit, when: `during "${named}"` });
  else {
    session.advance(ticks);
    measureRate(session, 'messagesPerTickInOutage', `during "${named}"`);
  }
  const wasLoaded = metLoad(session, calls);
  if (session.isExhausted && wasLoaded) count(run, fault.name);
  const recovery = begin(session, 'recovery');
  if (end() && wasLoaded) count(run, fault.name);
  session.faulty = [];
  recover(session, `the end of "${named}"`);
  if (fault.isSurvived) measureCost(session, [phase, recovery], named);
}

function survive(
  { session, shortfalls }: Run,
  {
    ticks,
    limit,
    when,
  }: { readonly ticks: number; readonly limit: number | undefined; readonly when: string },
): void {
  const { phase } = session.meter;
  const half = ticks / 2;
  session.advance(half);
  const { errors, ended, successes } = phase;
  session.advance(half);
  if (
    phase.successes === successes &&
    limit === undefined &&
    !session.plan.bounds.has('failoverTicks')
  )
    shortfalls.push(
      `the service did not resume ${when}; \`survives\` needs the bound failoverTicks`,
    );
  measureWait(session, 'failoverTicks', { ...longestWait(session, isFair(session)), when, limit });
  const late = { errors: phase.errors - errors, ended: phase.ended - ended };
  measureErrors(session, 'errorRateWithFault', { ...late, when: `late ${when}` });
}

/** Ends the load. Returns the time that a recovery may take. */
function settle(session: Session): number {
  const { plan, load } = session;
  const { soak } = plan.model;
  const recoveryTicks = Math.max(plan.ticks, limitOf(plan, 'recoveryTicks') ?? 0);
  begin(session, 'settling');
  load.isActive = false;
  session.advance(resolved(soak.settleTicks, plan.setting) ?? recoveryTicks);
  return recoveryTicks;
}

function afterLoad(run: Run): void {
  const { session } = run;
  const { plan, driver } = session;
  const { soak } = plan.model;
  const recoveryTicks = settle(session);
  begin(session, 'rest');
  session.advance(plan.ticks);
  measureRate(session, 'messagesPerTickAtRest', 'at rest');
  stopIfExhausted(session);
  const open = plan.protocol.clients.filter((client) => driver.hasOpenCall(client));
  session.measure('openCallsAtRest', open.length, () => ({
    text: `no answer for ${open.join(', ')} long after the load has ended`,
    details: stuck(session, open),
  }));
  session.checkAt('rest');
  if (soak.finalReads !== undefined) readBack(run, 2 * recoveryTicks);
  stopIfExhausted(session);
  session.checkAt('end');
  for (const node of plan.protocol.nodes) session.stepChecks.checkCompaction(node);
  judgeHistory(run);
}

function judgeHistory(run: Run): void {
  const { session } = run;
  run.history.push(...checkHistory(session.plan, session.driver.world()));
  for (const verdict of run.history) report(session, verdict);
}

function report(session: Session, { name, verdict, text }: HistoryVerdict): void {
  if (verdict !== 'violation') return;
  session.violate(name, () => ({
    text: 'the client history violates it',
    details: ['', ...(text?.() ?? '').split('\n')],
  }));
}

/** The reads fail if none of those that remain succeeds for `ticksMax`. */
function readBack({ session, shortfalls }: Run, ticksMax: number): void {
  const { unread } = session.load;
  begin(session, 'final reads');
  session.load.beginFinalReads();
  if (unread.size === 0) shortfalls.push(`run ${session.plan.run} made no final read`);
  session.checked.add('finalReads');
  const remaining = (): number => [...unread.values()].reduce((sum, { length }) => sum + length, 0);
  for (let left = remaining(); left > 0; left = remaining()) {
    session.advanceUntil(() => remaining() < left, ticksMax);
    stopIfExhausted(session);
    if (remaining() < left) continue;
    session.violate('finalReads', () => ({
      text: `${left} reads remain, and none has succeeded for ${ticksMax} ticks`,
      details: stuck(session, [...unread.keys()]),
    }));
    return;
  }
}
