/**
 * A stand-in for the service. Its shards fail independently, and a healthy shard echoes the
 * request.
 */
import { withElement, withoutElement } from '../lib/collections/sorted-set.ts';
import { send } from '../lib/effects.ts';
import type { Program, Step } from '../protocol.ts';
import type { BreakerEffect, Message, MessageOf } from './message.ts';

export interface Service {
  readonly failing: ReadonlySet<string>;
}

type ServiceStep = Step<Service, BreakerEffect>;

/** @spec CircuitBreaker!Serve */
export function serve(state: Service, request: MessageOf<'Request'>): ServiceStep {
  const { source: dest, dest: source, client, number, shard, body } = request;
  const reply = state.failing.has(shard)
    ? ({ type: 'failed' } as const)
    : ({ type: 'ok', body } as const);
  return { state, effects: [send({ type: 'Result', source, dest, client, number, reply })] };
}

/** @spec CircuitBreaker!Fail */
export function fail({ failing }: Service, shard: string): ServiceStep {
  return { state: { failing: withElement(failing, shard) }, effects: [] };
}

/** @spec CircuitBreaker!Recover */
export function recover({ failing }: Service, shard: string): ServiceStep {
  return { state: { failing: withoutElement(failing, shard) }, effects: [] };
}

/** The input that makes a shard fail or recover. */
export interface ShardFault {
  readonly type: 'fail' | 'recover';
  readonly shard: string;
}

export type ServiceProgram = Program<Service, Message, never, never, ShardFault, BreakerEffect>;

export const serviceProgram: ServiceProgram = {
  start: () => ({ state: { failing: new Set() }, effects: [] }),
  receive: (state, message) => (message.type === 'Request' ? serve(state, message) : undefined),
  input: (state, { type, shard }) => (type === 'fail' ? fail(state, shard) : recover(state, shard)),
};
