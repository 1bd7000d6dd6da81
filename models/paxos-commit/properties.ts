/** Properties of what PaxosCommit.tla leaves out: a leader's memory, retransmissions, and the choice of the leader to ask. */
import { nodeInvariant, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Acceptor } from '../../impl/paxos-commit/acceptor.ts';
import type { Client } from '../../impl/paxos-commit/client.ts';
import type { Leader, LeaderInstance } from '../../impl/paxos-commit/leader.ts';
import type { Message, Vote } from '../../impl/paxos-commit/message.ts';
import type { Participant } from '../../impl/paxos-commit/participant.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { clientSteps } from '../two-phase-commit/client-properties.ts';

const { received, sent } = messageReaders<Message>();
const isLeader = (state: object): boolean => 'isActive' in state;
const destsOf = (messages: readonly { readonly dest: string }[]) =>
  messages.map(({ dest }) => dest);
const isOpen = (instance: LeaderInstance | Vote | undefined): instance is LeaderInstance =>
  typeof instance === 'object';

export const invariants = [
  nodeInvariant<Leader>(
    'a leader waits for no more than a majority, and uses only its own ballots',
    isLeader,
    ({ instances, transaction: { acceptors, leaders }, self }) =>
      [...instances.values()].filter(isOpen).every(({ ballot, promises, acceptances }) => {
        const ballots = [...acceptances.values()].map((proposal) => proposal.ballot);
        const counts = ballots.map((one) => ballots.filter((other) => other === one).length);
        return (
          2 * Math.max(promises?.size ?? 0, ...counts) <= acceptors.length &&
          (ballot === 0 || leaders[(ballot - 1) % leaders.length] === self)
        );
      }),
  ),
];

const ofLeaders = [
  stepProperty<Leader>(
    'a new ballot goes to all acceptors, and is above every ballot that the leader knows',
    (step) => sent(step, 'Phase1a').length > 0,
    (step) =>
      sameData(destsOf(sent(step, 'Phase1a')), step.before.transaction.acceptors) &&
      sent(step, 'Phase1a').every(({ rm, ballot }) => {
        const known = step.before.instances.get(rm);
        if (!isOpen(known)) return known === undefined;
        return [known, ...known.acceptances.values()].every((one) => one.ballot < ballot);
      }),
  ),
  stepProperty<Leader>(
    'a leader ignores a promise for another ballot',
    (step) => received(step, 'Phase1b') !== undefined,
    (step) => {
      const { rm = '', ballot } = received(step, 'Phase1b') ?? {};
      const known = step.before.instances.get(rm);
      return (isOpen(known) && known.ballot === ballot) || step.before === step.after;
    },
  ),
  stepProperty<Leader>(
    'a leader announces its decision to all parties, and repeats it for one that asks',
    (step) => isLeader(step.before) && step.after.decision !== undefined,
    (step) => {
      const { participants, client } = step.before.transaction;
      const question = received(step, 'Request') ?? received(step, 'Inquiry');
      const due =
        step.before.decision === undefined
          ? [...participants, client]
          : [question?.source ?? []].flat();
      const type = step.after.decision === 'committed' ? 'Commit' : 'Abort';
      return sameData(destsOf(sent(step, type as never)), due);
    },
  ),
  stepProperty<Leader>(
    'a request makes an undecided leader ask for every vote of which it knows nothing',
    (step) => received(step, 'Request') !== undefined && step.before.decision === undefined,
    (step) => {
      const { instances, transaction } = step.before;
      const silent = transaction.participants.filter((rm) => {
        const known = instances.get(rm);
        return known === undefined || (isOpen(known) && known.acceptances.size === 0);
      });
      return step.after.isActive && sameData(destsOf(sent(step, 'Prepare')), silent);
    },
  ),
];

export const stepProperties: readonly StepProperty[] = [
  ...ofLeaders,
  stepProperty<Acceptor>(
    'an acceptor answers every proposal by sending what it has accepted to all leaders',
    (step) => received(step, 'Phase2a') !== undefined,
    (step) => {
      const { instances, transaction } = step.after;
      const accepted = instances.get(received(step, 'Phase2a')?.rm ?? '')?.accepted;
      const reports = sent(step, 'Phase2b');
      return (
        sameData(destsOf(reports), accepted?.vote === 'none' ? [] : transaction.leaders) &&
        reports.every(({ ballot, vote }) => sameData({ ballot, vote }, accepted))
      );
    },
  ),
  stepProperty<Participant>(
    'a participant in doubt repeats its vote to all acceptors',
    (step) => isTimer(step, 'resend'),
    (step) => sameData(destsOf(sent(step, 'Phase2a')), step.before.transaction.acceptors),
  ),
  stepProperty<Participant | Client>(
    'clients and participants ask the leaders in turn',
    (step) => sent(step, 'Request', 'Inquiry').length > 0,
    (step) => {
      const { leaderIndex, transaction } = step.before;
      return (
        sent(step, 'Request', 'Inquiry')[0]?.dest === transaction.leaders[leaderIndex] &&
        step.after.leaderIndex === (leaderIndex + 1) % transaction.leaders.length
      );
    },
  ),
  ...clientSteps,
];
