/** The timeouts of two-phase commit: none is missed, and none fires early. */
import { type Effect, notBefore, within } from 'lockstep/model';
import type { Coordinator } from '../../impl/two-phase-commit/coordinator.ts';
import type { Participant } from '../../impl/two-phase-commit/participant.ts';
import { partiesOf } from '../../impl/two-phase-commit/transaction.ts';
import { isTimer } from '../lib/step-io.ts';
import { clientTimed } from './client-properties.ts';

function addressees(effects: readonly Effect[], type: string): readonly string[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type ? [effect.message.dest] : [],
  );
}

const isCoordinator = (state: object): boolean => 'acks' in state;

/** The nodes that wait for the coordinator's message of this phase. */
function firstAddressees({ phase, transaction, votes, acks }: Coordinator): readonly string[] {
  if (phase === 'working' || phase === 'forgotten') return [];
  const nodes = phase === 'collecting' ? transaction.participants : partiesOf(transaction);
  return nodes.filter((node) => !votes.has(node) && !acks.has(node));
}

/** One round of inquiries goes to the coordinator and to each peer. */
export const asksEachPeer = within<Participant>(
  'a cooperative participant in doubt asks each peer within one round of inquiries',
  {
    pending: ({ phase, self, transaction }) =>
      phase === 'prepared' &&
      transaction.cooperative &&
      transaction.participants.filter((rm) => rm !== self),
    closes: ({ effects }) => addressees(effects, 'Inquiry'),
    ticks: ({ transaction }) => 30 * transaction.participants.length,
  },
);

export const timed = [
  asksEachPeer,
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
  notBefore<Participant>('a participant waits 30 ticks before each inquiry', {
    opens: (step) =>
      step.after?.phase === 'prepared' &&
      (step.before?.phase !== 'prepared' || isTimer(step, 'inquiry')),
    forbids: (step) => isTimer(step, 'inquiry'),
    ticks: 30,
  }),
  notBefore<Coordinator>('the coordinator waits 10 ticks before it repeats a message', {
    appliesTo: isCoordinator,
    opens: ({ effects }) => [
      ...addressees(effects, 'Prepare').map((rm) => `prepare ${rm}`),
      ...addressees(effects, 'Commit').map((party) => `decision ${party}`),
    ],
    forbids: ({ event }) => event.type === 'timer' && event.timer,
    ticks: 10,
  }),
  within<Coordinator>('the coordinator announces a new phase at once', {
    appliesTo: isCoordinator,
    opens: ({ before, after }) =>
      after !== undefined && after.phase !== before?.phase && firstAddressees(after),
    closes: ({ effects }) =>
      ['Prepare', 'Commit', 'Abort'].flatMap((type) => addressees(effects, type)),
    cancels: ({ before, after }) =>
      before !== undefined &&
      firstAddressees(before).filter((node) => !after || !firstAddressees(after).includes(node)),
    ticks: 1,
  }),
  within<Coordinator>('the coordinator forgets an abort within 100 ticks', {
    appliesTo: isCoordinator,
    pending: ({ phase }) => phase === 'aborted',
    ticks: 100,
  }),
  notBefore<Coordinator>('the coordinator remembers an abort for 100 ticks', {
    appliesTo: isCoordinator,
    pending: ({ phase }) => phase === 'aborted',
    ticks: 100,
  }),
  ...clientTimed,
];
