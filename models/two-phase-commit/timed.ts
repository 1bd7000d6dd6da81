/** The time limits of two-phase commit: a node retransmits until it gets a response. */
import { type Effect, within } from 'lockstep/model';
import type { Coordinator } from '../../impl/two-phase-commit/coordinator.ts';
import type { Participant } from '../../impl/two-phase-commit/participant.ts';
import { partiesOf } from '../../impl/two-phase-commit/transaction.ts';

/** The intervals that the README states. */
export const resendTicks = 10;
const inquiryTicks = 30;

function addressees(effects: readonly Effect[], type: string): readonly string[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type ? [effect.message.dest] : [],
  );
}

const isCoordinator = (state: object): boolean => 'acks' in state;

export const timed = [
  within<Participant>('a participant in doubt asks every adviser within one round of inquiries', {
    pending: ({ phase, self, transaction: { coordinator, cooperative, participants } }) =>
      phase === 'prepared' && [
        coordinator,
        ...participants.filter((rm) => cooperative && rm !== self),
      ],
    closes: ({ effects }) => addressees(effects, 'Inquiry'),
    ticks: ({ transaction: { cooperative, participants } }) =>
      inquiryTicks * (cooperative ? participants.length : 1),
  }),
  within<Coordinator>('the coordinator asks again for a missing vote', {
    appliesTo: isCoordinator,
    pending: ({ phase, transaction, votes }) =>
      phase === 'collecting' && transaction.participants.filter((rm) => !votes.has(rm)),
    closes: ({ effects }) => addressees(effects, 'Prepare'),
    ticks: resendTicks,
  }),
  within<Coordinator>('the coordinator repeats an unacknowledged commit', {
    appliesTo: isCoordinator,
    pending: ({ phase, transaction, votes, acks }) =>
      phase === 'committed' &&
      partiesOf(transaction).filter((party) => !votes.has(party) && !acks.has(party)),
    closes: ({ effects }) => addressees(effects, 'Commit'),
    ticks: resendTicks,
  }),
];
