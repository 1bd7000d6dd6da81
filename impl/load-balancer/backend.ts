/**
 * A backend, with a queue of requests. It drains before its removal: it is gone when every balancer
 * has acknowledged that it leaves, and its queue is empty. Health checks bypass the queue, so that
 * a busy backend does not seem unhealthy.
 */
import { cancelTimer, optionalTimer, persist, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type BackendRecord,
  type BalancerEffect,
  type Caller,
  leaves,
  type Message,
  type MessageOf,
  type Setting,
  ticksOf,
} from './message.ts';

interface Job extends Caller {
  readonly balancer: NodeId;
  readonly body: string;
}

export interface Backend {
  readonly self: NodeId;
  /** See `leaves`. */
  readonly change: number;
  /** The balancers that have not acknowledged the change. */
  readonly unacknowledged: readonly NodeId[];
  readonly gone: boolean;
  /**
   * Balancers that an operator has declared dead. A removal does not wait for them, and their
   * requests are refused.
   */
  readonly deregistered: readonly NodeId[];
  readonly queue: readonly Job[];
  readonly fails: Health['fails'];
}

/**
 * A fault of the application. Health checks can pass while requests fail, and the other way round.
 */
export interface Health {
  readonly type: 'health';
  readonly fails: 'nothing' | 'requests' | 'checks';
}

/**
 * An operator wants this backend to leave, has started it again, or declares that a balancer will
 * never return.
 */
export type BackendInput =
  | Health
  | { readonly type: 'leave' | 'return' }
  | { readonly type: 'deregister'; readonly balancer: NodeId };

type BackendStep = Step<Backend, BalancerEffect> | undefined;

/** @spec LoadBalancer!Leave */
export function leave(state: Backend, setting: Setting): BackendStep {
  return leaves(state.change) ? undefined : announce(state, setting);
}

/** @spec LoadBalancer!ComeBack */
export function comeBack(state: Backend, setting: Setting): BackendStep {
  return state.gone ? announce({ ...state, gone: false }, setting) : undefined;
}

function announce(state: Backend, setting: Setting): BackendStep {
  const change = state.change + 1;
  const changed = { state: { ...state, change }, effects: [persist({ type: 'changed', change })] };
  return andThen<Backend, BalancerEffect>(changed, (next) => announceToAll(next, setting));
}

function announceToAll(state: Backend, setting: Setting): Step<Backend, BalancerEffect> {
  const unacknowledged = setting.balancers.filter(
    (balancer) => !state.deregistered.includes(balancer),
  );
  return sendChange({ ...state, unacknowledged }, setting);
}

/** The last balancer cannot be deregistered, since no request would be served any more.
 *  @spec Deregistration!Deregister */
export function deregister(state: Backend, balancer: NodeId, { balancers }: Setting): BackendStep {
  const deregistered = [...state.deregistered, balancer];
  if (state.deregistered.includes(balancer) || deregistered.length === balancers.length)
    return undefined;
  return andThen<Backend, BalancerEffect>(
    { state: { ...state, deregistered }, effects: [persist({ type: 'deregistered', balancer })] },
    (next) => release(next, { source: balancer, change: state.change }),
  );
}

/** The change is repeated until every balancer has acknowledged it. */
function sendChange(state: Backend, { tellTicks }: Setting): Step<Backend, BalancerEffect> {
  const { self: source, change, unacknowledged } = state;
  return {
    state,
    effects: [
      ...unacknowledged.map((dest) => send({ type: 'Change', source, dest, change })),
      ...optionalTimer('tell', tellTicks),
    ],
  };
}

/** @spec LoadBalancer!Release */
export function release(
  state: Backend,
  { source, change }: Pick<MessageOf<'Heard'>, 'source' | 'change'>,
): BackendStep {
  if (change !== state.change || !state.unacknowledged.includes(source)) return undefined;
  const unacknowledged = state.unacknowledged.filter((balancer) => balancer !== source);
  const step = remove({ ...state, unacknowledged });
  if (unacknowledged.length > 0) return step;
  return { ...step, effects: [cancelTimer('tell'), ...step.effects] };
}

/** After this step the backend may be switched off.
 *  @spec LoadBalancer!Remove */
export function remove(state: Backend): Step<Backend, BalancerEffect> {
  const { change, unacknowledged, queue } = state;
  if (!leaves(change) || unacknowledged.length > 0 || queue.length > 0)
    return { state, effects: [] };
  return {
    state: { ...state, gone: true },
    effects: [persist({ type: 'removed' })],
  };
}

/** @spec LoadBalancer!Accept */
export function accept(
  state: Backend,
  { source: balancer, client, number, body }: MessageOf<'Request'>,
  setting: Setting,
): BackendStep {
  const { queue, fails } = state;
  const job = { balancer, client, number, body };
  if (fails === 'requests' || state.deregistered.includes(balancer))
    return { state, effects: [respond(state, job, 'failed')] };
  if (queue.length >= setting.queueMax) return { state, effects: [respond(state, job, 'full')] };
  return {
    state: { ...state, queue: [...queue, job] },
    effects: queue.length > 0 ? [] : [setTimer('work', ticksOf(setting).work)],
  };
}

function respond(
  { self: source, queue }: Backend,
  { balancer: dest, client, number }: Job,
  result: MessageOf<'Response'>['result'],
): BalancerEffect {
  return send({ type: 'Response', source, dest, client, number, result, load: queue.length });
}

/** @spec LoadBalancer!Finish */
export function finish(before: Backend, setting: Setting): BackendStep {
  const [job, ...queue] = before.queue;
  if (job === undefined) return undefined;
  const { client, number, body } = job;
  const state = { ...before, queue };
  const next: Step<Backend, BalancerEffect> =
    queue.length > 0
      ? { state, effects: [setTimer('work', ticksOf(setting).work)] }
      : remove(state);
  return {
    ...next,
    effects: [
      persist({ type: 'done', client, number, body }),
      respond(state, job, 'done'),
      ...next.effects,
    ],
  };
}

/**
 * The result ignores the queue. Otherwise the busiest backend would be taken out, and then the next
 * one.
 */
function answerCheck(state: Backend, { source: dest }: MessageOf<'Check'>): BackendStep {
  const { self: source, queue, fails } = state;
  if (fails === 'checks') return undefined;
  return { state, effects: [send({ type: 'Checked', source, dest, load: queue.length })] };
}

export type BackendProgram = Program<
  Backend,
  Message,
  BackendRecord,
  never,
  BackendInput,
  BalancerEffect
>;

export function backendProgram(setting: Setting): BackendProgram {
  return {
    start(self, records) {
      const membership = membershipIn(records);
      const state: Backend = {
        self,
        ...membership,
        unacknowledged: [],
        queue: [],
        fails: 'nothing',
      };
      if (state.change === 0 || state.gone) return { state, effects: [] };
      return announceToAll(state, setting);
    },
    // The records of requests stand for an application's writes. The backend itself needs none of
    // them.
    compacted(_self, records) {
      const { change, gone, deregistered } = membershipIn(records);
      return [
        { type: 'changed', change },
        ...(gone ? [{ type: 'removed' } as const] : []),
        ...deregistered.map((balancer) => ({ type: 'deregistered', balancer }) as const),
      ];
    },
    receive(state, message) {
      switch (message.type) {
        case 'Request':
          return accept(state, message, setting);
        case 'Check':
          return answerCheck(state, message);
        case 'Heard':
          return release(state, message);
        default:
          return undefined;
      }
    },
    input(state, input) {
      if (input.type === 'health') return { state: { ...state, fails: input.fails }, effects: [] };
      if (input.type === 'deregister') return deregister(state, input.balancer, setting);
      return input.type === 'leave' ? leave(state, setting) : comeBack(state, setting);
    },
    timeout: (state, timer) =>
      timer === 'work' ? finish(state, setting) : sendChange(state, setting),
  };
}

function membershipIn(
  records: readonly BackendRecord[],
): Pick<Backend, 'change' | 'gone' | 'deregistered'> {
  const last = records.findLast(({ type }) => type === 'changed' || type === 'removed');
  return {
    change: records.findLast((record) => record.type === 'changed')?.change ?? 0,
    gone: last?.type === 'removed',
    deregistered: records.flatMap((record) =>
      record.type === 'deregistered' ? [record.balancer] : [],
    ),
  };
}
