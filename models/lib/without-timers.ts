/** Removes timers from a protocol, for an exhaustive scope whose configuration disables their actions. */
import type { NodeId, Protocol, Step } from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';

/** `isRemoved` gets the first word of a timer's name. */
export function withoutTimers(
  protocol: Protocol,
  isRemoved: (kind: string, node: NodeId) => boolean,
): Protocol {
  const programOf = (node: NodeId): ReturnType<Protocol['program']> => {
    const program = protocol.program(node);
    const filtered = (step: Step<unknown> | undefined): Step<unknown> | undefined =>
      step && {
        ...step,
        effects: step.effects.filter(
          (effect) => effect.kind !== 'setTimer' || !isRemoved(timerParts(effect.timer)[0], node),
        ),
      };
    return {
      ...program,
      start: (...given) => filtered(program.start(...given)) as Step<unknown>,
      call: (...given) => filtered(program.call?.(...given)),
      receive: (...given) => filtered(program.receive(...given)),
      timeout: (...given) => filtered(program.timeout?.(...given)),
    };
  };
  return { ...protocol, program: programOf };
}
