/**
 * A stand-in for an instance of a service behind the gateway. It echoes each request, with the
 * version of its data.
 */
import { send } from '../lib/effects.ts';
import type { Effect, Program, Step } from '../protocol.ts';
import type { Message, MessageOf } from './message.ts';

export interface Instance {
  readonly version: number;
}

/** An operator's command. It holds until the next restart. */
export interface Deploy extends Instance {
  readonly type: 'deploy';
}

type ServiceEffect = Effect<Message, never>;

/** @spec Composition!Serve */
export function serve(
  service: string,
  state: Instance,
  forward: MessageOf<'Forward'>,
): Step<Instance, ServiceEffect> {
  const { source: dest, dest: source, call, round, user, method, path, body } = forward;
  const part = {
    service,
    version: state.version,
    body: `${user}: ${method} ${path} ${body}`.trimEnd(),
  };
  return { state, effects: [send({ type: 'Part', source, dest, call, round, part })] };
}

export function serviceProgram(
  service: string,
): Program<Instance, MessageOf<'Forward'>, never, never, Deploy, ServiceEffect> {
  return {
    start: () => ({ state: { version: 1 }, effects: [] }),
    receive: (state, forward) => serve(service, state, forward),
    input: (_, { version }) => ({ state: { version }, effects: [] }),
  };
}
