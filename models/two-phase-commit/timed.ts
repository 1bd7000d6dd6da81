/** The retransmission intervals of two-phase commit. */
import { type Effect, within } from 'lockstep/model';
import type { Coordinator } from '../../impl/two-phase-commit/coordinator.ts';
import type { Participant } from '../../impl/two-phase-commit/participant.ts';
import { partiesOf } from '../../impl/two-phase-commit/transaction.ts';

function addressees(effects: readonly Effect[], type: string): readonly string[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type ? [effect.message.dest] : [],
  );
}

const isCoordinator = (state: object): boolean => 'acks' in state;

export const timed = [
  within<Coordinator>('the coordinator asks for a missing vote every 10 ticks', {
    appliesTo: isCoordinator,
    pending: ({ phase, transaction, votes }) =>
      phase === 'collecting' && transaction.participants.filter((rm) => !votes.has(rm)),
    closes: ({ effects }) => addressees(effects, 'Prepare'),
    ticks: 10,
  }),
  within<Coordinator>('the coordinator repeats an unacknowledged commit every 10 ticks', {
    appliesTo: isCoordinator,
    pending: ({ phase, transaction, votes, acks }) =>
      phase === 'committed' &&
      partiesOf(transaction).filter((party) => !votes.has(party) && !acks.has(party)),
    closes: ({ effects }) => addressees(effects, 'Commit'),
    ticks: 10,
  }),
  within<Participant>('a participant in doubt inquires every 30 ticks', {
    pending: ({ phase }) => phase === 'prepared',
    closes: ({ effects }) => addressees(effects, 'Inquiry').length > 0,
    ticks: 30,
  }),
];
