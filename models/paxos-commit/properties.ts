/**
 * What PaxosCommit.tla leaves out, because its leaders have no identity and its steps are atomic.
 */
import { durableBeforeSent, type StepProperty, stepProperty } from 'lockstep/model';
import type { Leader } from '../../impl/paxos-commit/leader.ts';
import type { Message } from '../../impl/paxos-commit/message.ts';
import { messageReaders } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

export const stepProperties: readonly StepProperty[] = [
  durableBeforeSent(),
  stepProperty<Leader>(
    'no two leaders begin the same ballot',
    (step) => sent(step, 'Phase1a').length > 0,
    (step) => {
      const others = (step.world.network.everSent as readonly Message[]).filter(
        ({ source }) => source !== step.node,
      );
      return !sent(step, 'Phase1a').some(({ rm, ballot }) =>
        others.some((one) => one.type === 'Phase1a' && one.rm === rm && one.ballot === ballot),
      );
    },
  ),
];
