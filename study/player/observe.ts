/**
 * Plays a run to its end. The harness stops at the first finding, which for a bug is usually a
 * refused step. Here the faulty code goes on, so that the reader sees which properties break next,
 * and what clients lose.
 */

import { withExplainedRefusal } from '../../harness/conformance/explain/refusal.ts';
import type { CallsIn } from '../../harness/conformance/explain/running-actions.ts';
import type { Explained } from '../../harness/conformance/mapping/explained.ts';
import { type Finding, violatedInvariant } from '../../harness/conformance/mapping/finding.ts';
import { furtherSessions } from '../../harness/conformance/mapping/further-mappings.ts';
import type { Session } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import {
  type Checks,
  checksOf,
  type Run,
  runOnce,
  startRun,
} from '../../harness/conformance/run/run.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { enabledEvents } from '../../harness/simulation/enabled.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { World } from '../../harness/simulation/world.ts';
import { orError } from '../../harness/tla/diagnostic.ts';
import type { Spec, State } from '../../harness/tla/spec.ts';
import type { FindingKind, Script } from './data.ts';
import { higherCost } from './higher-cost.ts';
import { withLocalNumbers } from './local-numbers.ts';
import { wrongAnswer } from './wrong-answer.ts';

/** A model in one scope and setting, bound to its specification. */
export interface Bound {
  readonly model: Model;
  readonly session: Session;
  readonly callsIn?: CallsIn;
}

/** A finding, with the index of its step. */
export interface Located {
  readonly index: number;
  readonly kind: FindingKind;
  readonly found: Finding;
}

export interface Observed {
  readonly run: Run;
  /** In the order of their steps. Each property occurs once. */
  readonly findings: readonly Located[];
}

export function eventsOf({ steps }: Pick<Run, 'steps'>): readonly Event[] {
  return steps.map(({ event }) => event);
}

/** Only the checks of what clients saw. */
export function clientChecks(model: Model): Checks {
  return { ...checksOf(model), steps: false, invariants: false, nodes: false, monitors: [] };
}

export function observe(bound: Bound, script: Script): Observed {
  const { model, session, callsIn } = bound;
  const { settles = false } = script;
  const events = withLocalNumbers(session.initial, script.events);
  const play = (checks: Checks): Run => {
    const run = runOnce(session, checks, events, settles, 'scripted');
    const { found } = run;
    const isRefused = found?.kind === 'step' && found.further === undefined;
    return isRefused ? withExplainedRefusal(session, { ...run, found }, callsIn) : run;
  };
  const strict = play(checksOf(model));
  const first = findingOf(strict);
  if (first === undefined) return { run: strict, findings: [] };
  if (first.kind === 'clients') return { run: strict, findings: [first] };
  const run = play(clientChecks(model));
  const bySteps =
    first.kind === 'code' ? findingOf(play({ ...clientChecks(model), steps: true })) : undefined;
  const all = [first, bySteps, ...invariantsIn(bound, run, first.index), findingOf(run)];
  const keyOf = ({ kind, found }: Located): string => `${kind} ${found.name}`;
  const distinct = new Map<string, Located>();
  for (const each of all)
    if (each !== undefined && !distinct.has(keyOf(each))) distinct.set(keyOf(each), each);
  const explained = run.steps.map((step, i) => strict.explained[i] ?? explainedOf(session, step));
  return {
    run: { ...run, explained },
    findings: [...distinct.values()].sort((a, b) => a.index - b.index),
  };
}

const kinds: Readonly<Record<Finding['kind'], FindingKind>> = {
  step: 'specification',
  initial: 'specification',
  invariant: 'invariant',
  property: 'code',
  exception: 'code',
  scenario: 'code',
  consistency: 'clients',
  condition: 'clients',
  settled: 'clients',
};

function findingOf({ found, steps }: Run): Located | undefined {
  if (found === undefined) return undefined;
  // Faulty code may reach a state that the mapping or the specification cannot read.
  const isUnmapped = found.kind === 'exception' && found.thrower !== 'implementation';
  const kind = isUnmapped ? 'specification' : kinds[found.kind];
  return { index: Math.max(0, steps.length - 1), kind, found };
}

/** A step that the session cannot explain alone counts as a stuttering step. */
export function explainedOf(session: Session, step: Run['steps'][number]): Explained {
  let answer: Explained = { kind: 'stutter' };
  orThrown(() => {
    if (!session.infers) answer = session.explains(step);
    return undefined;
  });
  return answer;
}

/** The invariants that are false in a state. One that cannot be evaluated there counts as false. */
export function falseInvariants(spec: Spec, state: State | undefined): readonly string[] {
  if (state === undefined || orError(() => spec.violatedInvariant(state)) === undefined) return [];
  return spec.invariants.filter((name) => orError(() => spec.explainInvariant(name, state)));
}

/** The first violation of each invariant from this step on, in every mapped module. */
export function invariantsIn(
  { model, session }: Bound,
  { steps }: Run,
  from: number,
): readonly Located[] {
  const located = new Map<string, Located>();
  for (const [position, each] of [session, ...furtherSessions(session, model)].entries()) {
    if (each.infers) continue;
    const further = position > 0 && {
      further: { index: position - 1, module: each.mapping.module },
    };
    const seen = new Set<State>();
    for (const [offset, { after }] of steps.slice(from).entries()) {
      orThrown(() => {
        const state = each.stateOf(after);
        if (seen.has(state) || each.violatedInvariant(state) === undefined) return undefined;
        seen.add(state);
        for (const name of falseInvariants(each.spec, state)) {
          if (located.has(name)) continue;
          const found = { ...violatedInvariant(each.spec, name, state), ...further };
          located.set(name, { index: from + offset, kind: 'invariant', found });
        }
        return undefined;
      });
    }
  }
  return [...located.values()];
}

/**
 * The findings that are a harm, worst first: what clients see, then the named invariants, of which
 * a later one follows from an earlier one, and last a wrong final state or a cost. A refused step
 * or a property of the code is only a symptom.
 */
export function harmsIn(findings: readonly Located[]): readonly Located[] {
  const clients = findings.filter(({ kind }) => kind === 'clients');
  return [
    ...clients.filter(({ found }) => found.kind !== 'settled'),
    ...findings
      .filter(({ kind, found }) => kind === 'invariant' && !found.name.endsWith('TypeOK'))
      .sort((a, b) => b.index - a.index),
    ...clients.filter(({ found }) => found.kind === 'settled'),
    ...findings.filter(({ kind }) => kind === 'cost'),
  ];
}

/** The worst harm, or else the first finding. */
export function worstOf(findings: readonly Located[]): Located | undefined {
  return harmsIn(findings)[0] ?? findings[0];
}

/** A run of the correct code that follows a run of faulty code as closely as it can. */
export interface Counterpart {
  readonly run: Run;
  /** For each step of the faulty run, the correct code's world at that point. */
  readonly worlds: readonly World[];
}

function counterpartOf({ model, session }: Bound, faulty: Run, settles = false): Counterpart {
  const open = startRun(session, clientChecks(model));
  const worlds = faulty.steps.slice(0, faulty.chosen).map(({ event }) => {
    const isTaken = open.found !== undefined || open.take(event, 'scripted');
    const similar = isTaken ? undefined : similarEvent(open.world, event);
    if (similar !== undefined) open.take(similar, 'scripted');
    return open.world;
  });
  const run = open.finish(settles);
  const later = faulty.steps
    .slice(faulty.chosen)
    .map((_, index) => run.steps[run.chosen + index]?.after ?? run.world);
  // The two runs end together, even if only the correct code has work left when the faults stop.
  return { run, worlds: [...worlds, ...later].toSpliced(-1, 1, run.world) };
}

/** The same event for a message of the same type and route, whose content differs. */
export function similarEvent(world: World, event: Event): Event | undefined {
  if (!('message' in event)) return undefined;
  const { type, source, dest } = event.message;
  const deliverable = enabledEvents(world).flatMap((each) =>
    'message' in each ? each.message : [],
  );
  const message = [...world.network.inFlight, ...deliverable].find(
    (each) => each.type === type && each.source === source && each.dest === dest,
  );
  return message && { ...event, message };
}

/**
 * Observes faulty code beside the correct code. A failure of clients that both have is not the
 * bug's doing.
 */
export function observeBeside(
  faulty: Bound,
  correct: Bound,
  script: Script,
): Observed & { readonly counterpart: Counterpart } {
  const { run, findings } = observe(faulty, script);
  const counterpart = counterpartOf(correct, run, script.settles);
  const shared = counterpart.run.found?.class;
  const own = findings.filter(({ found }) => found.class !== shared);
  const isCompared = script.comparesAnswers && !script.settles && harmsIn(own).length === 0;
  const difference =
    isCompared &&
    (wrongAnswer(run, counterpart.run, correct.model) ??
      higherCost([faulty.model, run], [correct.model, counterpart.run]));
  const all = difference ? [...own, difference] : own;
  // Beside a harm, a property of the code only distracts.
  const told =
    harmsIn(all).length === 0 ? all : all.filter(({ found }) => found.kind !== 'property');
  return { run, counterpart, findings: told.sort((a, b) => a.index - b.index) };
}
