/** Converts the ticks of a protocol that counts real time with timers to those of the runtime, whose length is an option. */
import type { Protocol, Step } from 'lockstep/model';

/** The protocol with every timer `factor` times as long, rounded to at least one tick. */
export function withScaledTimers(protocol: Protocol, factor: number): Protocol {
  const scaled = (step: Step<unknown> | undefined): Step<unknown> | undefined =>
    step && {
      ...step,
      effects: step.effects.map((effect) =>
        effect.kind === 'setTimer'
          ? { ...effect, ticks: Math.max(1, Math.round(effect.ticks * factor)) }
          : effect,
      ),
    };
  return {
    ...protocol,
    program(node) {
      const program = protocol.program(node);
      return {
        ...program,
        start: (...given) => scaled(program.start(...given)) as Step<unknown>,
        receive: (...given) => scaled(program.receive(...given)),
        timeout: (...given) => scaled(program.timeout?.(...given)),
        synced: (...given) => scaled(program.synced?.(...given)),
        call: (...given) => scaled(program.call?.(...given)),
        input: (...given) => scaled(program.input?.(...given)),
      };
    },
  };
}
