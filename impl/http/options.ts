/** The options of HTTP, their defaults, and their validation. */
import { blockOf } from '../lib/client/request-numbers.ts';
import type { NodeId } from '../protocol.ts';

export interface Tuning {
  /** The client's timeout for one attempt. */
  readonly timeoutTicks: number;
  /** The time that a handler takes. It stands for the application's work. */
  readonly workTicks: number;
  /** The server responds with 500 if a handler has not finished after this time. */
  readonly limitTicks: number;
  /** The keep-alive timeout, after which the server closes an idle connection. */
  readonly idleTicks: number;
  /**
   * Whether resources are created and deleted. If not, every path exists from the start, empty and
   * with the ETag `"0"`, and DELETE is not allowed.
   */
  readonly hasLifecycle: boolean;
}

export interface HttpOptions extends Partial<Tuning> {
  readonly clients: readonly NodeId[];
  readonly server: NodeId;
  /** The limit of running handlers, and of pipelined requests on one connection. */
  readonly workMax: number;
  /** The ticks in a second. With it the server reads the wall clock, and sends `Last-Modified`. */
  readonly secondTicks?: number;
  /** The size of a block of connection numbers; see request-numbers.ts. */
  readonly numbersAtOnce?: number;
}

export type HttpSettings = HttpOptions & Tuning;

const defaults: Tuning = {
  timeoutTicks: 40,
  workTicks: 2,
  limitTicks: 10,
  idleTicks: 100,
  hasLifecycle: false,
};

const counts = ['workMax', 'timeoutTicks', 'workTicks', 'limitTicks', 'idleTicks'] as const;

/** Throws RangeError, naming the option, if the options cannot work. */
export function settingsOf(options: HttpOptions): HttpSettings {
  const settings = { ...defaults, ...options, numbersAtOnce: blockOf(options.numbersAtOnce) };
  const wrong = counts.find((name) => !Number.isSafeInteger(settings[name]) || settings[name] < 1);
  if (wrong !== undefined) throw new RangeError(`${wrong} must be a whole number, and at least 1`);
  if (settings.secondTicks !== undefined && !(settings.secondTicks > 0))
    throw new RangeError('secondTicks must be positive');
  return settings;
}
