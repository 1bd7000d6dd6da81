/**
 * The orchestrator takes one step at each beat of its timer, and writes it down before anybody hears of it. When there is nothing to
 * decide, it says again what was not answered. So it may die at any point, and goes on where it was.
 */

import { withEntry } from '../lib/collections/sorted-map.ts';
import { withElement, withoutElement } from '../lib/collections/sorted-set.ts';
import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  lastOne,
  type Message,
  type MessageOf,
  type Order,
  type Phase,
  type Plan,
  type RolloutEffect,
  type Version,
} from './message.ts';
import {
  checksHealth,
  hostsOf,
  isBusy,
  isForward,
  isObeyed,
  isOutOfService,
  isWell,
  missingAt,
  type Orchestrator,
  type RolloutSetting,
} from './orchestrator-state.ts';

export type OrchestratorInput =
  | { readonly type: 'release'; readonly build: string }
  /** An operator has seen enough. */
  | { readonly type: 'roll back' };

type OrchestratorStep = Step<Orchestrator, RolloutEffect> | undefined;

const beatTicks = 2;
/** For so many beats a host's answer to a health check counts. */
const servingBeats = 3;
const nobody: ReadonlySet<NodeId> = new Set();
/** @spec Rollout!Release */
export function release(state: Orchestrator, build: string): OrchestratorStep {
  if (state.plan.phase !== 'steady') return undefined;
  const newest = { number: state.plan.newest.number + 1, build };
  return enter(state, 'install', { wave: 1, newest });
}

/**
 * A host that does not answer may be out of service, so it counts as one that is.
 * @spec Rollout!Order
 */
export function order(state: Orchestrator, host: NodeId): OrchestratorStep {
  const version = missingAt(state, host);
  if (version === undefined) return undefined;
  const others = hostsOf(state).filter((other) => other !== host && isOutOfService(state, other));
  if (others.length >= state.setting.spare) return undefined;
  const next = { number: (state.plan.orders.get(host)?.number ?? 0) + 1, version };
  const orders = withEntry(state.plan.orders, host, next);
  const done = withoutElement(state.done, host);
  const { state: after, effects } = save({ ...state, done }, { ...state.plan, orders });
  return { state: after, effects: [...effects, command(after, host, next)] };
}

/** @spec Rollout!Bake */
export function bake(state: Orchestrator): OrchestratorStep {
  return state.plan.phase === 'install' && isObeyed(state) ? enter(state, 'bake') : undefined;
}

/**
 * From here on only new reports count.
 * @spec Rollout!Judge
 */
export function judge(state: Orchestrator): OrchestratorStep {
  return state.plan.phase === 'bake' ? enter(state, 'judge') : undefined;
}

/** @spec Rollout!Promote */
export function promote(state: Orchestrator): OrchestratorStep {
  const { wave } = state.plan;
  if (!isWell(state) || wave === state.setting.waves.length) return undefined;
  return enter(state, 'install', { wave: wave + 1 });
}

/** @spec Rollout!Accept */
export function accept(state: Orchestrator): OrchestratorStep {
  const { wave, newest } = state.plan;
  if (!isWell(state) || wave < state.setting.waves.length) return undefined;
  return enter(state, 'steady', { good: newest });
}

/** @spec Rollout!RollBack */
export function rollBack(state: Orchestrator): OrchestratorStep {
  return isForward(state.plan) ? enter(state, 'back') : undefined;
}

/**
 * There is no news for too long, a host keeps crashing, or an operator has seen enough.
 * @spec Rollout!GiveUp
 */
export function giveUp(state: Orchestrator): OrchestratorStep {
  return rollBack(state);
}

/** @spec Rollout!End */
export function end(state: Orchestrator): OrchestratorStep {
  return state.plan.phase === 'back' && isObeyed(state) ? enter(state, 'steady') : undefined;
}

function enter(
  state: Orchestrator,
  phase: Phase,
  changes: Partial<Plan> = {},
): Step<Orchestrator, RolloutEffect> {
  const { plan } = state;
  const next = { ...plan, ...changes, phase, step: plan.step + 1 };
  const { state: after, effects } = save({ ...state, well: nobody, serving: new Map() }, next);
  return { state: after, effects: [...effects, ...questions(after, hostsOf(after))] };
}

function save(state: Orchestrator, plan: Plan): Step<Orchestrator, RolloutEffect> {
  const next = { ...state, plan };
  return { state: next, effects: [persist(plan), ...timers(next)] };
}

function timers({ plan, setting }: Orchestrator): readonly RolloutEffect[] {
  const ticks = plan.phase === 'bake' ? setting.bakeTicks : setting.patienceTicks;
  return [
    isForward(plan) ? setTimer('phase', ticks) : cancelTimer('phase'),
    ...(plan.phase === 'steady' ? [] : [nextBeat]),
  ];
}

const nextBeat: RolloutEffect = setTimer('beat', beatTicks);

function command({ setting }: Orchestrator, dest: NodeId, given: Order): RolloutEffect {
  return send({ type: 'Order', source: setting.orchestrator, dest, order: given });
}

/** One step, if there is one to take. */
function beat(state: Orchestrator): OrchestratorStep {
  for (const host of hostsOf(state)) {
    const ordered = order(state, host);
    if (ordered !== undefined) return ordered;
  }
  return bake(state) ?? promote(state) ?? accept(state) ?? end(state) ?? repeat(state);
}

/** Old answers expire, and all hosts are asked again while an upgrade is still to be ordered. */
function checkHealth(state: Orchestrator): Step<Orchestrator, RolloutEffect> {
  const left = [...state.serving].filter(([, beats]) => beats > 1);
  const serving = new Map(left.map(([host, beats]) => [host, beats - 1]));
  const hosts = hostsOf(state);
  const isNeeded =
    checksHealth(state) && hosts.some((host) => missingAt(state, host) !== undefined);
  const source = state.setting.orchestrator;
  const effects = isNeeded ? hosts.map((dest) => send({ type: 'Ping', source, dest })) : [];
  return { state: { ...state, serving }, effects };
}

function noteServing(state: Orchestrator, host: NodeId): OrchestratorStep {
  if (!checksHealth(state)) return undefined;
  return {
    state: { ...state, serving: withEntry(state.serving, host, servingBeats) },
    effects: [],
  };
}

/** Orders that were not obeyed, and questions that were not answered. */
function repeat(state: Orchestrator): OrchestratorStep {
  const orders = [...state.plan.orders]
    .filter(([host]) => isBusy(state, host))
    .map(([host, given]) => command(state, host, given));
  return { state, effects: [...orders, ...questions(state, hostsOf(state)), nextBeat] };
}

/** To those of the hosts that have the new version. */
function questions(state: Orchestrator, hosts: readonly NodeId[]): readonly RolloutEffect[] {
  const { plan, setting, well } = state;
  const source = setting.orchestrator;
  if (!isForward(plan)) return [];
  return hosts
    .filter((host) => plan.orders.get(host)?.version.number === plan.newest.number)
    .filter((host) => !isBusy(state, host) && !well.has(host))
    .map((dest) => send({ type: 'Probe', source, dest, step: plan.step }));
}

function noteObeyed(
  state: Orchestrator,
  { source, number }: MessageOf<'Obeyed'>,
): OrchestratorStep {
  if (state.plan.orders.get(source)?.number !== number) return undefined;
  const next = { ...state, done: withElement(state.done, source) };
  return { state: next, effects: questions(next, [source]) };
}

/** Bad news counts at once, and good news only when the wave has baked. */
function hear(state: Orchestrator, report: MessageOf<'Report'>): OrchestratorStep {
  const { plan, setting, well } = state;
  if (report.step !== plan.step) return undefined;
  if (report.failed * 100 > setting.errorPercentMax * report.served) return rollBack(state);
  if (report.isCrashing === true) return giveUp(state);
  if (plan.phase !== 'judge') return undefined;
  return { state: { ...state, well: withElement(well, report.source) }, effects: [] };
}

/** It may have missed an order while it was away. */
function welcome(state: Orchestrator, host: NodeId): OrchestratorStep {
  const never = { number: 0, version: firstOf(state.setting) };
  return { state, effects: [command(state, host, state.plan.orders.get(host) ?? never)] };
}

const firstOf = ({ first }: RolloutSetting): Version => ({ number: 0, build: first });

export type OrchestratorProgram = Program<
  Orchestrator,
  Message,
  Plan,
  never,
  OrchestratorInput,
  RolloutEffect
>;

export function orchestratorProgram(setting: RolloutSetting): OrchestratorProgram {
  const first = firstOf(setting);
  const before: Plan = {
    phase: 'steady',
    wave: 1,
    step: 0,
    good: first,
    newest: first,
    orders: new Map(),
  };
  return {
    start(_self, records) {
      const plan = records.at(-1) ?? before;
      // Hosts will say again what they have obeyed.
      const state = { setting, plan, done: nobody, well: nobody, serving: new Map() };
      return { state, effects: timers(state) };
    },
    compacted: lastOne,
    receive(state, message) {
      switch (message.type) {
        case 'Obeyed':
          return noteObeyed(state, message);
        case 'Report':
          return hear(state, message);
        case 'Pong':
          return noteServing(state, message.source);
        case 'Hello':
          return welcome(state, message.source);
        default:
          return undefined;
      }
    },
    timeout(state, timer) {
      if (timer !== 'beat') return judge(state) ?? giveUp(state);
      const step = beat(state);
      return step && andThen(step, checkHealth);
    },
    input: (state, given) =>
      given.type === 'release' ? release(state, given.build) : giveUp(state),
  };
}
