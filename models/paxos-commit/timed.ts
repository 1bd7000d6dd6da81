/** The timeouts of Paxos Commit. */
import { type Effect, notBefore, within } from 'lockstep/model';
import type { Leader } from '../../impl/paxos-commit/leader.ts';
import type { Phase1a } from '../../impl/paxos-commit/message.ts';
import type { Participant } from '../../impl/paxos-commit/participant.ts';
import { isTimer } from '../lib/step-io.ts';
import { clientTimed } from '../two-phase-commit/client-properties.ts';

function sent(effects: readonly Effect[], type: string) {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === type ? [effect.message] : [],
  );
}

const isLeader = (state: object): boolean => 'isActive' in state;

/** The participants for which the step begins a ballot. */
function ballots({ effects }: { readonly effects: readonly Effect[] }): readonly string[] {
  return sent(effects, 'Phase1a').map((message) => (message as Phase1a).rm);
}

function missingVotes({ isActive, decision, transaction, instances }: Leader): readonly string[] {
  if (!isActive || decision !== undefined) return [];
  return transaction.participants.filter((rm) => typeof instances.get(rm) !== 'string');
}

/** Each leader waits longer than the one before it, so that they do not outbid each other forever. */
const timeoutTicks = ({ transaction, self }: Leader): number =>
  30 * (transaction.leaders.indexOf(self) + 1);

export const timed = [
  within<Participant>('a participant in doubt asks a leader every 10 ticks', {
    pending: ({ phase }) => phase === 'prepared',
    closes: ({ effects }) => sent(effects, 'Inquiry').length > 0,
    ticks: 10,
  }),
  within<Leader>('a leader begins a ballot for a missing vote within its timeout', {
    appliesTo: isLeader,
    pending: missingVotes,
    closes: ballots,
    ticks: timeoutTicks,
  }),
  notBefore<Leader>('a leader gives a vote or a ballot its whole timeout', {
    appliesTo: isLeader,
    opens: (step) =>
      step.after && !step.before?.isActive ? missingVotes(step.after) : ballots(step),
    forbids: ballots,
    ticks: timeoutTicks,
  }),
  notBefore<Participant>('a participant waits 10 ticks before it repeats its vote', {
    opens: (step) => step.after?.phase === 'prepared' && sent(step.effects, 'Phase2a').length > 0,
    forbids: (step) => isTimer(step, 'resend'),
    ticks: 10,
  }),
  ...clientTimed,
];
