/**
 * A server of the service. While it is not serving, it answers neither health checks nor
 * connections.
 */
import { send } from '../lib/effects.ts';
import type { Effect, Program } from '../protocol.ts';
import type { Message, MessageOf } from './message.ts';

export interface Endpoint {
  readonly serving: boolean;
}

/** An operator's command. It holds until the next restart. */
export interface SetServing extends Endpoint {
  readonly type: 'setServing';
}

export const endpointProgram: Program<
  Endpoint,
  MessageOf<'HealthCheck' | 'Connect'>,
  never,
  never,
  SetServing,
  Effect<Message, never>
> = {
  start: () => ({ state: { serving: true }, effects: [] }),
  input: (_, { serving }) => ({ state: { serving }, effects: [] }),
  receive(state, message) {
    if (!state.serving) return undefined;
    const { source: dest, dest: source } = message;
    const reply: Message =
      message.type === 'Connect'
        ? { type: 'Accept', source, dest, number: message.number }
        : { type: 'Healthy', source, dest };
    return { state, effects: [send(reply)] };
  },
};
