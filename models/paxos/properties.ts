/**
 * Requirements that CasPaxos.tla leaves out: answers, timers, bounded registers, collectors, and
 * all keys but one.
 */

import {
  durableBeforeSent,
  keyOf,
  type NodeStep,
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  within,
} from 'lockstep/model';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { type Acceptor, isRequest, watermarkOf } from '../../impl/paxos/acceptor.ts';
import { type Ballot, isBelow, isSame } from '../../impl/paxos/ballot.ts';
import type { Client } from '../../impl/paxos/client.ts';
import type { CollectingAcceptor } from '../../impl/paxos/collector.ts';
import type { Message, MessageOf, Proposal } from '../../impl/paxos/message.ts';
import type { Register } from '../../impl/paxos/register.ts';
import { isTimer, messageIn, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

const isClient = (state: object): boolean => 'removals' in state;

const sends = (type: Message['type']) => (step: NodeStep) => sent(step, type).length > 0;

function received({ event }: Pick<NodeStep, 'event'>): Message | undefined {
  return messageIn<Message>(event);
}

/** The replies of one phase to the client's ballot, with the one of this step. */
function repliers(step: NodeStep<Client>, type: 'Promise' | 'Accepted'): number {
  const { attempt } = step.before;
  const message = received(step);
  if (!attempt || message?.type !== type || !isSame(message.ballot, attempt.ballot)) return 0;
  const { phase } = attempt;
  if ((phase.type === 'preparing') !== (type === 'Promise')) return 0;
  const earlier = phase.type === 'preparing' ? phase.promises : phase.acceptances;
  return new Set([...earlier.keys(), message.source]).size;
}

/** The reported states with the highest ballot. */
function latestReported(step: NodeStep<Client>): readonly Register[] {
  const phase = step.before.attempt?.phase;
  const { last } = received(step) as MessageOf<'Promise'>;
  const all: Proposal[] = [...(phase?.type === 'preparing' ? phase.promises.values() : []), last];
  return all
    .filter(({ ballot }) => !all.some((other) => isBelow(ballot, other.ballot)))
    .map(({ register }) => register);
}

/** Whether the register lists the request of this ballot among those that it has executed. */
function remembers({ recent }: Register, { client, number }: Ballot): boolean {
  return recent.some(({ ballot }) => ballot.client === client && ballot.number === number);
}

/** Without a cell, the watermark stands for the promise. */
function promiseFor(state: Acceptor, key: string): Ballot {
  return valueAt(state.cells, key)?.promised ?? watermarkOf(state, key);
}

function isAcceptorStep(step: NodeStep<Acceptor>): boolean {
  const message = received(step);
  return 'cells' in step.before && message !== undefined && isRequest(message);
}

export const invariants = [
  nodeInvariant<Client>(
    'a request begins at most attemptsMax ballots',
    isClient,
    ({ attempt, setting }) => (attempt?.count ?? 0) <= setting.attemptsMax,
  ),
];

const proposes = (step: NodeStep<Client>): boolean =>
  isClient(step.before) && sends('Accept')(step);

const ofClients = [
  stepProperty<Client>(
    'a client proposes only with the promises of a phase 1 quorum',
    proposes,
    (step) => repliers(step, 'Promise') >= step.before.setting.prepareQuorum,
  ),
  stepProperty<Client>(
    'a client answers ok only when a phase 2 quorum has accepted its ballot',
    (step) => isClient(step.before) && outcomeIn(step)?.type === 'ok',
    (step) => repliers(step, 'Accepted') >= step.before.setting.acceptQuorum,
  ),
  stepProperty<Client>(
    'a request that may have been executed is not executed again',
    proposes,
    (step) => {
      const [{ ballot, register }] = sent(step, 'Accept') as [MessageOf<'Accept'>];
      return latestReported(step).some((found) =>
        remembers(found, ballot)
          ? register.value === found.value
          : isBelow(found.forgotten, step.before.attempt?.first ?? ballot),
      );
    },
  ),
  stepProperty<Client>(
    'a register remembers a bounded number of requests, and marks the others as forgotten',
    proposes,
    (step) => {
      const [{ register }] = sent(step, 'Accept') as [MessageOf<'Accept'>];
      const isMarked = (ballot: Ballot): boolean => !isBelow(register.forgotten, ballot);
      const isCovered = ({ recent, forgotten }: Register): boolean =>
        isMarked(forgotten) &&
        recent.every(({ ballot }) => remembers(register, ballot) || isMarked(ballot));
      return (
        register.recent.length <= step.after.setting.remembered &&
        latestReported(step).some(isCovered)
      );
    },
  ),
  stepProperty<Client>(
    'a request remembers the first ballot that it proposed in',
    ({ before, after }) => before.attempt !== undefined && after.attempt !== undefined,
    (step) =>
      sameData(
        step.after.attempt?.first,
        step.before.attempt?.first ?? sent(step, 'Accept')[0]?.ballot,
      ),
  ),
  stepProperty<Client>(
    'a request fails only if it has proposed nothing',
    (step) => outcomeIn(step) !== undefined,
    (step) => outcomeIn(step)?.type !== 'fail' || step.before.attempt?.first === undefined,
  ),
];

const ofAcceptors = [
  stepProperty<Acceptor>('a promise is never revoked, for any key', isAcceptorStep, (step) => {
    const { before, after } = step;
    const { key } = received(step) as Message;
    const isKept = !isBelow(promiseFor(after, key), promiseFor(before, key));
    return isKept && !isBelow(after.removed, before.removed);
  }),
  stepProperty<Acceptor>(
    'an acceptor reports Absent only if it holds nothing, and refuses older ballots',
    isAcceptorStep,
    (step) =>
      sent(step, 'Absent').every(
        ({ key, ballot }) =>
          !valueAt(step.after.cells, key) && !isBelow(watermarkOf(step.after, key), ballot),
      ),
  ),
  stepProperty<Acceptor>(
    'a dropped cell held no value',
    (step) =>
      isAcceptorStep(step) && received(step)?.type === 'Remove' && step.before !== step.after,
    (step) =>
      valueAt(step.before.cells, (received(step) as Message).key)?.accepted.register.value === null,
  ),
  stepProperty<Acceptor>(
    'a register without a cell is reported to have forgotten all that was removed',
    (step) =>
      isAcceptorStep(step) &&
      sent(step, 'Promise').some(({ key }) => !valueAt(step.before.cells, key)),
    (step) =>
      sent(step, 'Promise').every(
        ({ key, last }) => !isBelow(last.register.forgotten, watermarkOf(step.before, key)),
      ),
  ),
];

const ofCollectors = stepProperty<CollectingAcceptor>(
  'a collector only reads, with request numbers that it has reserved on disk',
  ({ after }) => after.collector?.attempt !== undefined,
  ({ node, after: { collector }, world }) => {
    const blocks =
      world.nodes.get(node)?.records.filter((record) => typeof record === 'string') ?? [];
    return (
      collector.attempt?.operation.type === 'get' && collector.number <= blocks.length * blockSize
    );
  },
);

export const stepProperties = [durableBeforeSent(), ...ofClients, ...ofAcceptors, ofCollectors];

export const timed = [
  within<Client>('a client that waits retries or gives way within the longest timeout', {
    appliesTo: isClient,
    pending: ({ attempt }) =>
      attempt && keyOf([attempt.ballot, attempt.phase.type, attempt.givesWay]),
    ticks: 80,
  }),
  notBefore<Client>('a request gives way to a ballot with priority for 20 ticks', {
    appliesTo: isClient,
    pending: ({ attempt }) => attempt?.givesWay,
    cancels: (step) => outcomeIn(step) !== undefined,
    ticks: 20,
  }),
  within<Client>('unfinished removals are retransmitted within removalTicks', {
    appliesTo: isClient,
    pending: ({ removals }) => removals.length > 0,
    closes: (step) => isTimer(step, 'removal'),
    ticks: ({ setting }) => setting.removalTicks,
  }),
];
