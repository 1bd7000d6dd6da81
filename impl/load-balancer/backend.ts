/**
 * A backend: a queue of requests, and a part in its own removal. It is gone when every balancer has said that nothing more
 * comes, and all that came is done. Checks are answered beside the queue: a backend that is busy is not ill.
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
  ticks,
} from './message.ts';

interface Job extends Caller {
  readonly balancer: NodeId;
  readonly body: string;
}

export interface Backend {
  readonly self: NodeId;
  /** See `leaves`. */
  readonly change: number;
  /** The balancers that have not heard of the change. */
  readonly unheard: readonly NodeId[];
  readonly gone: boolean;
  /** Balancers that an operator has declared dead. A removal does not wait for them, and their requests are refused. */
  readonly deregistered: readonly NodeId[];
  readonly queue: readonly Job[];
  readonly fails: Health['fails'];
}

/** What the application says of itself: a check can pass where requests fail, and the other way round. */
export interface Health {
  readonly type: 'health';
  readonly fails: 'nothing' | 'requests' | 'checks';
}

/** An operator wants this backend to leave, has started it again, or declares that a balancer will never return. */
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
  return andThen<Backend, BalancerEffect>(changed, (next) => tellAll(next, setting));
}

function tellAll(state: Backend, setting: Setting): Step<Backend, BalancerEffect> {
  const unheard = setting.balancers.filter((balancer) => !state.deregistered.includes(balancer));
  return tellChange({ ...state, unheard }, setting);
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

/** Again and again, to those that have not answered. */
function tellChange(state: Backend, { tellTicks }: Setting): Step<Backend, BalancerEffect> {
  const { self: source, change, unheard } = state;
  return {
    state,
    effects: [
      ...unheard.map((dest) => send({ type: 'Change', source, dest, change })),
      ...optionalTimer('tell', tellTicks),
    ],
  };
}

/** @spec LoadBalancer!Release */
export function release(
  state: Backend,
  { source, change }: Pick<MessageOf<'Heard'>, 'source' | 'change'>,
): BackendStep {
  if (change !== state.change || !state.unheard.includes(source)) return undefined;
  const unheard = state.unheard.filter((balancer) => balancer !== source);
  const step = remove({ ...state, unheard });
  if (unheard.length > 0) return step;
  return { ...step, effects: [cancelTimer('tell'), ...step.effects] };
}

/** From here on it may be switched off.
 *  @spec LoadBalancer!Remove */
export function remove(state: Backend): Step<Backend, BalancerEffect> {
  const { change, unheard, queue } = state;
  if (!leaves(change) || unheard.length > 0 || queue.length > 0) return { state, effects: [] };
  return {
    state: { ...state, gone: true },
    effects: [persist({ type: 'removed' })],
  };
}

/** @spec LoadBalancer!Accept */
export function accept(
  state: Backend,
  { source: balancer, client, number, body }: MessageOf<'Request'>,
  { queueMax }: Setting,
): BackendStep {
  const { queue, fails } = state;
  const job = { balancer, client, number, body };
  if (fails === 'requests' || state.deregistered.includes(balancer))
    return { state, effects: [respond(state, job, 'failed')] };
  if (queue.length >= queueMax) return { state, effects: [respond(state, job, 'full')] };
  return {
    state: { ...state, queue: [...queue, job] },
    effects: queue.length > 0 ? [] : [setTimer('work', ticks.work)],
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
export function finish(before: Backend): BackendStep {
  const [job, ...queue] = before.queue;
  if (job === undefined) return undefined;
  const { client, number, body } = job;
  const state = { ...before, queue };
  const next: Step<Backend, BalancerEffect> =
    queue.length > 0 ? { state, effects: [setTimer('work', ticks.work)] } : remove(state);
  return {
    ...next,
    effects: [
      persist({ type: 'done', client, number, body }),
      respond(state, job, 'done'),
      ...next.effects,
    ],
  };
}

/** It does not look at the queue: if it did, the busiest backend would be taken out, and then the next one. */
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
      const state: Backend = { self, ...membership, unheard: [], queue: [], fails: 'nothing' };
      if (state.change === 0 || state.gone) return { state, effects: [] };
      return tellAll(state, setting);
    },
    // The records of requests stand for an application's writes. The backend itself needs none of them.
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
    timeout: (state, timer) => (timer === 'work' ? finish(state) : tellChange(state, setting)),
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
