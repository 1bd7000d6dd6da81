/**
 * Checks a node against every delayed message at once. A random history delivers few messages that
 * are several epochs old.
 */
import { type Envelope, type StepProperty, sameData, stepProperty } from 'lockstep/model';

/**
 * After each step that changes a node, every message that was ever sent to it and is now stale is
 * offered to its program, which must neither change its state nor have any effect. This is too slow
 * for a soak.
 */
export function ignoresStale<State, Message extends Envelope>(
  name: string,
  isStale: (message: Message, state: State) => boolean,
): StepProperty {
  return stepProperty<State>(
    name,
    ({ before, after }) => before !== after,
    ({ node, after, world }) => {
      const program = world.protocol.program(node);
      const accepted = (world.network.everSent as readonly Message[]).find((message) => {
        if (message.dest !== node || !isStale(message, after)) return false;
        const step = program.receive(after, message);
        return step !== undefined && (step.effects.length > 0 || !sameData(step.state, after));
      });
      return accepted === undefined || `${node} would act on ${JSON.stringify(accepted)}`;
    },
  );
}
