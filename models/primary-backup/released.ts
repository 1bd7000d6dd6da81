/**
 * Version 0.1.0 repeated `Fence` after every answer, without end while a majority was down. Its event lists deliver those copies, so
 * the scope in which lists are replayed adds them, up to the number that a list of that version can hold.
 */
import type { Effect, Protocol } from 'lockstep/model';
import { send } from '../../impl/lib/effects.ts';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import { coordinator } from './disk.ts';

/** A list has 120 events, and a repetition takes two. */
const repeatsMax = 60;

function fences({ self: source, epoch, membership }: Coordinator): readonly Effect[] {
  return membership.inSync.map((dest) => send({ type: 'Fence', source, dest, epoch }));
}

export function withFenceCopies(protocol: Protocol): Protocol {
  const program = protocol.program(coordinator);
  const copying: typeof program = {
    ...program,
    receive(before, message, now) {
      const step = program.receive(before, message, now);
      const { repeats = 0 } = before;
      if (message.type !== 'Fenced' || step?.state.primary !== null || repeats >= repeatsMax)
        return step;
      return {
        state: { ...step.state, repeats: repeats + 1 },
        effects: [...step.effects, ...fences(step.state)],
      };
    },
  };
  return {
    ...protocol,
    program: (node) => (node === coordinator ? copying : protocol.program(node)),
  };
}
