/**
 * A queue's consumer works on one message at a time, and acknowledges it when the work is durable.
 * If it crashes in between, the message is delivered again: work can be done twice, but no message
 * is lost.
 */
import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type BrokerEffect,
  type Delivery,
  type Message,
  type Processed,
  type Receipt,
  type Setting,
  ticksOf,
} from './message.ts';

export interface Consumer {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly queue: string;
  /**
   * The receipt of the last delivery that it accepted. It ignores duplicates and older deliveries.
   */
  readonly last: number;
  readonly work: Delivery | undefined;
}

type ConsumerStep = Step<Consumer, BrokerEffect> | undefined;

/** Becomes idle and asks for a message, after the given effects. */
function poll(state: Consumer, ...first: readonly BrokerEffect[]): Step<Consumer, BrokerEffect> {
  const { self: source, queue, setting } = state;
  const request = send({ type: 'Receive', source, dest: setting.broker, queue, after: state.last });
  return {
    state: { ...state, work: undefined },
    effects: [...first, request, setTimer('ask', ticksOf(setting).ask)],
  };
}

/** A busy consumer ignores a delivery. Its next poll gets that one again. */
function begin(state: Consumer, work: Delivery): ConsumerStep {
  if (work.queue !== state.queue) return undefined;
  if (state.work !== undefined || work.receipt <= state.last) return undefined;
  return {
    state: { ...state, work, last: work.receipt },
    effects: [cancelTimer('ask'), setTimer('work', ticksOf(state.setting).work)],
  };
}

/** The record stands for the work. After a crash, its receipt tells which deliveries are old.
 *  @spec MessageBroker!Handle */
export function handle(state: Consumer): ConsumerStep {
  const { work } = state;
  if (work === undefined) return undefined;
  return poll(state, persist({ type: 'processed', ...work }), report(state, 'Acknowledge', work));
}

function report(
  { self: source, setting }: Consumer,
  type: 'Acknowledge' | 'GiveBack' | 'Extend',
  { queue, number, receipt }: Receipt,
): BrokerEffect {
  return send({ type, source, dest: setting.broker, held: { queue, number, receipt } });
}

/** The application's input: the work has failed, or needs more time. */
export interface WorkStatus {
  readonly type: 'fail' | 'take longer';
}

function onStatus(state: Consumer, { type }: WorkStatus): ConsumerStep {
  const { work, setting } = state;
  if (work === undefined) return undefined;
  if (type === 'fail') return poll(state, cancelTimer('work'), report(state, 'GiveBack', work));
  return {
    state,
    effects: [report(state, 'Extend', work), setTimer('work', ticksOf(setting).work)],
  };
}

export type ConsumerProgram = Program<
  Consumer,
  Message,
  Processed,
  never,
  WorkStatus,
  BrokerEffect
>;

export function consumerProgram(setting: Setting, queue: string): ConsumerProgram {
  return {
    start(self, records) {
      // Each queue numbers its own receipts, and a consumer may be restarted for another one.
      const last = records.findLast((record) => record.queue === queue)?.receipt ?? 0;
      return poll({ setting, self, queue, last, work: undefined });
    },
    receive: (state, message) =>
      message.type === 'Deliver' ? begin(state, message.delivery) : undefined,
    timeout: (state, timer) => (timer === 'work' ? handle(state) : poll(state)),
    input: onStatus,
  };
}
