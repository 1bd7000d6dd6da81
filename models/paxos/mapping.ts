/**
 * The mapping from impl/paxos to specs/paxos/CasPaxos.tla. The specification has one register, so
 * the mapping ignores all others.
 *
 * An acceptor's state is what it has reported, not what is on its disk: after a disk loss,
 * unreported state affects no other node. An acceptor without its disk answers nothing, which in
 * the specification is a slow acceptor.
 *
 * The specification removes nothing: a register that is used again continues from the state that
 * was removed.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  type NodeId,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Ballot } from '../../impl/paxos/ballot.ts';
import type { Client } from '../../impl/paxos/client.ts';
import type { Message } from '../../impl/paxos/message.ts';
import type { Register } from '../../impl/paxos/register.ts';
import { cachedBySent } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { outcomeIn } from '../lib/step-io.ts';

/** The register of the specification. */
export const key = 'x';

const spec = defineSignature({
  module: 'CasPaxos',
  variables: ['begun', 'promised', 'proposed', 'accepted', 'ended'],
  actions: {
    Begin: ['b'],
    Propose: ['b'],
    Promise: ['a', 'b'],
    Accept: ['a', 'b'],
    Answer: ['b'],
    GiveUp: ['r'],
  },
});
type SpecAction = ActionOf<typeof spec>;
type Mapped = MappedOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { begun, proposed, reported } = viewOf(world);
    const ofAcceptors = <T>(pick: (own: Reported) => T) =>
      mapOf(acceptorsOf(world), (acceptor) => pick(reported.get(acceptor) ?? nothingReported));
    return {
      begun,
      promised: ofAcceptors(({ promised }) => promised),
      proposed,
      accepted: ofAcceptors(({ accepted }) => accepted),
      ended: endedIn(world),
    };
  },

  actions: {
    deliver: actionsOfStep,
    timer: actionsOfStep,
    call: actionsOfStep,
    input: stutter,
    crash: crashed,
    loseDisk: crashed,
    restart: stutter,
    // Messages stay where they are: a lost one is one that is not received, and so is one that
    // cannot pass.
  },
});

/** The requests that have begun, and that no client is working on any more. */
function endedIn(world: World): ReadonlySet<number> {
  const { requests } = viewOf(world);
  const isOpen = ({ client, number }: Ballot) =>
    (world.nodes.get(client)?.state as Client | undefined)?.attempt?.ballot.number === number;
  return new Set([...requests].flatMap(([request, ballot]) => (isOpen(ballot) ? [] : [request])));
}

/** A request that ends without an answer: its client gives up or crashes. */
function givenUp({ before, after }: MappingContext): readonly SpecAction[] {
  const earlier = endedIn(before);
  return [...endedIn(after)].flatMap((r) => (earlier.has(r) ? [] : [['GiveUp', r] as const]));
}

function crashed(context: MappingContext): Mapped {
  return outcomeIn(context) === undefined ? givenUp(context) : stutter;
}

/** A step that ends no request is named by its first message about the register. */
function actionsOfStep(context: MappingContext): Mapped {
  const { before, after, node, effects } = context;
  const outcome = outcomeIn(context);
  const attempt = (before.nodes.get(node)?.state as Client | undefined)?.attempt;
  if (outcome?.type === 'ok' && attempt?.operation.key === key)
    return ['Answer', viewOf(after).ballotNumber(attempt.ballot)];
  if (outcome !== undefined) return givenUp(context);
  for (const effect of effects) {
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    if (message?.key === key) return actionsOfMessage(before, after, message);
  }
  return stutter;
}

function actionsOfMessage(before: World, after: World, message: Message): readonly SpecAction[] {
  const { source } = message;
  const { ballotNumber } = viewOf(after);
  const ballot = ballotNumber(message.ballot);
  switch (message.type) {
    case 'Prepare':
      return [['Begin', ballot]];
    case 'Accept':
      return [['Propose', ballot]];
    case 'Accepted':
      // A confirmation repeats a vote that may have been reported.
      return [orStutter(['Accept', source, ballot])];
    case 'Promise': {
      const last = message.last.ballot.round > 0 ? ballotNumber(message.last.ballot) : undefined;
      // The acceptor may have accepted that, and crashed before it replied.
      const isUnreported =
        last !== undefined && !viewOf(before).reported.get(source)?.accepted.has(last);
      return [
        ...(isUnreported ? [['Accept', source, last] as const] : []),
        ['Promise', source, ballot],
      ];
    }
    default:
      return [];
  }
}

export function acceptorsOf({ protocol: { nodes, clients } }: World): readonly NodeId[] {
  return nodes.filter((node) => !clients.includes(node));
}

/** Single-decree Paxos shares the histories of this model. Its messages have no key. */
export function isSingleDecree({ protocol }: World): boolean {
  return protocol.name === 'single-decree-paxos';
}

/** The promise and the votes that an acceptor has reported. */
interface Reported {
  readonly promised: number;
  readonly accepted: ReadonlySet<number>;
}
const nothingReported: Reported = { promised: 0, accepted: new Set() };

/** The state of the specification's register, derived from the messages. */
interface View {
  readonly begun: ReadonlySet<number>;
  /** A ballot of each request that has begun. */
  readonly requests: ReadonlyMap<number, Ballot>;
  readonly proposed: ReadonlyMap<number, readonly number[]>;
  readonly reported: ReadonlyMap<NodeId, Reported>;
  readonly ballotNumber: (ballot: Ballot) => number;
}

const viewOf = cachedBySent(({ network: { everSent }, protocol: { clients } }: World): View => {
  const messages = (everSent as readonly Message[]).filter((message) => message.key === key);
  return viewOn(messages, clients);
});

/** How many requests each client has at most, by the number of clients. */
const requestsMax = [0, 1, 1, 8];

function viewOn(messages: readonly Message[], clients: readonly NodeId[]): View {
  const eachMax = requestsMax[clients.length] ?? 0;
  const numbers = mapOf(clients, () => [] as number[]);
  /** The clients in their order, and the requests of each in the order in which they were begun. */
  const requestNumber = ({ client, number }: Pick<Ballot, 'client' | 'number'>) =>
    clients.indexOf(client) * eachMax + (numbers.get(client)?.indexOf(number) ?? 0);
  const ballotNumber = (ballot: Ballot) =>
    ballot.round * clients.length * eachMax + requestNumber(ballot);
  const begun = new Set<number>();
  const requests = new Map<number, Ballot>();
  const proposed = new Map<number, readonly number[]>();
  const reported = new Map<NodeId, Reported>();
  const removed: number[] = [];
  /**
   * All requests behind a state: those that it remembers, and those before the register was last
   * removed.
   */
  const stateOf = ({ recent }: Register): readonly number[] => {
    const since = Math.min(...recent.map(({ ballot }) => ballotNumber(ballot)));
    const last = Math.max(...removed.filter((ballot) => ballot < since));
    return [...(proposed.get(last) ?? []), ...recent.map(({ ballot }) => requestNumber(ballot))];
  };
  for (const message of messages) {
    const { type, source, ballot } = message;
    const own = numbers.get(source);
    if (type === 'Prepare' && !own?.includes(ballot.number)) own?.push(ballot.number);
    const number = ballotNumber(ballot);
    if (type === 'Prepare') begun.add(number);
    if (type === 'Prepare') requests.set(requestNumber(ballot), ballot);
    if (type === 'Accept') proposed.set(number, stateOf(message.register));
    if (type === 'Remove') removed.push(number);
    if (type !== 'Promise' && type !== 'Accepted') continue;
    const { promised, accepted } = reported.get(source) ?? nothingReported;
    const vote = type === 'Accepted' ? ballot : message.last.ballot;
    reported.set(source, {
      promised: Math.max(promised, number),
      accepted: vote.round > 0 ? new Set([...accepted, ballotNumber(vote)]) : accepted,
    });
  }
  return { begun, requests, proposed, reported, ballotNumber };
}
