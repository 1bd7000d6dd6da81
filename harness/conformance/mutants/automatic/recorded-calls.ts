/**
 * Records every handler call of the unmutated code: in all worlds of the refine scope, in some
 * histories, and in the scenarios. A mutant that gives the same results survives those runs without
 * executing them. Any other mutant is driven to the calls where it differs.
 */

import type { Protocol } from '../../../../impl/protocol.ts';
import type { Event } from '../../../simulation/event.ts';
import { keyOf, worldKey } from '../../../simulation/key.ts';
import { createWorld } from '../../../simulation/start.ts';
import { callWorkload } from '../../model/call-workload.ts';
import type { Scope } from '../../model/model.ts';
import { histories } from '../../replay/histories.ts';
import { scenarioRuns } from '../../run/play-scenario.ts';
import { checksOf } from '../../run/run.ts';
import type { Baseline, Protocols } from './baseline.ts';
import { type BaselineGraph, recordGraph } from './baseline-graph.ts';
import { compareResult, createHandlerCalls, type HandlerCall } from './handler-calls.ts';

export interface RecordedCalls {
  readonly graph: BaselineGraph;
  /** The calls of the histories, each with the events of the first history that makes it. */
  readonly replay: readonly { readonly call: HandlerCall; readonly events: readonly Event[] }[];
}

export interface CallBounds {
  readonly worlds: number;
  readonly histories: number;
  readonly seed?: number | undefined;
}

export function recordCalls(
  { model, refine, replay }: Baseline,
  bounds: CallBounds,
): RecordedCalls {
  const graph = recordGraph(refine, bounds.worlds);
  const calls = createHandlerCalls();
  const eventsOf: (readonly Event[])[] = [];
  for (const { steps, chosen } of histories(model, replay, bounds)) {
    const events = steps.slice(0, chosen).map(({ event }) => event);
    for (const [index, { before, event }] of steps.entries()) {
      eventsOf[calls.numberOf(before, event)] ??= events;
      if (index >= chosen) continue;
      // Also record offered events that the program refuses, because a mutant may accept them.
      for (const offered of callWorkload(model.replay, before)) {
        if (!('node' in offered) || before.nodes.get(offered.node)?.up !== true) continue;
        eventsOf[calls.numberOf(before, offered)] ??= [...events.slice(0, index), offered];
      }
    }
  }
  // Scenarios come last, so that a call that both make is attributed to a random history.
  const checks = { ...checksOf(model), steps: false, invariants: false, object: undefined };
  for (const { steps } of scenarioRuns(replay, checks, model)) {
    const events = steps.map(({ event }) => event);
    for (const { before, event } of steps) eventsOf[calls.numberOf(before, event)] ??= events;
  }
  const all = calls.all.map((call, index) => ({
    call,
    events: eventsOf[index] as readonly Event[],
  }));
  return { graph, replay: all };
}

/** How a mutant's results differ on the recorded calls (infection, in mutation testing). */
export interface Infection {
  /**
   * `nodes`: it has different nodes. `boots`: its initial world differs. `durations`: only its
   * timers differ, in ways that are not observable.
   */
  readonly kind: 'none' | 'durations' | 'answers' | 'boots' | 'nodes';
  /** The calls of the baseline graph whose results differ. */
  readonly refine: ReadonlySet<number>;
  /** Some of the histories that contain a call whose result differs. */
  readonly replay: readonly (readonly Event[])[];
}

/** The number of histories that are tried. */
const triedMax = 6;

export function infectionOf(
  { graph, replay }: RecordedCalls,
  { model }: Baseline,
  protocols: Protocols,
): Infection {
  const nothing = { refine: new Set<number>(), replay: [[]] };
  const scopes = ['refine', 'replay'] as const;
  if (!scopes.every((scope) => hasNodesOf(model[scope], protocols[scope])))
    return { kind: 'nodes', ...nothing };
  if (!scopes.every((scope) => bootsAlike(model[scope], protocols[scope])))
    return { kind: 'boots', ...nothing };
  let kind: Infection['kind'] = 'none';
  const infected = new Set<number>();
  for (const [index, call] of graph.calls.all.entries()) {
    const difference = compareResult(call, protocols.refine);
    if (difference === 'other') infected.add(index);
    else if (difference === 'durations') kind = 'durations';
  }
  const ways = new Set<readonly Event[]>();
  for (const { call, events } of replay) {
    const difference = compareResult(call, protocols.replay);
    if (difference === 'durations') kind = 'durations';
    if (difference === 'other') ways.add(events);
    if (ways.size >= triedMax) break;
  }
  const answers = infected.size > 0 || ways.size > 0;
  return { kind: answers ? 'answers' : kind, refine: infected, replay: [...ways] };
}

function hasNodesOf({ protocol: baseline }: Scope, { nodes, clients }: Protocol): boolean {
  return keyOf([baseline.nodes, baseline.clients]) === keyOf([nodes, clients]);
}

function bootsAlike({ protocol: baseline, options }: Scope, protocol: Protocol): boolean {
  return worldKey(createWorld(baseline, options)) === worldKey(createWorld(protocol, options));
}
