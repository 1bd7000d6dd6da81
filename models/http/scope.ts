/** The nodes of the model, and the documented defaults. These are stated here again, so that a change in the code is noticed. */
import type { Effect, Protocol, Step, World } from 'lockstep/model';
import type { Tuning } from '../../impl/http/options.ts';
import type { Server } from '../../impl/http/server.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';

export const server = 'server';
export const clients = ['alice', 'bob', 'carol'];

export const documented: Tuning = {
  timeoutTicks: 40,
  workTicks: 2,
  limitTicks: 10,
  idleTicks: 100,
  hasLifecycle: false,
};

/** Undefined while the server is down. */
export function serverIn({ nodes }: World): Server | undefined {
  return nodes.get(server)?.state as Server | undefined;
}

/** The protocol without the timers of these kinds, for a configuration that disables their actions. */
export function withoutTimers(protocol: Protocol, ...kinds: readonly string[]): Protocol {
  const isKept = (effect: Effect): boolean =>
    effect.kind !== 'setTimer' || !kinds.includes(timerParts(effect.timer)[0]);
  const filtered = (step: Step<unknown> | undefined): Step<unknown> | undefined =>
    step && { ...step, effects: step.effects.filter(isKept) };
  return {
    ...protocol,
    program(node) {
      const program = protocol.program(node);
      return {
        ...program,
        call: (...given) => filtered(program.call?.(...given)),
        receive: (...given) => filtered(program.receive(...given)),
        timeout: (...given) => filtered(program.timeout?.(...given)),
      };
    },
  };
}
