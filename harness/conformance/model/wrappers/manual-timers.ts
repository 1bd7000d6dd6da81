/**
 * Timers as inputs, for exhaustive scopes of protocols that read the clock. Without a simulated
 * clock, a timer that fires advances only its own node's time. With these wrappers no timer is set,
 * so all clocks advance together, by `elapse` events alone.
 */
import type { Effect, NodeId, Protocol } from '../../../../impl/protocol.ts';
import type { Event } from '../../../simulation/event.ts';
import { withoutEffects } from './rewritten-effects.ts';

type AnyProgram = ReturnType<Protocol['program']>;

/** The input that runs a node's handler for this timer. */
export function fire(node: NodeId, timer: string): Event {
  return { type: 'input', node, input: { type: 'fire', timer } };
}

/** The protocol in which no timer is set, and every node takes the inputs of `fire`. */
export function withManualTimers(protocol: Protocol): Protocol {
  const programs = new Map(
    protocol.nodes.map((node) => {
      const program = protocol.program(node);
      const input: AnyProgram['input'] = (state, given, now) =>
        given.type === 'fire'
          ? program.timeout?.(state, given.timer, now)
          : program.input?.(state, given, now);
      const isTimer = ({ kind }: Effect): boolean => kind === 'setTimer' || kind === 'cancelTimer';
      return [node, withoutEffects({ ...program, input }, isTimer)];
    }),
  );
  return {
    ...protocol,
    program: (node) => programs.get(node) as AnyProgram,
    validateInput: (given, node) =>
      (given as { type?: string } | null)?.type === 'fire'
        ? undefined
        : protocol.validateInput?.(given, node),
  };
}
