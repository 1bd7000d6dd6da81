/**
 * The mapping to specs/paxos/Removal.tla, for the one register on which the workload has no limit.
 *
 * An acceptor's cell counts from its first reply on. Until then no other node depends on it, so an
 * acceptor that loses its disk is still new, and may be formatted again.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  orStutter,
  type World,
} from 'lockstep/model';
import { type BlockTaken, blockSize } from '../../impl/lib/client/request-numbers.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import {
  type Acceptor,
  acceptorProgram,
  isRequest,
  watermarkOf,
} from '../../impl/paxos/acceptor.ts';
import { type Ballot, noBallot } from '../../impl/paxos/ballot.ts';
import type { AcceptorRecord, Message } from '../../impl/paxos/message.ts';
import { acceptorsOf, isSingleDecree } from './mapping.ts';
import { otherKey as key } from './workload.ts';

const spec = defineSignature({
  module: 'Removal',
  variables: ['promised', 'accepted', 'watermark', 'lost', 'reported', 'announced'],
  actions: {
    Promise: ['a', 'b'],
    Accept: ['a', 'b'],
    Report: ['a', 'b'],
    Announce: ['b'],
    Remove: ['a', 'b'],
    RaiseWatermark: ['a', 'b'],
    LoseDisk: ['a'],
  },
});
type SpecAction = ActionOf<typeof spec>;
type NodeRecord = AcceptorRecord | BlockTaken;

export const removalMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const states = acceptorsOf(world).map((a) => stateOf(world, a));
    const ballots = (pick: (state: Acceptor) => Ballot | undefined) =>
      new Map(
        states.map((state) => {
          const ballot = hasReplied(world, state.self) ? pick(state) : undefined;
          return [state.self, numberOf(world, ballot ?? noBallot)];
        }),
      );
    const sent = (...types: readonly Message['type'][]) =>
      (world.network.everSent as readonly Message[]).filter(
        (message) => message.key === key && types.includes(message.type),
      );
    return {
      promised: ballots(({ cells }) => valueAt(cells, key)?.promised),
      accepted: ballots(({ cells }) => valueAt(cells, key)?.accepted.ballot),
      watermark: ballots((state) => watermarkOf(state, key)),
      lost: new Set(
        states.flatMap(({ self, formatted }) =>
          !formatted && hasReplied(world, self) ? [self] : [],
        ),
      ),
      reported: new Set(
        sent('Accepted', 'Absent').map(({ source, ballot }) => [source, numberOf(world, ballot)]),
      ),
      announced: new Set(sent('Remove').map(({ ballot }) => numberOf(world, ballot))),
    };
  },
  actions: {
    deliver: (context) => [
      ...delivered(context),
      ...(context.after.nodes.get(context.node)?.up ? raised(context) : []),
    ],
    // An acceptor that has never replied is not in the specification yet.
    loseDisk: ({ node }) => orStutter(['LoseDisk', node]),
    crash: raised,
  },
});

/** The watermark also rises when another register is removed, and when a pin ends. */
function raised(context: MappingContext): readonly SpecAction[] {
  const { before, after, node } = context;
  if (!acceptorsOf(before).includes(node)) return [];
  const [was, is] = [before, after].map((world) =>
    numberOf(world, watermarkOf(stateOf(world, node), key)),
  );
  const isOwn = delivered(context).some(([name, , ballot]) => name === 'Remove' && ballot === is);
  return was === is || isOwn ? [] : [['RaiseWatermark', node, is]];
}

function delivered({ before, after, node, effects }: MappingContext): readonly SpecAction[] {
  const isAcceptor = acceptorsOf(before).includes(node);
  if (isAcceptor && !hasReplied(after, node)) return [];
  const earlier = isAcceptor && !hasReplied(before, node) ? unreported(before, node) : [];
  const actions = effects.flatMap((effect): readonly SpecAction[] => {
    if (effect.kind === 'persist') return written(before, node, effect.record as NodeRecord);
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    if (message?.key !== key) return [];
    const ballot = numberOf(before, message.ballot);
    if (message.type === 'Remove') return [['Announce', ballot]];
    // A confirmation may repeat a report.
    return message.type === 'Accepted' || message.type === 'Absent'
      ? [orStutter(['Report', node, ballot])]
      : [];
  });
  return actions[0]?.[0] === 'Announce' ? actions.slice(0, 1) : [...earlier, ...actions];
}

/** The actions behind a cell whose replies were all prevented by crashes. */
function unreported(world: World, node: NodeId): readonly SpecAction[] {
  const cell = valueAt(stateOf(world, node).cells, key);
  const accepted = numberOf(world, cell?.accepted.ballot ?? noBallot);
  const promised = numberOf(world, cell?.promised ?? noBallot);
  return [
    ...(accepted > 0 ? [['Accept', node, accepted] as const] : []),
    ...(promised > accepted ? [['Promise', node, promised] as const] : []),
  ];
}

function written(world: World, node: NodeId, record: NodeRecord): readonly SpecAction[] {
  if (typeof record === 'string' || record.type === 'formatted' || record.key !== key) return [];
  const ballot = numberOf(world, record.ballot);
  if (record.type === 'removal') return [['Remove', node, ballot]];
  return [[record.type === 'promise' ? 'Promise' : 'Accept', node, ballot]];
}

/** An acceptor that is down has the state that it will start with. */
function stateOf(world: World, name: NodeId): Acceptor {
  const { state, records = [] } = (isSingleDecree(world) ? undefined : world.nodes.get(name)) ?? {};
  if (state !== undefined) return state as Acceptor;
  const durable = (records as readonly NodeRecord[]).filter((record) => typeof record !== 'string');
  return acceptorProgram.start(name, durable, new Map()).state;
}

function hasReplied({ network }: World, node: NodeId): boolean {
  return network.everSent.some(
    (message) => message.source === node && 'key' in message && !isRequest(message as Message),
  );
}

/**
 * Keeps the order of ballots, for up to 8 nodes with fewer than 16 restarts and 32 requests between
 * two of them.
 */
function numberOf({ protocol: { nodes } }: World, { round, client, number }: Ballot): number {
  if (round === 0) return 0;
  const request = 32 * Math.floor(number / blockSize) + (number % blockSize);
  return (8 * round + nodes.filter((node) => node < client).length) * 512 + request;
}
